package dev.ariadne.sim.engine.shrink;

import dev.ariadne.sim.engine.run.Plans;
import dev.ariadne.sim.engine.run.ProgressLine;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.harness.ParallelTrials;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.FaultWindow;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Shrinker;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.nemesis.Trials;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Shrinks the plan of a failing run for as long as the run still fails in the same way. It runs the trials that {@link Shrinker} proposes. */
public final class PlanShrinker implements Plans.Reduction {
    private static final int TRIALS_MAX = 1_500;

    /** How many of the last faults are each tried as the only fault, and at how many different start times each is tried. */
    private static final int ALONE_MAX = 4;

    /** A plan with more faults than this gets up to {@link #RANGES_MAX} further trials. More trials make long plans rarer, and reports slower. */
    private static final int FEW_FAULTS = 4;

    private static final int RANGES_MAX = 200;

    private final Variants variants;
    private final Runner runner;
    private final Ended failed;
    private final long failedAt;
    private final int threads;
    private final RunBudget budget;
    private final ProgressLine progress;
    private final Map<Plan, SeedFailure> otherFailures = new LinkedHashMap<>();
    private Ended smallest;
    private int trials;
    private boolean isMinimal = true;

    private PlanShrinker(Variants variants, Ended failed, int threads) {
        this.threads = threads;
        this.variants = variants;
        runner = variants.runner;
        budget = variants.budget;
        this.failed = failed;
        failedAt = failed.violation().at();
        progress = runner.progress(0);
        smallest = failed;
    }

    public static Shrunk shrink(Variants variants, Ended failed, int threads) {
        return variants.isOver() ? Shrunk.not(failed) : new PlanShrinker(variants, failed, threads).shrink();
    }

    private Shrunk shrink() {
        Plan whole = failed.plan();
        if (Switches.isCrowd(whole)) {
            keepFirstHolds(whole);
            return new Shrunk(smallest, isMinimal, otherFailures);
        }
        Plan early = lastFaults(whole.upTo(failedAt));
        Plan left = runner.plans().shrink(whole, early, this);
        if (runner.plans().allowExperiments()) {
            if (!Simulator.of(failed.sim()).hasMachines()) {
                tryAlone(left);
                tryRanges();
            }
            if (failed.equals(smallest) && early.faults().size() > 1) {
                fails(whole.withFaults(early.faults())); // omits the faults after the failure
            }
        }
        progress.clear();
        return new Shrunk(smallest, isMinimal, otherFailures);
    }

    /** A crowd's failure needs the hold of every thread that arrives before it, so removing the holds one at a time would only take many slow runs. */
    private void keepFirstHolds(Plan plan) {
        int passing = -1;
        for (int failing = plan.faults().size(); failing - passing > 1; ) {
            int count = (passing + failing) / 2;
            if (fails(plan.withFaults(plan.faults().subList(0, count)))) {
                failing = count;
            } else {
                passing = count;
            }
        }
        if (!smallest.plan().equals(plan) && !Switches.isCrowd(smallest.plan())) {
            runner.plans().shrink(smallest.plan(), smallest.plan(), this);
        }
        progress.clear();
    }

    /**
     * Returns the plan with only its last one, two or four faults, if it is a long plan of the sweep and still fails then. The system recovers between
     * those faults, so a failure usually follows its cause closely.
     */
    private Plan lastFaults(Plan plan) {
        List<TimedFault> begun = failed.sim().nemesis().history().begun().stream()
                .map(FaultHistory.Begun::line)
                .distinct()
                .filter(plan.faults()::contains)
                .toList();
        boolean isLong = begun.stream()
                        .filter(line -> FaultVariants.waitsForStep(line.fault()))
                        .count()
                > 2 * ALONE_MAX;
        for (int kept = 1; isLong && kept <= ALONE_MAX; kept *= 2) {
            List<TimedFault> last = begun.subList(begun.size() - kept, begun.size());
            Plan shorter = plan.withFaults(plan.faults().stream()
                    .filter(line ->
                            last.contains(line) || Switches.isSwitch(line) || FaultWindow.isDeploymentLine(line))
                    .toList());
            if (fails(shorter)) {
                return shorter;
            }
        }
        return plan;
    }

    @Override
    public Plan minimize(Plan start, UnaryOperator<Plan> complete, int threadsMax) {
        Map<Plan, RunResult> finished = new ConcurrentHashMap<>();
        Predicate<Plan> isUseful = part -> {
            RunResult run = variants.runs.trial(complete.apply(part), failedAt);
            if (run != null) {
                finished.put(part, run);
            }
            return run != null;
        };
        try (ParallelTrials parallel = new ParallelTrials(isUseful, Math.min(threads, threadsMax))) {
            Trials fails = (part, next) -> {
                // The shrinker may request one trial more than the limit, so that this flag records the limit.
                isMinimal = isMinimal && hasBudget();
                RunResult run = isMinimal && parallel.fails(part, next) ? finished.remove(part) : null;
                finished.keySet().retainAll(next);
                return isMinimal && showsFailure(complete.apply(part), run);
            };
            return complete.apply(Shrinker.shrink(
                    start, (part, next) -> part.equals(start) || fails.fails(part, next), TRIALS_MAX + 1));
        }
    }

    /**
     * Tries each of the last faults as the only fault, at the start times of the first faults. Early faults often do nothing but delay the clients
     * until the relevant fault happens. For machines, the {@link AnchoredShrinker} finds the right time instead.
     */
    private void tryAlone(Plan plan) {
        List<TimedFault> faults = Switches.otherFaults(plan);
        for (int last = faults.size() - 1; last >= Math.max(1, faults.size() - ALONE_MAX); last--) {
            for (int first = 0; first < Math.min(last, ALONE_MAX); first++) {
                TimedFault moved =
                        new TimedFault(faults.get(first).at(), faults.get(last).fault());
                if (fails(plan.withFaults(List.of(moved)))) {
                    return;
                }
            }
        }
    }

    /**
     * Tries short ranges of a plan that is still long. Each fault of an event-driven program shifts all later messages, so a plan can need faults
     * that are unrelated to its bug. Each range is a new chance for the relevant faults to hit. A range can also get one earlier fault, or move to an earlier time.
     */
    private void tryRanges() {
        Draws draws = Draws.of(failed.seed(), "shrink.ranges");
        boolean hasWindow = !failed.sim().nemesis().history().windows().isEmpty();
        for (int left = RANGES_MAX;
                hasWindow && left > 0 && smallest.faultsBeforeFailure().size() > FEW_FAULTS;
                left--) {
            List<TimedFault> faults = smallest.faultsBeforeFailure();
            int size = 1 + draws.nextInt(1 + draws.nextInt(faults.size() - 2));
            int from = draws.nextInt(3) > 0 ? faults.size() - size : draws.nextInt(faults.size() - size + 1);
            List<TimedFault> range = new ArrayList<>(faults.subList(from, from + size));
            if (from > 0 && draws.nextBoolean()) {
                range.add(0, faults.get(draws.nextInt(from)));
            }
            if (left < RANGES_MAX * 3 / 4) { // a plan that keeps its times has a shorter replay line
                long shift = draws.nextLong(
                        1 + Math.max(0, range.get(0).at() - faults.get(0).at()));
                range.replaceAll(line -> new TimedFault(line.at() - shift, line.fault()));
            }
            if (fails(smallest.plan().withFaults(range))) {
                runner.plans()
                        .shrink(
                                smallest.plan(),
                                smallest.plan().upTo(smallest.violation().at()),
                                this);
            }
        }
    }

    /** Runs one trial, and returns whether it shows the failure. Returns false without running it if a limit is reached. */
    @Override
    public boolean fails(Plan plan) {
        return hasBudget() && showsFailure(plan, variants.runs.trial(plan, failedAt));
    }

    private boolean hasBudget() {
        if (progress.isDue()) {
            Plan left = smallest.plan();
            progress.show("shrinking the plan of seed " + left.seed() + ": "
                    + Quantities.count(left.faults().size() + left.operations().size(), "line") + " left");
        }
        return ++trials <= TRIALS_MAX && !budget.isOver();
    }

    /** Only the requested runs are charged, so the result does not depend on the number of threads. */
    private boolean showsFailure(Plan plan, @Nullable RunResult trial) {
        budget.charge(trial == null ? smallest : trial, /* isTraced= */ false);
        // A test that injects its own plan and reports it with Sim.planned ignores the plan that it is given.
        if (!(trial instanceof Ended ended)
                || !plan.faults().containsAll(trial.plan().faults())) {
            return false;
        } else if (variants.failsLike(trial, failed)) {
            smallest = ended;
            return true;
        } else if (trial.failure() != null) {
            otherFailures.put(plan, trial.failure());
        }
        return false;
    }
}
