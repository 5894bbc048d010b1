package dev.ariadne.sim.engine.search;

import dev.ariadne.sim.nemesis.Costs;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Rule;
import dev.ariadne.sim.nemesis.Script.Line;
import dev.ariadne.sim.schedule.Step;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One fault that the sweep wants to try, together with the earlier faults that lead to its step. Times are nanoseconds.
 *
 * @param rank see {@link Ranks}
 * @param lines their offsets count from the start of the trial. The last line is the fault to try.
 * @param times the offsets in the window at which the first line can take effect, or none if it can begin at any time
 * @param span the time from the first line's effect to the end of the last fault
 * @param goal the entry of the coverage report, or null if the fault needs no step
 * @param exact a run in which the fault is certain to begin, or null
 */
record Trial(
        Rule rule,
        Group group,
        Stage stage,
        int rank,
        List<Line> lines,
        List<Long> times,
        long span,
        @Nullable Goal goal,
        @Nullable Exact exact) {
    /**
     * The trials that can share a run. They apply the same fault to the same machine, because another fault often repairs or hides the damage.
     *
     * @param machine the machine that the fault hits, or {@link #ANY_MACHINE}
     * @param peer the other end of a link that the fault affects, or {@link Step#NO_PEER}
     * @param followsFault whether only another fault leads to the trials
     * @param isAlone whether each trial needs a run of its own
     */
    record Group(Phase phase, int machine, String label, int peer, boolean followsFault, boolean isAlone) {
        /** The machine of a fault that hits all machines, or whichever machine has a role. Machines are numbered from 1. */
        static final int ANY_MACHINE = 0;

        static Group of(Phase phase, int machine, String label) {
            return new Group(phase, machine, label, Step.NO_PEER, /* followsFault= */ false, /* isAlone= */ false);
        }

        Group toward(int other) {
            return new Group(phase, machine, label, other, followsFault, isAlone);
        }

        Group afterFault() {
            return new Group(phase, machine, label, peer, /* followsFault= */ true, isAlone);
        }

        Group alone() {
            return new Group(phase, machine, label, peer, followsFault, /* isAlone= */ true);
        }
    }

    /** A kind of fault at a step. */
    record Goal(Step step, String label) {}

    /** The seed of a run that has reached the step, and the lines that repeat the run up to that step and then inject the fault. */
    record Exact(long seed, List<Line> lines) {}

    /** Returns a trial that needs no step, so that any seed can run it at any time. */
    static Trial atAnyTime(Rule rule, Group group, int rank, List<Line> lines, long span) {
        return new Trial(rule, group, stageWithoutStep(group, lines, span), rank, lines, List.of(), span, null, null);
    }

    /** Returns a trial that needs a run of its own, because it suits only the given run. */
    static Trial inExactRun(Rule rule, Group group, int rank, List<Line> lines, long span, Exact run) {
        return new Trial(
                rule, group.alone(), stageWithoutStep(group, lines, span), rank, lines, List.of(), span, null, run);
    }

    private static Stage stageWithoutStep(Group group, List<Line> lines, long span) {
        return lines.size() == 1 && span <= group.phase().durations().usual() ? Stage.OTHER_STEPS : Stage.COMBINATIONS;
    }

    /** Returns the part of the system that the fault to try affects. */
    FaultVariants.Group faultGroup() {
        return FaultVariants.groupOf(
                FaultVariants.immediate(lines.get(lines.size() - 1).fault()));
    }

    boolean needsRestart() {
        return faultGroup() == FaultVariants.Group.CRASH || faultGroup() == FaultVariants.Group.STOP;
    }

    /** Returns this trial for a run of its own, which repeats the run that has reached its step. */
    Trial repeatedExactly() {
        return new Trial(rule, group.alone(), stage, rank + Ranks.EXACT_RUN, lines, times, span, goal, exact);
    }

    /** Returns the run that this trial repeats, or null if it can use any seed. */
    @Nullable
    Exact repeatedRun() {
        return group.isAlone() ? exact : null;
    }

    /** Returns the offset at which the trial takes effect if it starts at the given offset, or -1 if its step is not passed any more. */
    long effectAfter(long offset) {
        return times.isEmpty()
                ? offset
                : times.stream().filter(time -> time > offset).findFirst().orElse(-1L);
    }

    /** Estimates how much this trial adds to the cost of a series. */
    long cost(Costs costs) {
        return costs.ofFault(group().machine(), needsRestart(), span());
    }
}
