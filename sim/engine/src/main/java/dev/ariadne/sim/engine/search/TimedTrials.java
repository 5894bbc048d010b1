package dev.ariadne.sim.engine.search;

import dev.ariadne.sim.engine.search.Trial.Exact;
import dev.ariadne.sim.engine.search.Trial.Group;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.nemesis.Rule;
import dev.ariadne.sim.nemesis.Script.Line;
import dev.ariadne.sim.nemesis.StepFaults;
import dev.ariadne.sim.nemesis.StepFaults.Choice;
import dev.ariadne.sim.schedule.StepVisits;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Lists the trials of a window that begin at a time instead of a step. */
final class TimedTrials {
    private final Phase phase;
    private final FaultSpace space;
    private final long seed;
    private final long usual;
    private final List<Trial> trials = new ArrayList<>();

    /** A power loss of all machines is the same fault for each victim. */
    private final Set<List<Line>> known = new LinkedHashSet<>();

    private TimedTrials(Phase phase, long seed) {
        this.seed = seed;
        this.phase = phase;
        space = phase.space();
        usual = phase.durations().usual();
    }

    /**
     * @param sends the steps of the window that send a message
     * @param seed the seed of the run without faults
     */
    static List<Trial> of(Phase phase, List<StepVisits> sends, long seed) {
        TimedTrials all = new TimedTrials(phase, seed);
        for (int victim : phase.space().victims()) {
            all.addOutages(
                    victim,
                    sends.stream()
                            .anyMatch(send -> send.machine() == victim
                                    && !send.step().lines().isEmpty()));
        }
        return all.trials;
    }

    /** A machine that sends nothing, or whose code the simulator cannot see, gets only these outages. */
    private void addOutages(int victim, boolean hasSteps) {
        Durations durations = phase.durations();
        for (Choice choice : StepFaults.outagesOf(victim, space, usual)) {
            boolean keepsRunning = choice.fault() instanceof Fault.Pause || choice.fault() instanceof Fault.Partition;
            if (!hasSteps || !keepsRunning) {
                List<Choice> all = new ArrayList<>(durations.variantsOf(choice, Ranks.NO_DELAY));
                if (!keepsRunning && durations.veryLong() > 0) {
                    all.add(choice.lasting(durations.veryLong(), choice.rank() + Ranks.VERY_LONG));
                }
                Group group = group(victim, choice.label());
                all.forEach(each -> add(
                        durations.ruleOf(each, choice, Rule.TIMED_OUTAGE),
                        group,
                        each.rank(),
                        List.of(each.at(0)),
                        each.nanos()));
            }
        }
    }

    /** The times of a short workload differ too much between seeds, so its trials repeat the run without faults. */
    private Group group(int victim, String label) {
        Group group = Group.of(phase, victim, label);
        return phase.endsEarly() ? group.alone() : group;
    }

    private void add(Rule rule, Group group, int rank, List<Line> lines, long span) {
        if (known.add(lines)) {
            List<Line> placed = lines.stream()
                    .map(line -> line.shiftedBy(phase.usableLength() / 3))
                    .toList();
            trials.add(
                    group.isAlone()
                            ? Trial.inExactRun(rule, group, rank, lines, span, new Exact(seed, placed))
                            : Trial.atAnyTime(rule, group, rank, lines, span));
        }
    }
}
