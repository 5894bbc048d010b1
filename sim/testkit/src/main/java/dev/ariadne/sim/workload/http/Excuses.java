package dev.ariadne.sim.workload.http;

import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.workload.http.RunContext.Moment;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a fault can explain that an operation has lost its data or its session. An earlier fault is not enough, because nearly every
 * operation of a run follows one. A step is the index of a request, and times are nanoseconds.
 */
final class Excuses {
    /** An operation is delayed if it needs twice the time of the fastest one, and this margin. A delayed ACK of TCP alone takes 40 ms. */
    private static final long DELAY_MARGIN = TimeUnit.MILLISECONDS.toNanos(50);

    /** An operation that needs this long is delayed in any case, because a fault may have delayed the fastest one too. */
    private static final long CERTAIN_DELAY = TimeUnit.SECONDS.toNanos(1);

    private final RunContext context;

    /** For each step, the shortest time from the start of an operation to a success, and the start of the latest such operation. */
    private final Map<Integer, Long> fastest = new TreeMap<>();

    private final Map<Integer, Moment> latest = new TreeMap<>();

    Excuses(RunContext context) {
        this.context = context;
    }

    void succeeded(int step, Moment start) {
        SimThread.simulate(() -> {
            fastest.merge(step, context.now() - start.time(), Math::min);
            latest.put(step, start);
        });
    }

    /** Returns whether a fault may have delayed an operation, or may have moved a clock. */
    boolean mayHaveExpired(int step, Moment start) {
        long delay = Math.min(CERTAIN_DELAY, 2 * fastest.getOrDefault(step, 0L) + DELAY_MARGIN);
        return (context.now() - start.time() >= delay && context.mayHaveHadFault())
                || context.hasBegunSince(start, Excuses::movesClock);
    }

    /** @param hasWritten whether the service has accepted the session of this attempt. Otherwise only an earlier operation shows that logins work. */
    boolean mayHaveLostSession(int step, Moment start, boolean hasWritten) {
        Moment valid = hasWritten ? start : latest.get(step);
        boolean isDisturbed = valid == null ? context.mayHaveHadFault() : hasRestartOrFaultSince(valid);
        return isDisturbed || hasRestartOrFaultSince(start) || mayHaveExpired(step, start);
    }

    private boolean hasRestartOrFaultSince(Moment moment) {
        return context.mayHaveRestartedSince(moment) || context.hasBegunSince(moment, fault -> true);
    }

    static boolean movesClock(Fault fault) {
        return fault instanceof Fault.AdvanceDate
                || fault instanceof Fault.SetClock
                || fault instanceof Fault.SkipClock;
    }
}
