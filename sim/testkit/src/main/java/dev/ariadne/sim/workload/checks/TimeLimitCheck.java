package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.thread.Stacks;
import dev.ariadne.sim.workload.load.Call;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.workload.load.LoadCheck;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each operation of a load ends within the limit that the test has declared. Only a fault or a hold on the workload's own machine can
 * delay a timeout, and only for as long as it lasts. Times are nanoseconds.
 */
public final class TimeLimitCheck implements LoadCheck {
    /** Many timers check their deadlines only every 100 ms. */
    private static final long TIMER_SLACK = TimeUnit.MILLISECONDS.toNanos(250);

    private final Load load;
    private final Harness harness;
    private final Duration limit;

    /** The operations that have raised an alarm because they were still running after their limit. */
    private final Set<String> overdue = new TreeSet<>();

    private TimeLimitCheck(Load load, Duration limit) {
        this.load = load;
        this.limit = limit;
        harness = load.harness();
    }

    /** Returns a check that does nothing if the test has not declared a limit. */
    public static LoadCheck of(Load load) {
        Duration limit = load.settings().timeLimit();
        return limit == null ? new LoadCheck() {} : new TimeLimitCheck(load, limit);
    }

    /** Raises an alarm if an operation that begins now is still running well after its limit. */
    @Override
    public void operationBegan(Call call) {
        long tolerated = limit.toNanos() + Math.max(TimeUnit.SECONDS.toNanos(1), limit.toNanos() / 10);
        LongSupplier left = () -> tolerated
                - elapsed(call)
                + excused(call)
                + (harness.schedule().dense().isPresent() ? heldDuring(call) : 0);
        harness.world().schedule(harness.world().now() + Math.max(left.getAsLong(), TIMER_SLACK), () -> {
            if (!load.isInProgress(call)) {
                return;
            } else if (left.getAsLong() > 0) {
                operationBegan(call);
            } else {
                overdue.add(call.id());
                LoadAlarms.raiseAt(
                        harness, call, GenericCheck.TIME_LIMIT, "has been running for " + describeExcess(call));
            }
        });
    }

    @Override
    public void operationEnded(Call call, @Nullable Throwable thrown, boolean counts) {
        if (!counts || call.thread().isKilled()) {
            return;
        }
        boolean isReported = overdue.remove(call.id());
        if (!isReported && elapsed(call) - heldDuring(call) - excused(call) > limit.toNanos() + TIMER_SLACK) {
            harness.alarms()
                    .raise(
                            GenericCheck.TIME_LIMIT,
                            "The operation " + call.id() + " ended after " + describeExcess(call),
                            thrown == null ? new StackTraceElement[0] : Stacks.of(thrown),
                            thrown);
        }
    }

    private String describeExcess(Call call) {
        return elapsed(call) / 1_000_000 + " ms, but its limit is " + limit.toMillis() + " ms."
                + (excused(call) > 0
                        ? " Faults of its machine explain at most " + excused(call) / 1_000_000 + " ms."
                        : "")
                + (load.heldTime().hasStalledSince(call.start())
                        ? " Stalled threads explain at most " + heldDuring(call) / 1_000_000 + " ms."
                        : "");
    }

    private long elapsed(Call call) {
        return harness.world().now() - call.start();
    }

    private long heldDuring(Call call) {
        return load.heldTime().nanos() - call.heldBefore();
    }

    /** Returns the part of an operation's duration that faults of the workload's own machine, such as a pause, can explain. */
    private long excused(Call call) {
        return harness.faults()
                .possibleDelay(
                        load.machine().id(), call.start(), harness.world().now());
    }
}
