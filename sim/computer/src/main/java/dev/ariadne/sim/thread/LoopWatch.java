package dev.ariadne.sim.thread;

import dev.ariadne.sim.loop.LoopInputs;
import dev.ariadne.sim.loop.LoopSample;
import dev.ariadne.sim.loop.RunningLoop;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Follows the long loops that one thread has run since its last wait, and decides how much time a {@linkplain dev.ariadne.sim.loop futile loop} skips. */
final class LoopWatch {
    /** Shorter loops are ignored. The progress of a loop must be known before {@link BusyTime} can charge it. */
    static final int ITERATIONS_MIN = 192;

    /** A thread has probably left its futile loop after this many reports of other loops in a row. Fewer reports may come from inner loops. */
    private static final int OTHER_REPORTS_MAX = 256;

    /** A report names a loop after this many iterations. */
    private static final int REPORTED_ITERATIONS = 1 << 14;

    private static final int NESTING_MAX = 8;

    /** A skip lasts the loop's duration so far divided by this number. That limits the delay if an event outside any thread ends the loop. */
    private static final int PRECISION = 64;

    private static final long SKIP_MIN_NANOS = 1_000_000;

    /** A loop that increments a counter skips time only after this many iterations without a disturbance, so that a reader sees the counter grow. */
    private static final int COUNTING_ITERATIONS = 1 << 17;

    /** After a disturbance, the loop runs at least this many iterations before its next probe. The number doubles while the probes save little time. */
    private static final int BACKOFF_MIN = 32;

    private static final int BACKOFF_MAX = 1 << 14;
    private static final long WORTHWHILE_NANOS = 50_000_000;

    /** The loops of one invocation of a method. */
    private final class Invocation {
        final RunningLoop loop = new RunningLoop(spinners.code);
        final int method;
        final long startedAt = now();
        final long pollsBefore = polls;
        long total;

        /** The number of the latest repetition, and the time and the number of disturbances at which it was found. */
        long repetitions;

        long foundAt;
        long foundAfter = -1;

        /** The iterations at the first repetition since the latest disturbance. */
        long quietSince;

        boolean hasCounters;
        int backoff = BACKOFF_MIN;

        Invocation(int method) {
            this.method = method;
        }
    }

    private final SimThread thread;
    private final FutileSpinners spinners;

    /** The least recently active invocation is first. */
    private final List<Invocation> invocations = new ArrayList<>();

    /** The invocation of the latest report, or null if it is too short. */
    private @Nullable Invocation current;

    private @Nullable Invocation futile;
    private List<LoopSample.Local> locals = new ArrayList<>();
    private int otherReports;
    private long polls;
    private boolean isSkipping;

    LoopWatch(SimThread thread, FutileSpinners spinners) {
        this.thread = thread;
        this.spinners = spinners;
    }

    private long now() {
        return thread.threads.host.worldNow();
    }

    /** Must be called when the thread waits for something other than a lock, and when it ends. */
    void reset() {
        invocations.clear();
        current = null;
        setFutile(null);
    }

    void polled() {
        polls++;
    }

    /** See {@link RunningLoop#readsInput}. */
    void readsInput() {
        for (int i = 0; i < invocations.size(); i++) {
            invocations.get(i).loop.readsInput();
        }
        setFutile(null);
    }

    /**
     * Counts iterations, and returns whether the loop must report its locals.
     *
     * @param total the iterations since the loop's method was called
     */
    boolean iterated(int count, long total, int method, boolean isNearlyBusyWait) {
        if (total < ITERATIONS_MIN || thread.loaderDepth > 0) {
            current = null;
            return false;
        }
        Invocation invocation = current;
        if (invocation == null || !continues(invocation, count, total, method)) {
            invocation = find(count, total, method);
            current = invocation;
        }
        invocation.total = total;
        otherReports = futile == null || futile == invocation ? 0 : otherReports + 1;
        if (otherReports > OTHER_REPORTS_MAX) {
            setFutile(null);
        }
        RunningLoop loop = invocation.loop;
        boolean wantsSample =
                loop.iterated(count, 2 * (polls - invocation.pollsBefore) >= loop.iterations(), isNearlyBusyWait);
        if (futile == invocation && loop.repeating() == null) {
            setFutile(null);
        }
        return wantsSample;
    }

    private static boolean continues(Invocation invocation, int count, long total, int method) {
        return invocation.method == method && invocation.total + count == total;
    }

    private Invocation find(int count, long total, int method) {
        Invocation found = null;
        for (int i = invocations.size() - 1; i >= 0 && found == null; i--) {
            found = continues(invocations.get(i), count, total, method) ? invocations.remove(i) : null;
        }
        if (found == null) {
            // The earlier invocation has ended, unless the method is recursive.
            for (int i = invocations.size() - 1; i >= 0; i--) {
                if (invocations.get(i).method == method || (i == 0 && invocations.size() == NESTING_MAX)) {
                    invocations.remove(i);
                }
            }
            found = SimThread.simulate(() -> new Invocation(method));
        }
        invocations.add(found);
        return found;
    }

    void holds(int slot, long bits, @Nullable Object reference) {
        locals.add(new LoopSample.Local(slot, bits, reference));
    }

    /** Examines the locals that {@link #holds} has received. */
    void sampled(int jump, int slots) {
        LoopSample sample = new LoopSample(jump, slots, locals);
        locals = new ArrayList<>();
        Invocation invocation = current;
        if (invocation == null) {
            return;
        }
        SimThread.simulate(() -> invocation.loop.add(sample));
        LoopInputs inputs = invocation.loop.repeating();
        if (inputs != null && invocation.repetitions != invocation.loop.repetitions()) {
            invocation.hasCounters = SimThread.simulate(inputs::hasCounters);
            invocation.repetitions = invocation.loop.repetitions();
            invocation.foundAt = now();
            if (invocation.foundAfter != spinners.disturbances()) {
                invocation.foundAfter = spinners.disturbances();
                invocation.quietSince = invocation.loop.iterations();
            }
            setFutile(invocation);
        }
    }

    private void setFutile(@Nullable Invocation invocation) {
        if (futile == null && invocation != null) {
            spinners.add(this);
        } else if (futile != null && invocation == null) {
            spinners.remove(this);
        }
        futile = invocation;
    }

    /** Returns whether the loop of the latest report changes the variables of its own condition. */
    boolean makesProgress() {
        return current != null && current.loop.makesProgress() && futile != current;
    }

    /** Returns whether the thread is probably in a futile loop. Its turns then do not disturb other such threads. */
    boolean isFutile() {
        return futile != null;
    }

    /** Returns whether the latest report has come from that loop. */
    boolean isInFutileLoop() {
        return futile != null && futile == current;
    }

    /** Returns whether the thread has run a long loop since its last wait. */
    boolean isLooping() {
        return invocations.stream().anyMatch(each -> each.loop.iterations() >= REPORTED_ITERATIONS);
    }

    boolean mayReadCountersOf(LoopInputs other) {
        LoopInputs own = futile == null ? null : futile.loop.repeating();
        return own != null && own.mayReadCountersOf(other);
    }

    /** Returns the time that the loop of the latest report may skip, which is usually 0. */
    long skipNanos() {
        Invocation invocation = futile;
        LoopInputs inputs = invocation == null ? null : invocation.loop.repeating();
        if (invocation == null || inputs == null || invocation != current) {
            return 0;
        }
        long sinceFound = now() - invocation.foundAt;
        if (invocation.foundAfter != spinners.disturbances()) {
            invocation.loop.confirmAfter(invocation.backoff);
            return 0;
        } else if (sinceFound > Math.max(invocation.foundAt - invocation.startedAt, WORTHWHILE_NANOS)) {
            invocation.loop.confirmAfter(0); // an event may have changed the state
            return 0;
        } else if (invocation.hasCounters
                && invocation.loop.iterations() - invocation.quietSince < COUNTING_ITERATIONS) {
            return 0;
        } else if (invocation.hasCounters && SimThread.simulate(() -> spinners.mayAwaitCounters(this, inputs))) {
            setFutile(null);
            return 0;
        }
        return Math.max(SKIP_MIN_NANOS, (now() - invocation.startedAt) / PRECISION);
    }

    /** Waits for the given time, or until a disturbance. */
    void skip(long nanos) {
        isSkipping = true;
        try {
            thread.waits.waitFor(nanos, false);
        } finally {
            isSkipping = false;
        }
        if (futile != null && futile.foundAfter != spinners.disturbances()) {
            boolean isWorthwhile = now() - futile.foundAt >= WORTHWHILE_NANOS;
            futile.backoff = isWorthwhile ? BACKOFF_MIN : Math.min(2 * futile.backoff, BACKOFF_MAX);
        }
    }

    void endSkip() {
        if (isSkipping && !thread.hasProcessEnded()) {
            thread.wake();
        }
    }
}
