package dev.ariadne.sim.search;

import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.schedule.StepVisits;
import dev.ariadne.sim.search.Script.Line;
import dev.ariadne.sim.search.StepFaults.Choice;
import dev.ariadne.sim.search.Trial.Exact;
import dev.ariadne.sim.search.Trial.Group;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the trials of a window that begin at a time instead of a step. */
final class TimedTrials {
    /** The final power loss precedes the end of the window by this time. */
    private static final long FINAL_LEAD_NANOS = 1_000;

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
            all.addFinalPowerLoss(victim);
            all.addPairs(victim, sends);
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

    /** A test that checks only the final state misses the data that an earlier power loss destroys and later work replaces. */
    private void addFinalPowerLoss(int victim) {
        for (Choice choice : StepFaults.instantFaultsOf(victim, space, usual)) {
            List<Line> lines = List.of(choice.at(Math.max(0, phase.length() - FINAL_LEAD_NANOS)));
            if (choice.label().equals(StepFaults.POWER_LOSS) && known.add(lines)) {
                Group group = Group.of(phase, Group.ANY_MACHINE, "final power loss");
                trials.add(Trial.inExactRun(
                        Rule.FINAL_POWER_LOSS, group, Ranks.COMBINATION, lines, /* span= */ 0, new Exact(seed, lines)));
            }
        }
    }

    /** Adds restarts and backward clock steps while a victim is partitioned, has lost a link, or has a stalled disk or a wrong clock. */
    private void addPairs(int victim, List<StepVisits> sends) {
        // The others need time to replace a partitioned machine, also after their own restarts.
        StepFaults.outagesOf(victim, space, Math.min(2 * usual, space.timing().outageLimit())).stream()
                .filter(choice -> choice.label().equals(StepFaults.PARTITION))
                .forEach(choice -> addPairs(victim, Step.NO_PEER, choice));
        StepFaults.instantFaultsOf(victim, space, usual).stream()
                .filter(choice -> choice.label().equals(StepFaults.CLOCK_BACK))
                .forEach(choice -> addPairs(victim, Step.NO_PEER, choice));
        if (space.has(FaultKind.DISK_STALL)) {
            addPairs(
                    victim,
                    Step.NO_PEER,
                    new Choice(FaultKind.DISK_STALL.name(), "stall", new Fault.StallDisk(victim, usual), Ranks.FIRST));
        }
        // With only two servers, the partition has already cut their link. A cut in one direction stops TCP in both.
        for (int peer :
                space.has(FaultKind.CUT_LINK) && space.servers().size() > 2 ? space.servers() : List.<Integer>of()) {
            boolean isUsed = sends.stream().anyMatch(send -> send.machine() == victim && send.peer() == peer);
            if (isUsed && (peer > victim || !space.victims().contains(peer))) {
                Fault cut = new Fault.CutLink(victim, peer, usual);
                addPairs(victim, peer, new Choice(FaultKind.CUT_LINK.name(), "cut", cut, Ranks.FIRST));
            }
        }
    }

    /** The second fault hits either the same machine or all the others, so that the trial does not depend on which of them has a role. */
    private void addPairs(int victim, int peer, Choice first) {
        // A partition moves roles, and another seed may assign them differently. Only the recorded seed gives every
        // role its turn.
        boolean isAlone = phase.endsEarly() || first.fault() instanceof Fault.Partition;
        List<Line> others = space.victims().stream()
                .filter(other -> other != victim && other != peer)
                .flatMap(other -> StepFaults.instantFaultsOf(other, space, usual).stream())
                .filter(choice -> choice.label().equals(StepFaults.KILL))
                .map(kill -> kill.at(usual / 3))
                .toList();
        List<List<Line>> seconds = new ArrayList<>(List.of(others));
        for (Choice second : StepFaults.instantFaultsOf(victim, space, usual)) {
            if (!List.of(StepFaults.POWER_LOSS, first.label()).contains(second.label())) {
                seconds.add(List.of(second.at(usual / 3)));
            }
        }
        for (List<Line> second : seconds) {
            if (!second.isEmpty()) {
                String label = (isAlone ? second.get(0).kind() : "restart") + " during " + first.label();
                Group group = group(victim, label).toward(peer);
                add(
                        Rule.TIMED_PAIR,
                        isAlone ? group.alone() : group,
                        Ranks.COMBINATION,
                        Stream.concat(Stream.of(first.at(0)), second.stream()).toList(),
                        Math.max(usual, first.nanos()));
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
