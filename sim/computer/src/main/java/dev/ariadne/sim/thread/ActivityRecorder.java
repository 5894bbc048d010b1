package dev.ariadne.sim.thread;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.observe.OperationSpan;
import dev.ariadne.sim.observe.ThreadState;
import dev.ariadne.sim.observe.Thrown;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Category;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.ActivityLog;
import dev.ariadne.sim.world.CallStack;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.Origin;
import dev.ariadne.sim.world.ProtocolDecoder;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Records the activities of a process in a traced run, each with the line of the user's code that caused it. */
public final class ActivityRecorder implements ActivityLog {
    private static final long CLOCK_CHANGE_MIN_NANOS = 1_000_000;

    private final ThreadedHost host;
    private final boolean isOn;
    private final Origins origins;
    private final LastPause lastPause;

    /** Null unless the run is traced. */
    final @Nullable PathRecorder path;

    /** The difference between the local monotonic clock and simulated time when the process started. */
    private final long clockOffset;

    /** The error of each clock at its last recorded reading, by the clock and the source line. */
    private final Map<String, Long> clockErrors = new HashMap<>();

    /** A separate object, so that the trace does not keep a process reachable after it has ended. */
    private static final class LastPause {
        final int machine;
        long start = Long.MIN_VALUE;

        LastPause(int machine) {
            this.machine = machine;
        }

        void onEvent(Event event) {
            if (event.subject() == machine && event.is(EventKind.PAUSE)) {
                start = event.time();
            }
        }
    }

    ActivityRecorder(ThreadedHost host, Predicate<String> isUserClass, Predicate<String> isLibrary) {
        this.host = host;
        isOn = host.trace().keepsActivities();
        origins = new Origins(isUserClass);
        lastPause = new LastPause(host.id());
        host.trace().watch(lastPause::onEvent);
        path = isOn ? new PathRecorder(host, isLibrary) : null;
        clockOffset = host.now() - host.worldNow();
    }

    /** Must be called only in a traced run. */
    PathRecorder path() {
        return Objects.requireNonNull(path);
    }

    /** Records that a future now holds an exception, or that the program has retrieved the exception from it. */
    void setInFuture(Throwable thrown, boolean isInFuture) {
        if (isOn) {
            SimThread.simulate(() -> path().update(thrown, record -> record.isInFuture = isInFuture));
        }
    }

    /** Records the states of the threads that are in the program's code. */
    void interrupted(List<SimThread> threads) {
        if (isOn) {
            SimThread.simulate(() -> threads.stream()
                    .map(this::stateOf)
                    .filter(state -> !state.origin().frames().isEmpty())
                    .forEach(path()::interrupted));
        }
    }

    private ThreadState stateOf(SimThread thread) {
        StackTraceElement[] stack = Stacks.of(thread.thread());
        Dependency holding = Dependency.of(thread).stream()
                .filter(Dependency::isHeld)
                .min(Comparator.comparing(each -> !each.holder().waitsForOtherThread()))
                .orElse(null);
        ThreadState.HeldLock lock = null;
        if (holding != null) {
            SimThread owner = holding.holder();
            Acquisition acquisition = holding.acquisition();
            StackTraceElement[] taken = acquisition == null ? new StackTraceElement[0] : acquisition.stack(owner);
            lock = new ThreadState.HeldLock(holding.name(), origins.of(owner, taken), !owner.isAlive());
        }
        return new ThreadState(
                host.id(),
                host.worldNow(),
                origins.of(thread, stack),
                List.of(stack),
                thread.waits.untimedNanos(),
                lock);
    }

    /** Records that a thread begins an operation. Returns null if the run is not traced. */
    @Nullable
    OperationSpan beginOperation(SimThread thread, String id) {
        if (!isOn) {
            return null;
        }
        return SimThread.simulate(() -> {
            OperationSpan span = new OperationSpan(host.id(), thread.name(), id, host.worldNow());
            host.trace().attach(span);
            return span;
        });
    }

    /** Records a reading by the user's code if a fault has changed the clock since the last reading at that line. */
    void readsClock(ThreadObserver observer, boolean isWallClock, long value) {
        Origin reader = observer.readsClock();
        if (reader == null) {
            return;
        }
        String clock = isWallClock ? "wall clock" : "monotonic clock";
        long error = value - host.worldNow() - (isWallClock ? host.epochNanos() : clockOffset);
        long change = error - clockErrors.getOrDefault(clock + reader.line(), 0L);
        if (Math.abs(change) >= CLOCK_CHANGE_MIN_NANOS) {
            clockErrors.put(clock + reader.line(), error);
            String text = isWallClock ? Instant.ofEpochMilli(value / 1_000_000).toString() : value + " ns";
            add(reader, Kind.CHANGED_CLOCK, clock, change, text);
        }
    }

    /** Records a wait of the current thread that began at the given time, if it was unusually long. */
    void waitedForDisk(long start) {
        long nanos = host.worldNow() - start;
        if (nanos >= Activity.LONG_WAIT_NANOS) {
            record(Kind.DISK_WAIT, "", 0, 0, nanos, 0, "");
        }
    }

    /** Returns an observer for a new thread, or null if the run is not traced. */
    @Nullable
    ThreadObserver observe(SimThread thread) {
        return isOn ? new ThreadObserver(thread, origins) : null;
    }

    @Override
    public boolean isOn() {
        return isOn;
    }

    @Override
    public void record(Kind kind, String target, int peer, long id, long position, long bytes, String text) {
        if (isOn) {
            SimThread.simulate(() -> {
                ThreadObserver observer = currentObserver();
                Origin origin = observer == null || omitsOrigin(kind) ? Origin.NONE : originOf(kind, observer);
                if (observer != null && kind.isEffect()) {
                    recordStaleClock(observer, kind);
                }
                host.trace().add(host.worldNow(), host.id(), origin, kind, target, peer, id, position, bytes, text);
            });
        }
    }

    @Override
    public @Nullable ProtocolDecoder newDecoder(int machine, int port) {
        return host.trace().newDecoder(machine, port);
    }

    static @Nullable ThreadObserver currentObserver() {
        return Guest.of(Thread.currentThread()) instanceof SimThread thread ? thread.observer : null;
    }

    /** An outline keeps the origins of the rare activities, which distinguish one run from another. */
    private boolean omitsOrigin(Kind kind) {
        return host.trace().isOutline()
                && (kind.category() == Category.FILE
                        || (kind.category() == Category.NETWORK && kind != Kind.DISCONNECT));
    }

    private Origin originOf(Kind kind, ThreadObserver observer) {
        Origin own = observer.here();
        if (origins.isOfUser(own)) {
            return own;
        } else if (kind == Kind.RECEIVE) {
            observer.expectHandler();
            return own;
        } else if (Origins.isInJdbcCall(own)) {
            return Origins.ofCaller(own);
        }
        // An event loop sends data that other code has queued, whereas a library usually initiates its file operations
        // itself.
        boolean isQueued = kind.category() == Category.FILE
                ? own.frames().isEmpty()
                : kind == Kind.CONNECT || kind == Kind.CLOSE || kind.isEffect();
        return isQueued ? observer.onBehalfOf(own) : own;
    }

    private void recordStaleClock(ThreadObserver observer, Kind effect) {
        ThreadObserver.Visit reading = observer.clockReadingFor(effect);
        if (reading != null && reading.time() <= lastPause.start) {
            add(reading.origin(), Kind.STALE_CLOCK, "", reading.time(), "");
        }
    }

    /** Returns the innermost lines of the user's code in a stack, or else those outside frameworks. The run need not be traced. */
    public List<StackTraceElement> linesOf(CallStack stack) {
        return SimThread.simulate(() -> origins.linesOf(Stacks.plain(stack.frames())));
    }

    private void add(Origin origin, Kind kind, String target, long position, String text) {
        host.trace().add(host.worldNow(), host.id(), origin, kind, target, 0, 0, position, 0, text);
    }

    /** Records a timeout if the current thread, whose timed wait has just expired, was waiting for a future. */
    void waitExpired(SimThread thread) {
        StackTraceElement[] stack = new Throwable().getStackTrace();
        if (Arrays.stream(stack).anyMatch(ActivityRecorder::isTimedGet)) {
            add(origins.of(thread, stack), Kind.TIMEOUT, "a future", 0, "");
        }
    }

    private static boolean isTimedGet(StackTraceElement frame) {
        String type = frame.getClassName();
        return frame.getMethodName().equals("get")
                && type.startsWith("java.util.concurrent.")
                && type.contains("Future");
    }

    /**
     * Records an uncaught exception. Its origin is the user's line in the innermost cause that has one.
     *
     * @param chain the exception, followed by its causes
     */
    public void uncaught(SimThread thread, List<Throwable> chain, String description) {
        path().update(chain.get(0), record -> record.fate = Thrown.Fate.UNCAUGHT);
        Origin origin = null;
        for (Throwable thrown : chain) {
            Origin next = origins.of(thread, Stacks.of(thread, thrown));
            if (origin == null || origins.isOfUser(next)) {
                origin = next;
            }
        }
        add(Objects.requireNonNull(origin), Kind.UNCAUGHT, "", 0, description);
    }

    /** Records where each deadlocked thread waits. If the thread waits for a lock, also records where that lock was acquired. */
    public void deadlock(List<SimThread> threads) {
        if (!isOn) {
            return;
        }
        SimThread.simulate(() -> {
            for (SimThread thread : threads) {
                ThreadState state = stateOf(thread);
                path().interrupted(state);
                ThreadState.HeldLock lock = state.lock();
                if (lock == null) {
                    add(state.origin(), Kind.LOCK_WAIT, "", 0, "");
                } else {
                    add(
                            state.origin(),
                            Kind.LOCK_WAIT,
                            lock.name(),
                            0,
                            lock.taken().thread());
                    add(lock.taken(), Kind.LOCK_HELD, lock.name(), 0, lock.hasHolderEnded() ? "ended" : "");
                }
            }
        });
    }
}
