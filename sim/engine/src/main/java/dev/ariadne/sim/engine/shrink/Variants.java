package dev.ariadne.sim.engine.shrink;

import com.google.common.collect.ImmutableSet;
import dev.ariadne.sim.agent.probe.Probes;
import dev.ariadne.sim.engine.cause.Reruns;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Reseed;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Performs the runs of changed plans within a budget. */
public final class Variants {
    /** A second control saves a true cause whose damage does not always show. More controls would let a wrong cause through by chance. */
    private static final int CONTROLS = 2;

    /** A traced run without a page or an analysis. */
    record Run(Ended result, Chronicle chronicle) {}

    public final Runner runner;
    public final RunBudget budget;

    private final boolean allowsProbes;
    private final Set<FindingId> others;

    public Variants(Runner runner, RunBudget budget) {
        this(runner, budget, true, ImmutableSet.of());
    }

    private Variants(Runner runner, RunBudget budget, boolean allowsProbes, Set<FindingId> others) {
        this.others = others;
        this.allowsProbes = allowsProbes;
        this.runner = runner;
        this.budget = budget;
    }

    /** See {@link RunBudget#share}. */
    public Variants share(int percent) {
        return new Variants(runner, budget.share(percent), allowsProbes, others);
    }

    /** Omits the runs with probes, because each of them loads all classes again. */
    public Variants withoutProbes() {
        return new Variants(runner, budget, false, others);
    }

    /** Names other findings, so that a plan does not shrink to another bug that fails the same check. */
    public Variants avoiding(Set<FindingId> findings) {
        return new Variants(runner, budget, allowsProbes, findings);
    }

    /** Returns whether a variant still shows a failure. Its message may differ, because a smaller plan often does less damage. */
    public boolean failsLike(RunResult variant, RunResult failed) {
        return variant.failsLike(failed)
                && (others.isEmpty() || !others.contains(FindingId.of(Objects.requireNonNull(variant.failure()))));
    }

    boolean isOver() {
        return budget.isOver();
    }

    /** Returns null if the budget is used up or the run hangs. So do the other methods that perform a run. */
    @Nullable
    Ended perform(Plan plan, Trace trace) {
        if (isOver() || (!allowsProbes && !trace.probes().equals(Probes.NONE))) {
            return null;
        }
        RunResult result = runner.run(plan.seed(), plan, trace, runner.hang);
        budget.charge(result);
        return result instanceof Ended ended ? ended : null;
    }

    /** Returns the untraced run of a plan if it fails like the given run, and otherwise null. */
    @Nullable
    Ended failingLike(Ended failed, Plan plan) {
        Ended run = perform(plan, Trace.withCheckpoints(Fingerprint.EVERY));
        return run != null && failsLike(run, failed) ? run : null;
    }

    @Nullable
    Run run(Plan plan) {
        return run(plan, trace -> trace);
    }

    @Nullable
    Run run(Plan plan, UnaryOperator<Trace> settings) {
        Chronicle chronicle = new Chronicle();
        Ended result = perform(plan, settings.apply(new Trace(chronicle)));
        return result == null ? null : new Run(result, chronicle);
    }

    /** Returns whether a variant has reached its end without the failure. A finding that the batch reports separately does not count. */
    static boolean passes(Ended variant, Ended failed) {
        return variant.hasPassed() || (!variant.failsLike(failed) && variant.hasReturned());
    }

    /** See {@link Reruns#failsWithOtherChoicesAfter}. */
    boolean failsWithOtherChoicesAfter(Ended failed, long time) {
        List<Reseed> earlier = failed.plan().reseeds().stream()
                .filter(reseed -> reseed.at() <= time)
                .toList();
        return LongStream.rangeClosed(1, CONTROLS)
                .mapToObj(salt -> Stream.concat(earlier.stream(), Stream.of(new Reseed(time + 1, salt)))
                        .toList())
                .anyMatch(reseeds -> failingLike(failed, failed.plan().withReseeds(reseeds)) != null);
    }

    /** Returns the means to repeat a failing run within this budget. */
    public Reruns rerunsOf(Ended failed) {
        return new Reruns() {
            @Override
            public Rerun with(UnaryOperator<Trace> settings) {
                return classify(run(failed.plan(), settings), List.of());
            }

            @Override
            public Rerun replacing(TimedFault fault, List<TimedFault> replacement) {
                return classify(run(replace(failed.plan(), fault, replacement)), replacement);
            }

            @Override
            public boolean failsWithOtherChoicesAfter(long time) {
                return Variants.this.failsWithOtherChoicesAfter(failed, time);
            }

            /** A run that has ended its faults before a new one says nothing about that fault. */
            private Rerun classify(@Nullable Run run, List<TimedFault> added) {
                if (run == null || !run.result.plan().faults().containsAll(added)) {
                    return Rerun.unknown();
                } else if (failsLike(run.result, failed)) {
                    return new Rerun(Reruns.Result.FAILS, run.chronicle);
                }
                return passes(run.result, failed) ? new Rerun(Reruns.Result.PASSES, run.chronicle) : Rerun.unknown();
            }
        };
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
