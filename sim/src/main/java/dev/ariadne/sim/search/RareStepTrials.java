package dev.ariadne.sim.search;

import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.schedule.StepVisits;
import dev.ariadne.sim.search.Script.Line;
import dev.ariadne.sim.search.StepFaults.Choice;
import dev.ariadne.sim.search.Trial.Exact;
import dev.ariadne.sim.search.Trial.Group;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Lists pairs of faults at the steps that a server passes only rarely, such as those of a snapshot. Pairs at fixed times almost never hit such a
 * step. The steps of a change of leader need no entry here, because a first fault leads to them, and {@link TrialFinder} then adds further ones.
 */
final class RareStepTrials {
    /** A step is rare if another step of its machine is at least this many times as frequent. */
    private static final int RARITY = 10;

    /** Each pair needs a run of its own, so a round tries only this many steps. */
    private static final int STEPS_MAX = 6;

    private final Phase phase;
    private final FaultSpace space;
    private final long seed;
    private final long usual;
    private final List<Trial> trials = new ArrayList<>();

    private RareStepTrials(Phase phase, long seed) {
        this.phase = phase;
        this.seed = seed;
        space = phase.space();
        usual = phase.durations().usual();
    }

    /**
     * @param steps the steps of the phase's window in the run without faults
     * @param from the time at which that window opened
     */
    static List<Trial> of(Phase phase, List<StepVisits> steps, long from, long seed) {
        RareStepTrials all = new RareStepTrials(phase, seed);
        Set<List<StackTraceElement>> lines = new LinkedHashSet<>();
        for (StepVisits visits : steps) {
            long offset = visits.times().get(0) - from;
            boolean isRare = steps.stream()
                    .anyMatch(other -> other.machine() == visits.machine()
                            && other.times().size() >= RARITY * visits.times().size());
            // The first requests pass many steps only once, because they open connections and files.
            if (isRare
                    && offset >= phase.warmUp()
                    && offset < phase.space().timing().window()
                    && phase.space().canCrash(visits.machine())
                    && lines.size() < STEPS_MAX
                    && lines.add(visits.step().lines())) {
                all.addPairs(visits, offset);
            }
        }
        return all.trials;
    }

    private void addPairs(StepVisits visits, long offset) {
        int machine = visits.machine();
        Optional<Choice> kill = find(StepFaults.instantFaultsOf(machine, space, usual), StepFaults.KILL);
        if (kill.isEmpty()) {
            return;
        }
        long early = Math.max(0, offset - usual / 2);
        // The machine crashes in the step while a peer is away. The peer then needs the step's result.
        space.victims().stream()
                .filter(other -> other != machine)
                .findFirst()
                .flatMap(other -> find(StepFaults.outagesOf(other, space, usual), StepFaults.PARTITION))
                .ifPresent(away -> add(machine, line(early, away), atStep(visits, early, kill.get())));
        // The machine completes the step in isolation, and crashes before the others learn of it.
        find(StepFaults.outagesOf(machine, space, usual), StepFaults.PARTITION)
                .ifPresent(cut -> add(machine, atStep(visits, offset - 1, cut), line(offset + usual / 3, kill.get())));
        // The machine is killed in the step, and loses power before its recovery has synced the partial result.
        find(StepFaults.instantFaultsOf(machine, space, usual), StepFaults.POWER_LOSS)
                .filter(any -> visits.step().isDisk())
                .ifPresent(power ->
                        add(machine, atStep(visits, offset - 1, kill.get()), line(offset + usual / 10, power)));
    }

    private static Optional<Choice> find(List<Choice> choices, String label) {
        return choices.stream().filter(choice -> choice.label().equals(label)).findFirst();
    }

    private Line line(long offset, Choice choice) {
        return choice.at(Math.min(offset, space.timing().window() - 1));
    }

    private static Line atStep(StepVisits visits, long offset, Choice choice) {
        String site = visits.step().name(visits.peer(), /* isOfRole= */ false).toString();
        return new Line(offset, choice.kind(), new Fault.AtSite(visits.machine(), site, 1, choice.fault()));
    }

    private void add(int machine, Line first, Line second) {
        Group group = Group.of(phase, machine, "pair at a rare step");
        List<Line> placed = List.of(first, second);
        List<Line> lines =
                placed.stream().map(line -> line.shiftedBy(-first.offset())).toList();
        trials.add(Trial.inExactRun(Rule.RARE_STEP, group, Ranks.RARE_STEP, lines, usual, new Exact(seed, placed)));
    }
}
