package dev.ariadne.sim.thread;

import static com.google.common.base.Verify.verify;

import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The threads of one incarnation of a process: who is ready to go on, and who is next. */
public final class Threads {
    /** What a slice takes at least, so that time passes whatever a program does. */
    private static final long SLICE_NANOS = 1_000;

    /** What a look at a clock takes. */
    private static final long READING_NANOS = 20;

    /** A thread that has looked so often gives way: it may wait for the time to pass. */
    private static final int READINGS_MAX = 2_000;

    /** A traced run looks at the stack for at most this many readings of the clock in one slice, so that a busy wait stays cheap. */
    private static final int READINGS_OBSERVED = 32;

    /** Some bugs show where threads alternate often, and others where one of them gets far while another stands still. */
    private static final int[] PLACES_PER_PREEMPTION = {3, 8, 24, 72};

    final ThreadedHost host;
    final ThreadOwner owner;
    final Monitors monitors;

    /** Those of the JDK, which all processes of a run share. */
    final Monitors shared;

    final Relay relay;
    private final ActivityRecorder activities;

    /** The identity token of the process. */
    final Object process = new Object();

    private final Draws choice;
    private final Draws preemption;

    /** One in so many places where another thread may go on is one where another does. */
    private final int placesPerPreemption;

    private final List<SimThread> ready = new ArrayList<>();

    /** Those that have not ended, in the order in which they were started. */
    private final List<SimThread> all = new ArrayList<>();

    private @Nullable SimThread running;
    private boolean sliceIsDue;
    private boolean ended;

    /** Looks at a clock in this slice. */
    private int readings;

    private long lastReading = Long.MIN_VALUE;
    private int started;
    private int peak;

    /** The time of the local monotonic clock at which the process started. */
    final long startNanos;

    /** The simulated processor time of all threads. */
    long cpuNanos;

    /**
     * @param owner what threads ask that is not about threads
     * @param shared the monitors of the JDK itself, one for all processes of a run
     * @param relay one for all processes of a run
     */
    public Threads(ThreadedHost host, ThreadOwner owner, Monitors shared, Relay relay) {
        this.host = host;
        this.owner = owner;
        this.shared = shared;
        this.relay = relay;
        activities = new ActivityRecorder(host, owner::isUserClass);
        startNanos = host.now();
        monitors = new Monitors(host.draws("thread.notify"), false);
        choice = host.draws("thread.choice");
        preemption = host.draws("thread.preemption");
        placesPerPreemption = PLACES_PER_PREEMPTION[preemption.nextInt(PLACES_PER_PREEMPTION.length)];
    }

    public ActivityRecorder activities() {
        return activities;
    }

    /** Starts a thread from outside, such as the first of a process. */
    public SimThread start(Thread thread) {
        SimThread simulated = add(thread);
        thread.start();
        return simulated;
    }

    SimThread add(Thread thread) {
        SimThread simulated = new SimThread(this, thread, ++started);
        simulated.settle(thread);
        all.add(simulated);
        peak = Math.max(peak, all.size());
        makeReady(simulated);
        return simulated;
    }

    int started() {
        return started;
    }

    int peak() {
        return peak;
    }

    void resetPeak() {
        peak = all.size();
    }

    /** Whether other threads belong to the same run, and not to another one in the same JVM. */
    boolean areOfSameRun(Threads others) {
        return host.trace() == others.host.trace();
    }

    /** Those that have not ended. */
    public List<SimThread> alive() {
        return List.copyOf(all);
    }

    /** Whether a thread keeps its process alive. */
    boolean isAnyoneLeft() {
        return all.stream().anyMatch(thread -> !thread.isDaemon());
    }

    /** Whether all threads wait for what only another one of them could do. */
    public boolean isStuck() {
        if (ended || !ready.isEmpty() || all.isEmpty()) {
            return false;
        }
        for (SimThread thread : all) { // asked after every slice
            if (!thread.dependsOnThreads()) {
                return false;
            }
        }
        return true;
    }

    void makeReady(SimThread thread) {
        detail("wakes", thread.label());
        thread.cause = host.trace().cause();
        ThreadObserver woken = thread.observer;
        ThreadObserver waker = woken == null || running == null ? null : running.observer;
        if (woken != null && waker != null && waker != woken && waker == ActivityRecorder.currentObserver()) {
            SimThread.simulate(() -> woken.worksFor(waker.sampleUserCode()));
        }
        ready.add(thread);
        callSlice();
    }

    private void callSlice() {
        if (!sliceIsDue && !ready.isEmpty()) {
            sliceIsDue = true;
            host.laterAnywhere(SLICE_NANOS + readings * READING_NANOS, "slice", this::slice);
        }
    }

    private void slice() {
        sliceIsDue = false;
        if (ended || ready.isEmpty()) {
            return;
        }
        int at = ready.size() == 1 ? 0 : choice.nextInt(ready.size());
        SimThread next = ready.get(at);
        ready.set(at, ready.get(ready.size() - 1));
        ready.remove(ready.size() - 1);
        host.trace().mark(host.worldNow(), next.label(), host.id());
        host.trace().continueFrom(next.cause);
        readings = 0;
        verify(running == null, "%s runs, %s cannot", running, next);
        running = next;
        next.useProcessor(SLICE_NANOS);
        if (next.takesTurn()) {
            relay.turn(next);
        } else {
            turnIsOver();
        }
    }

    /** Hears that the thread whose turn it was has given way. */
    void turnIsOver() {
        running = null;
        if (isStuck()) {
            owner.stuck();
        }
        callSlice();
    }

    void ended(SimThread thread) {
        all.remove(thread);
        if (!ended) {
            owner.ended(thread, isAnyoneLeft());
        }
    }

    /** Tells of something that may lead to a record; see {@link Trace#tellsDetails}. */
    void detail(String kind, String text) {
        Trace trace = host.trace();
        if (trace.tellsDetails()) {
            SimThread.simulate(() -> trace.tell(host.worldNow(), kind, host.id(), host.id(), text));
        }
    }

    /** Whether a running thread should give way where it need not. */
    boolean preempts() {
        return !ready.isEmpty() && preemption.nextInt(placesPerPreemption) == 0;
    }

    /** The local monotonic clock, which goes on a little with every look. */
    long nanoTime(SimThread thread) {
        if (thread.observer != null && readings < READINGS_OBSERVED) {
            SimThread.simulate(thread.observer::readsClock);
        }
        thread.useProcessor(READING_NANOS);
        if (++readings > READINGS_MAX) {
            thread.spinsOnClock();
        }
        lastReading = Math.max(lastReading + 1, host.now() + readings * READING_NANOS);
        return lastReading;
    }

    /** Ends all threads. Each unwinds by itself, and nothing it does on the way has an effect. */
    public void end() {
        ended = true;
        ready.clear();
        List<SimThread> left = alive();
        int before;
        do {
            before = left.size();
            List<SimThread> heldUp = new ArrayList<>();
            for (SimThread thread : left) {
                if (!thread.isHeldUp()) {
                    thread.kill();
                }
                if (thread.isHeldUp()) {
                    heldUp.add(thread);
                }
            }
            left = heldUp;
        } while (left.size() < before);
    }
}
