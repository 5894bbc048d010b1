package dev.ariadne.sim.shrink;

import dev.ariadne.sim.harness.FairClock;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.run.RunResult;
import dev.ariadne.sim.run.Runner;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Performs traced runs of changed plans within a time limit. */
public final class Variants {
    /** A traced run without a page or an analysis. */
    record Run(RunResult result, Chronicle chronicle) {}

    private final Runner runner;
    private final FairClock clock = new FairClock();
    private final long limitNanos;
    private long latestNanos;

    /** @param expected the expected duration of the first run */
    public Variants(Runner runner, Duration limit, Duration expected) {
        this.runner = runner;
        limitNanos = limit.compareTo(Duration.ofDays(1)) > 0 ? Long.MAX_VALUE : limit.toNanos();
        latestNanos = expected.toNanos();
    }

    /** Returns whether another run would probably end after the limit. */
    boolean isOver() {
        return clock.update() + latestNanos >= limitNanos;
    }

    /** Returns null if the time is over or the run hangs. */
    @Nullable
    Run run(Plan plan) {
        return run(plan, trace -> trace);
    }

    @Nullable
    Run run(Plan plan, UnaryOperator<Trace> settings) {
        if (isOver()) {
            return null;
        }
        long start = clock.update();
        Chronicle chronicle = new Chronicle();
        RunResult result = runner.run(plan.seed(), plan, settings.apply(new Trace(chronicle)), runner.hang);
        latestNanos = clock.update() - start;
        return result.sim() == null ? null : new Run(result, chronicle);
    }

    /** Returns a plan in which one fault is replaced with any number of others. */
    public static Plan replace(Plan plan, TimedFault fault, List<TimedFault> replacement) {
        List<TimedFault> faults = new ArrayList<>(plan.faults());
        int index = faults.indexOf(fault);
        if (index < 0) {
            return plan;
        }
        faults.remove(index);
        faults.addAll(index, replacement);
        return replacement.isEmpty() ? plan.withFaults(faults) : plan.withSortedFaults(faults);
    }
}
