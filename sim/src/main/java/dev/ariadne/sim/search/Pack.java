package dev.ariadne.sim.search;

import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.search.Script.Line;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The trials of one run. They follow each other, with time for the system to recover between them. */
final class Pack {
    /** More trials in a run save runs, but a later fault can repair the damage of an earlier one. */
    private static final int TRIALS_MAX = 8;

    /** A trial, and its offset from the start of the window in the run without faults. */
    record Placed(Trial trial, long offset) {
        List<Line> lines() {
            List<Line> lines = new ArrayList<>(trial.lines());
            Line first = lines.get(0);
            // The times of a short workload differ too much between seeds, and each outage postpones them. The numbers
            // of the passes stay the same.
            if (trial.group().phase().endsEarly()
                    && !trial.times().isEmpty()
                    && first.fault() instanceof Fault.AtSite aimed) {
                long pass = 1
                        + trial.times().stream().filter(time -> time <= offset).count();
                lines.set(
                        0,
                        new Line(0, first.kind(), new Fault.AtSite(aimed.node(), aimed.site(), pass, aimed.fault())));
            } else {
                lines.replaceAll(line -> line.shiftedBy(offset));
            }
            return lines;
        }
    }

    private final Trial.Group group;
    private final long start;
    private List<Placed> placed;

    /** The time from the first trial's effect to a second crash, or 0 for none. */
    private long secondCrashNanos;

    /** @param start the offset of the first trial */
    Pack(Trial first, long start) {
        group = first.group();
        this.start = start;
        placed = List.of(new Placed(first, start));
    }

    /** Adds a trial if all trials can then still begin within the window. Returns whether it was added. */
    boolean add(Trial trial) {
        List<Trial> trials = new ArrayList<>(placed.stream().map(Placed::trial).toList());
        trials.add(trial);
        List<Placed> layout = trials.size() > TRIALS_MAX ? null : layOut(trials);
        if (layout != null) {
            placed = layout;
        }
        return layout != null;
    }

    /** Steps that the program soon stops passing come first. The longest fault comes last, because it may outlast the window. */
    private @Nullable List<Placed> layOut(List<Trial> trials) {
        Phase phase = group.phase();
        FaultSpace.Timing timing = phase.space().timing();
        trials.sort(Comparator.comparingLong(Trial::lastTime));
        Trial longest =
                Collections.max(trials, Comparator.comparingLong(Trial::span).thenComparingLong(Trial::lastTime));
        trials.remove(longest);
        trials.add(longest);
        List<Placed> layout = new ArrayList<>();
        long offset = start;
        long postponed = 0;
        for (Trial trial : trials) {
            long effect = trial.effectAfter(offset);
            if (effect < 0 || postponed + effect + (timing.mayOverrun() ? 0 : trial.span()) >= timing.window()) {
                return null;
            }
            layout.add(new Placed(trial, offset));
            // Each restart repeats the earlier steps of a start, so its faults can all wait from the beginning.
            if (!phase.space().isStartup()) {
                postponed += phase.endsEarly() ? trial.span() : 0;
                offset = effect + phase.gap() + (phase.endsEarly() ? 0 : trial.span());
            }
        }
        return layout;
    }

    /**
     * Lets a power loss follow a single crash soon. The damage of a recovery is often temporary, because the next sync or snapshot repairs it. Has no
     * effect on other faults.
     */
    void crashAgain(Draws draws) {
        if (group.label().equals(StepFaults.KILL) || group.label().equals(StepFaults.POWER_LOSS)) {
            secondCrashNanos = 1
                    + draws.nextLong(Math.max(1, group.phase().space().timing().window() / 8));
        }
    }

    Trial.Group group() {
        return group;
    }

    List<Placed> placed() {
        return placed;
    }

    List<Line> lines() {
        List<Line> lines = new ArrayList<>();
        placed.forEach(each -> lines.addAll(each.lines()));
        Phase phase = group.phase();
        long last = phase.space().timing().window() - 1;
        Fault fault = FaultVariants.immediate(lines.get(lines.size() - 1).fault());
        if (phase.endsEarly()) {
            return lines;
        } else if (FaultVariants.groupOf(fault) == FaultVariants.Group.DISK) {
            // The damage of a disk error often stays hidden while the process has its data in memory.
            crash(group.machine(), StepFaults.KILL, last).ifPresent(lines::add);
        } else if (secondCrashNanos > 0) {
            Placed first = placed.get(0);
            long offset =
                    first.trial().effectAfter(first.offset()) + first.trial().span() + secondCrashNanos;
            int machine = group.machine() == Trial.Group.ANY_MACHINE
                    ? phase.space().victims().get(0)
                    : group.machine();
            crash(machine, StepFaults.POWER_LOSS, Math.min(offset, last)).ifPresent(lines::add);
        }
        return lines;
    }

    /** Returns a crash of the preferred kind, or else of the other kind if the test has requested only that one. */
    private Optional<Line> crash(int machine, String preferred, long offset) {
        Phase phase = group.phase();
        return StepFaults.instantFaultsOf(
                        machine, phase.space(), phase.durations().usual())
                .stream()
                .filter(choice -> !choice.label().equals(StepFaults.CLOCK_BACK))
                .min(Comparator.comparing(choice -> !choice.label().equals(preferred)))
                .map(choice -> choice.at(offset));
    }
}
