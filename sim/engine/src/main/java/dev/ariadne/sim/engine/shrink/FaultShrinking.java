package dev.ariadne.sim.engine.shrink;

import dev.ariadne.sim.engine.run.PerformedRuns;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.schedule.Scheduling;
import java.util.List;
import java.util.Optional;

/** Applies the shrinkers of faults in order, the cheapest first. */
public final class FaultShrinking {
    /**
     * A history that needs a race loses an operation here only if the random switches happen to hit again. It gets this share of the budget, and
     * leaves the rest to the {@link OperationShrinker}.
     */
    private static final int HISTORY_PERCENT = 35;

    private FaultShrinking() {}

    public static Shrunk shrink(Variants variants, Ended whole, int threads) {
        Runner runner = variants.runner;
        Ended start = VariationShrinker.shrink(variants.share(30), whole);
        Shrunk shrunk;
        if (start.plan().listsOperations() && Simulator.of(start.sim()).hasMachines()) {
            shrunk = PlanShrinker.shrink(variants.share(HISTORY_PERCENT), start, threads);
            if (!shrunk.isMinimal() && needsOnlySwitches(variants, shrunk.run())) {
                return shrunk;
            }
            shrunk = shrunk.isMinimal() ? shrunk : PlanShrinker.shrink(variants, shrunk.run(), threads);
        } else {
            shrunk = PlanShrinker.shrink(variants, start, threads);
        }
        Ended first = shrunk.run();
        // The further shrinkers often remove nothing, so they must leave most of the budget to the later stages.
        if (runner.plans().allowExperiments() && Simulator.of(whole.sim()).hasMachines()) {
            shrunk = AnchoredShrinker.improve(variants.share(40), start, shrunk);
        }
        if (runner.plans().allowExperiments() && whole.given() == null) {
            shrunk = SweepShrinker.improve(variants.share(50), shrunk.run()).orElse(shrunk);
        }
        if (!shrunk.run().equals(first) && shrunk.run().plan().listsOperations()) {
            // Those shrinkers may have returned to all operations.
            shrunk = PlanShrinker.shrink(variants, shrunk.run(), threads).from(shrunk.source());
        }
        return shrunk.run().equals(start) ? shrunk : withFewerVariations(variants, shrunk);
    }

    /** Returns the run without any of its faults, if that run still fails. */
    public static Optional<Shrunk> withoutFaults(Variants variants, Ended whole) {
        return Optional.ofNullable(variants.failingLike(whole, whole.plan().withFaults(Switches.of(whole.plan()))))
                .filter(run -> run.faultsBeforeFailure().isEmpty())
                .map(Shrunk::not);
    }

    private static boolean needsOnlySwitches(Variants variants, Ended run) {
        return Switches.otherFaults(run.plan()).isEmpty()
                && Simulator.of(run.sim()).schedule().scheduling() == Scheduling.RANDOM
                && variants.failingLike(run, Switches.withOnly(run.plan(), List.of())) == null;
    }

    /** A run with fewer faults depends less on its timing. */
    private static Shrunk withFewerVariations(Variants variants, Shrunk shrunk) {
        return new Shrunk(
                VariationShrinker.shrink(variants, shrunk.run()),
                shrunk.isMinimal(),
                shrunk.otherFailures(),
                shrunk.source());
    }

    /** Continues with a costly run that is partly shrunk. Faults at steps need no anchors, so their long original run is not repeated. */
    public static Shrunk resume(Variants variants, Ended whole, Shrunk first) {
        Shrunk shrunk = first.isMinimal() ? first : PlanShrinker.shrink(variants, first.run(), 1);
        if (first.source() == Shrunk.Source.BRIEF) {
            return shrunk.from(Shrunk.Source.BRIEF);
        }
        return withFewerVariations(
                variants,
                whole.plan().faults().stream().anyMatch(line -> FaultVariants.waitsForStep(line.fault()))
                        ? shrunk
                        : AnchoredShrinker.improve(variants.share(40), whole, shrunk));
    }

    /** The sweep's lines follow a role from machine to machine, which helps shrinking. A report needs the machines that they have hit, and the trace of that plan. */
    public static Shrunk resolveSteps(PerformedRuns runs, Shrunk shrunk) {
        Ended run = shrunk.run();
        Plan resolved = run.sim().nemesis().history().resolve(run.plan());
        RunResult same = resolved.equals(run.plan())
                ? run
                : runs.traced(run.seed(), resolved).result();
        return same instanceof Ended ended && !same.equals(run) && same.isSameRun(run)
                ? new Shrunk(ended, shrunk.isMinimal(), shrunk.otherFailures(), shrunk.source())
                : shrunk;
    }
}
