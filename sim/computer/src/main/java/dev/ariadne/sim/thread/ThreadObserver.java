package dev.ariadne.sim.thread;

import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks where one thread has recently been in a traced run. It records the user code that gave the thread its work, the thread's last clock reading,
 * and the places where the thread acquired its locks. All methods must run with the hooks disabled.
 */
final class ThreadObserver {
    /** After this many consecutive stack samples that contain no user code, the thread is sampled only occasionally. */
    private static final int MISSES_MAX = 1_000;

    private static final int OCCASIONALLY = 64;

    /** After a socket read, an event loop's stack is sampled at this many scheduling points in order to find the user's handler. */
    private static final int POINTS_SAMPLED = 200;

    /** Bounds the list of a thread that never releases its locks. */
    private static final int LOCKS_MAX = 1_024;

    /** A place in the user's code, and the time at which a thread was there. */
    record Visit(Origin origin, long time) {}

    private record HeldLock(AbstractOwnableSynchronizer lock, Acquisition acquisition) {}

    final PathRecorder.Position position = new PathRecorder.Position();

    /** See {@link dev.ariadne.sim.world.Trace#asOutline}. */
    final boolean isOutline;

    private final SimThread thread;
    private final Origins origins;
    private final List<HeldLock> locks = new ArrayList<>();

    /** The latest known place in the user's code, on this thread or on a thread that woke it. */
    private @Nullable Visit lastUserCode;

    private @Nullable Visit lastClockReading;
    private final Set<Kind> effectsSinceReading = EnumSet.noneOf(Kind.class);
    /** The latest sample of this thread's stack, or null if that sample had no user code. */
    private @Nullable Visit sampled;

    private int misses;
    private int pointsToSample;

    /** The thread that last woke this thread. It is kept while that thread may still pick up new work from this thread without a wake-up. */
    private @Nullable ThreadObserver busyWaker;

    private int pointsForWaker;

    ThreadObserver(SimThread thread, Origins origins) {
        this.thread = thread;
        this.origins = origins;
        isOutline = thread.threads.host.trace().isOutline();
    }

    private long now() {
        return thread.threads.host.worldNow();
    }

    /** Returns the origin of the thread's current stack. Must run on the thread. */
    Origin here() {
        return visit(origins.here());
    }

    private Origin visit(Origins.Place place) {
        Origin origin = place.on(thread);
        position.hasMoved = false;
        sampled = place.isOfUser() ? new Visit(origin, now()) : null;
        useSample();
        return origin;
    }

    /** Returns whether the thread is in the user's code. A deep stack is costly to read, and gains no user frame until a line of that code runs. */
    private boolean sample() {
        if (isOutline) {
            return false;
        } else if (position.hasMoved || (sampled != null && sampled.time() != now())) {
            here();
        } else {
            useSample();
        }
        return sampled != null;
    }

    private void useSample() {
        if (sampled != null) {
            lastUserCode = sampled;
            misses = 0;
        }
    }

    /** Returns the user code on whose behalf the thread is probably working, or the given origin if no such code is known. */
    Origin onBehalfOf(Origin own) {
        return lastUserCode == null
                ? own
                : new Origin(
                        own.thread(),
                        lastUserCode.origin().frames(),
                        true,
                        null,
                        lastUserCode.origin().callers());
    }

    /** Returns the latest known place in the user's code, usually after sampling the stack. Must run on the thread. */
    @Nullable
    Visit sampleUserCode() {
        if (++misses <= MISSES_MAX || misses % OCCASIONALLY == 0) {
            sample();
        }
        return lastUserCode;
    }

    /** Records that another thread, running at the given place, has started or woken this thread and may have given it work. */
    void worksFor(@Nullable Visit source) {
        if (source != null && (lastUserCode == null || source.time() >= lastUserCode.time())) {
            lastUserCode = source;
        }
    }

    /** Notes that the current thread has woken this thread. */
    void wokenBy(ThreadObserver waker) {
        worksFor(waker.sampleUserCode());
        busyWaker = waker;
        pointsForWaker = POINTS_SAMPLED;
    }

    /** An event loop that has delivered a result often finds the caller's next request before it goes back to sleep. */
    private void informBusyWaker() {
        ThreadObserver waker = busyWaker;
        if (waker != null && pointsForWaker-- > 0 && thread.threads.isReady(waker.thread) && sample()) {
            waker.worksFor(lastUserCode);
        } else {
            busyWaker = null;
        }
    }

    /** Notes that a library or the JDK has read from a socket. The user's handler may run next, and return before anything is sent. */
    void expectHandler() {
        pointsToSample = POINTS_SAMPLED;
    }

    void atSchedulingPoint() {
        informBusyWaker();
        if (pointsToSample > 0 && thread.owner().isUnderTest()) {
            pointsToSample--;
            sampleUserCode();
        }
    }

    // The clock.

    /** Records a clock reading and returns its origin. Returns null for a reading by a library or by a timeout in the JDK. */
    @Nullable
    Origin readsClock() {
        // An idle broker reads its clock thousands of times in each second.
        if (!thread.owner().isUnderTest() || position.isOutsideUserCode) {
            return null;
        }
        Origins.Place place = origins.here();
        position.isOutsideUserCode = !place.isOfUser();
        if (!place.isReadByUser()) {
            return null;
        }
        lastClockReading = new Visit(visit(place), now());
        effectsSinceReading.clear();
        return lastClockReading.origin();
    }

    /** Records an effect. If it is the first effect of its kind since the last clock reading, returns that reading. Otherwise returns null. */
    @Nullable
    Visit clockReadingFor(Kind effect) {
        return effectsSinceReading.add(effect) ? lastClockReading : null;
    }

    // Locks of java.util.concurrent.

    void lockChanged(AbstractOwnableSynchronizer lock, boolean isHeld) {
        locks.removeIf(held -> held.lock() == lock);
        if (isHeld && !isOutline && locks.size() < LOCKS_MAX) {
            locks.add(new HeldLock(lock, Acquisition.here()));
        }
    }

    /** Returns the place where the thread acquired a lock that it still holds, or null if that place is unknown. */
    @Nullable
    Acquisition acquisitionOf(AbstractOwnableSynchronizer lock) {
        for (HeldLock held : locks) {
            if (held.lock() == lock) {
                return held.acquisition();
            }
        }
        return null;
    }
}
