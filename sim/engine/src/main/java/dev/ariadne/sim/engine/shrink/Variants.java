package dev.ariadne.sim.engine.shrink;

import com.google.common.collect.ImmutableSet;
import dev.ariadne.sim.agent.probe.Probes;
import dev.ariadne.sim.engine.cause.Reruns;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.PerformedRuns;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Reseed;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Performs the runs of changed plans within a budget. */
public final class Variants {
    /** A second control saves a true cause whose damage does not always show. More controls would let a wrong cause through by chance. */
    private static final int CONTROLS = 2;

    /** A run with this much {@linkplain RunResult#work work} takes about half a CPU-second. */
    private static final long SLOW_RUN_WORK = 1_000_000;

    /** A traced run without a page or an analysis. */
    record Run(Ended result, Chronicle chronicle) {}

    public final Runner runner;
    public final RunBudget budget;
    public final PerformedRuns runs;

    private final boolean allowsProbes;
    private final Set<FindingId> others;

    public Variants(Runner runner, RunBudget budget) {
        this(new PerformedRuns(runner), budget);
    }

    public Variants(PerformedRuns runs, RunBudget budget) {
        this(runs, budget, true, ImmutableSet.of());
    }

    private Variants(PerformedRuns runs, RunBudget budget, boolean allowsProbes, Set<FindingId> others) {
        this.others = others;
        this.allowsProbes = allowsProbes;
        this.runs = runs;
        runner = runs.runner;
        this.budget = budget;
    }

    /** See {@link RunBudget#share}. */
    public Variants share(int percent) {
        return new Variants(runs, budget.share(percent), allowsProbes, others);
    }

    /** Omits the runs with probes, because each of them loads all classes again. */
    public Variants withoutProbes() {
        return new Variants(runs, budget, false, others);
    }

    /** Names other findings, so that a plan does not shrink to another bug that fails the same check. */
    public Variants avoiding(Set<FindingId> findings) {
        return new Variants(runs, budget, allowsProbes, findings);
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
        boolean hasProbes = !trace.probes().equals(Probes.NONE);
        return allowsProbes || !hasProbes
                ? charged(trace.keepsActivities() || hasProbes, () -> runs.perform(plan, trace))
                : null;
    }

    @Nullable
    Ended perform(Plan plan) {
        return charged(/* isTraced= */ false, () -> runs.result(plan));
    }

    /** A run that has been performed before is charged again, so that the report does not depend on the runs that are still in memory. */
    private @Nullable Ended charged(boolean isTraced, Supplier<RunResult> run) {
        if (isOver()) {
            return null;
        }
        RunResult result = run.get();
        budget.charge(result, isTraced);
        return result instanceof Ended ended ? ended : null;
    }

    /** Returns the run of a plan if it fails like the given run, and otherwise null. */
    @Nullable
    Ended failingLike(Ended failed, Plan plan) {
        Ended run = perform(plan);
        return run != null && failsLike(run, failed) ? run : null;
    }

    @Nullable
    Run traced(Plan plan) {
        return traced(() -> runs.tracedExperiment(plan));
    }

    /** Returns a traced repetition of a run. */
    @Nullable
    Run traced(Ended run) {
        return traced(() -> runs.repetitionOf(run).orElseGet(() -> runs.traced(run.seed(), run.plan())));
    }

    private @Nullable Run traced(Supplier<PerformedRuns.Traced> performer) {
        if (isOver()) {
            return null;
        }
        PerformedRuns.Traced run = performer.get();
        budget.charge(run.result(), /* isTraced= */ true);
        return run.result() instanceof Ended ended ? new Run(ended, run.chronicle()) : null;
    }

    private @Nullable Run run(Plan plan, Reruns.Detail detail, UnaryOperator<Trace> settings) {
        Chronicle chronicle = new Chronicle();
        Trace trace = switch (detail) {
            case RESULT -> new Trace();
            case OUTLINE -> new Trace(chronicle).asOutline();
            case EVENTS -> new Trace(chronicle);
        };
        Ended result = perform(plan, settings.apply(trace));
        return result == null ? null : new Run(result, chronicle);
    }

    private @Nullable Run run(Plan plan, Reruns.Detail detail) {
        return switch (detail) {
            case RESULT -> {
                Ended result = perform(plan);
                yield result == null ? null : new Run(result, new Chronicle());
            }
            case OUTLINE -> run(plan, detail, trace -> trace);
            case EVENTS -> traced(plan);
        };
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
            public Rerun with(Detail detail, UnaryOperator<Trace> settings) {
                return classify(run(failed.plan(), detail, settings), List.of());
            }

            @Override
            public Rerun replacing(Detail detail, TimedFault fault, List<TimedFault> replacement) {
                return classify(run(replace(failed.plan(), fault, replacement), detail), replacement);
            }

            @Override
            public Optional<Chronicle> eventsOf(TimedFault fault, TimedFault replacement) {
                return Optional.of(replace(failed.plan(), fault, List.of(replacement)))
                        .filter(any -> !budget.isLate())
                        .map(plan -> runs.traced(plan.seed(), plan))
                        .filter(run -> run.result() instanceof Ended ended && passes(ended, failed))
                        .map(PerformedRuns.Traced::chronicle);
            }

            @Override
            public boolean areSlow() {
                return failed.work() >= SLOW_RUN_WORK;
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
