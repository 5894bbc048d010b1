package dev.ariadne.sim.engine.search;

import dev.ariadne.sim.engine.search.Trial.Exact;
import dev.ariadne.sim.engine.search.Trial.Goal;
import dev.ariadne.sim.engine.search.Trial.Group;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Rule;
import dev.ariadne.sim.nemesis.Script.Line;
import dev.ariadne.sim.nemesis.StepFaults;
import dev.ariadne.sim.nemesis.StepFaults.Choice;
import dev.ariadne.sim.schedule.StepVisits;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Crashes a machine just after a recovery has made its last file change. The ordinary step that follows already has its own trials, but those never
 * find the files as a recovery has left them. A recovery is any code that only a fault reaches.
 */
final class RecoveryTrials {
    /** The time that the last change gets to complete, if no step follows it. */
    private static final long IDLE_NANOS = 100_000_000;

    private final Consumer<Trial> sink;

    /** The steps of the run without faults, and the changes that already have their trials, as results of {@link #keyOf}. */
    private final Set<String> ordinary = new LinkedHashSet<>();

    private final Set<String> covered = new LinkedHashSet<>();

    RecoveryTrials(Consumer<Trial> sink) {
        this.sink = sink;
    }

    private static String keyOf(StepVisits visits) {
        return visits.window() + " " + visits.step().id();
    }

    void addOrdinary(StepVisits visits) {
        ordinary.add(keyOf(visits));
    }

    /**
     * Adds the trials for a step if it is the last change of a recovery.
     *
     * @param from the time at which the window opened in the run
     * @param cause the latest trial before the step's first pass
     */
    void learn(StepVisits change, Exact run, long from, Trial cause) {
        if (!change.step().isDisk() || !change.hasEffect() || ordinary.contains(keyOf(change))) {
            return;
        }
        if (change.successors().isEmpty()) {
            add(change, run, cause, Collections.max(change.times()) + IDLE_NANOS - from, crash -> crash);
        }
        change.successors().forEach((next, time) -> {
            if (ordinary.contains(keyOf(next))) {
                String site =
                        next.step().name(next.peer(), /* isOfRole= */ false).toString();
                add(change, run, cause, time - 1 - from, crash -> new Fault.AtSite(next.machine(), site, 1, crash));
            }
        });
    }

    private void add(StepVisits change, Exact run, Trial cause, long offset, UnaryOperator<Fault> aim) {
        Phase phase = cause.group().phase();
        List<Choice> crashes = StepFaults.crashesOf(
                change.machine(), phase.space(), phase.durations().usual());
        if (crashes.isEmpty()
                || phase.space().isStartup()
                || offset >= phase.space().timing().window()
                || !covered.add(keyOf(change))) {
            return;
        }
        List<Line> earlier =
                run.lines().stream().filter(line -> line.offset() <= offset).toList();
        for (Choice crash : crashes) {
            String label = crash.label() + " after this step";
            Line line = new Line(0, crash.kind(), aim.apply(crash.fault()));
            sink.accept(new Trial(
                    Rule.AFTER_RECOVERY,
                    Group.of(phase, change.machine(), label).afterFault().alone(),
                    Stage.COMBINATIONS,
                    Ranks.AFTER_RECOVERY + crash.rank(),
                    TrialFinder.plus(cause.lines(), line),
                    cause.times(),
                    cause.span() + crash.nanos(),
                    new Goal(change.step(), label),
                    new Exact(run.seed(), TrialFinder.plus(earlier, line.shiftedBy(offset)))));
        }
    }
}
