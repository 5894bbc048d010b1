package dev.ariadne.sim.shrink;

import com.google.common.collect.Lists;
import dev.ariadne.sim.cause.Experiment;
import dev.ariadne.sim.cause.Experiment.PassingRun;
import dev.ariadne.sim.cause.WindowSearch;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.observe.ScriptedFault;
import dev.ariadne.sim.report.TracedRun;
import dev.ariadne.sim.run.RunResult;
import dev.ariadne.sim.story.InjectedFault;
import dev.ariadne.sim.story.ListedFault;
import dev.ariadne.sim.story.Sentences;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Repeats a failing run with each of its faults removed, moved and shortened, to find out which of their effects the failure needs. */
public final class Experiments {
    private static final int FAULTS_MAX = 3;
    private static final long SHORTEST_NANOS = 1_000_000;
    private static final long SUFFICIENT_NANOS_MIN = 10_000_000_000L;

    /** The search for the shortest failing duration ends when the passing and the failing duration differ by this factor. */
    private static final double PRECISION = 1.25;

    private final Variants variants;
    private final RunResult failed;
    private final Chronicle chronicle;
    private final Plan plan;
    private final List<Experiment> done = new ArrayList<>();

    private Experiments(Variants variants, TracedRun traced) {
        this.variants = variants;
        failed = traced.result();
        chronicle = traced.chronicle();
        plan = failed.plan();
    }

    /** Returns an experiment for each of the last faults that the failure needs, the latest first. */
    public static List<Experiment> perform(Variants variants, TracedRun failed) {
        return new Experiments(variants, failed).perform();
    }

    private List<Experiment> perform() {
        // Moving a fault takes most of the runs, so every fault gets its cheaper experiments first.
        List<Runnable> moves = new ArrayList<>();
        for (TimedFault fault : Lists.reverse(failed.faultsBeforeFailure())) {
            if (done.size() < FAULTS_MAX) {
                vary(fault, moves);
            }
        }
        moves.forEach(Runnable::run);
        for (ScriptedFault fault : Lists.reverse(ListedFault.scriptedIn(chronicle))) {
            if (done.size() < FAULTS_MAX) {
                begin(
                        InjectedFault.of(fault),
                        variants.run(plan, trace -> trace.omittingScriptedFault(fault.number())));
            }
        }
        return done;
    }

    /** Begins an experiment if the run without the fault passes. */
    private @Nullable Experiment begin(InjectedFault fault, Variants.@Nullable Run without) {
        if (without == null || !without.result().hasPassed()) {
            return null;
        }
        Experiment experiment = new Experiment(fault, without.chronicle());
        done.add(experiment);
        return experiment;
    }

    /** @param moves receives the experiment that moves the fault */
    private void vary(TimedFault line, List<Runnable> moves) {
        InjectedFault injected = InjectedFault.of(line, chronicle);
        Variants.Run without = variants.run(Variants.replace(plan, line, List.of()));
        Experiment experiment = begin(injected, without);
        if (without == null || experiment == null) {
            return;
        }
        if (injected.isPowerLoss() && FaultVariants.isMovable(line.fault())) {
            long down = FaultVariants.durationOf(line.fault()).orElse(0);
            List<TimedFault> kills = injected.victims().stream()
                    .map(node -> new TimedFault(injected.time(), new Fault.Crash(node, Crash.PROCESS_KILL, down)))
                    .toList();
            if (!fails(experiment, line, kills, "With a kill instead of the power loss")
                    .orElse(true)) {
                experiment.setPassesWithKill();
            }
        }
        long nanos = FaultVariants.durationOf(line.fault()).orElse(0);
        long sufficient = nanos == 0 ? 0 : shorten(experiment, line, nanos);
        if (FaultVariants.isMovable(line.fault())) {
            Fault fault = FaultVariants.withDuration(FaultVariants.immediate(line.fault()), sufficient);
            WindowSearch.Trial moved = (time, isNear) -> fails(
                    experiment,
                    line,
                    List.of(new TimedFault(time, fault)),
                    isNear ? "With the fault at " + Sentences.time(time) + " ms" : null);
            List<Activity> activities = injected.affectedIn(without.chronicle());
            moves.add(() -> experiment.setWindow(WindowSearch.find(activities, injected.time(), moved)));
        }
    }

    /** Finds the shortest failing duration. Returns a duration that is safely above it, and is cheaper to simulate than a very long one. */
    private long shorten(Experiment experiment, TimedFault line, long nanos) {
        long passing = 0;
        long failing = nanos;
        long next = Math.min(SHORTEST_NANOS, nanos / 2);
        do {
            Optional<Boolean> fails = fails(
                    experiment, line, lasting(line, next), "With the fault shortened to " + Sentences.duration(next));
            if (fails.isEmpty()) {
                break;
            } else if (fails.get()) {
                failing = next;
            } else {
                passing = next;
            }
            next = (long) Math.sqrt((double) passing * failing);
        } while (passing > 0 && failing > PRECISION * passing && next > passing);
        if (passing > 0) {
            experiment.setThreshold(passing, failing);
        }
        if (failing == nanos) { // shows whether the failure survives any change at all
            fails(experiment, line, lasting(line, nanos + nanos / 10), null);
        }
        return Math.min(nanos, Math.max(SUFFICIENT_NANOS_MIN, 2 * failing));
    }

    private static List<TimedFault> lasting(TimedFault line, long nanos) {
        return List.of(new TimedFault(line.at(), FaultVariants.withDuration(line.fault(), nanos)));
    }

    /**
     * Runs a variant, and returns whether it shows the failure. The result is empty if the variant was not run, fails in another way, or ends its
     * faults before the changed one.
     *
     * @param title makes a passing variant the nearest passing run, unless it is null
     */
    private Optional<Boolean> fails(
            Experiment experiment, TimedFault line, List<TimedFault> changed, @Nullable String title) {
        Variants.Run run = variants.run(Variants.replace(plan, line, changed));
        if (run == null || !run.result().plan().faults().containsAll(changed)) {
            return Optional.empty();
        }
        boolean fails = run.result().failsLike(failed);
        if (!fails && !run.result().hasPassed()) {
            return Optional.empty();
        }
        experiment.add(run.chronicle(), changed.get(0).at(), fails);
        if (!fails && title != null) {
            experiment.setNearest(new PassingRun(title, run.chronicle()));
        }
        return Optional.of(fails);
    }
}
