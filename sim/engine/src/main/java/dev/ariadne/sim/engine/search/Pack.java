package dev.ariadne.sim.engine.search;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.ariadne.sim.engine.search.TrialFinder.Applied;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultHistory.Begun;
import dev.ariadne.sim.nemesis.FaultHistory.Window;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Rule;
import dev.ariadne.sim.nemesis.Script;
import dev.ariadne.sim.nemesis.Script.Line;
import dev.ariadne.sim.nemesis.StepFaults;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The trials of one run. They follow each other, with time for the system to recover between them. */
final class Pack implements TrialRun {
    /** More trials in a run save runs, but a later fault can repair the damage of an earlier one. */
    private static final int TRIALS_MAX = 24;

    /** A trial, and its offset from the start of the window in the run without faults. */
    record Placed(Trial trial, long offset) {
        long effect() {
            return trial.effectAfter(offset);
        }

        long end() {
            return effect() + trial.span();
        }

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
    private final Function<Trial, Long> startOf;
    private final Map<Trial, Long> starts = new LinkedHashMap<>();
    private List<Placed> placed;

    /** @param startOf returns the offset at which a trial would start in a run of its own */
    Pack(Trial first, Function<Trial, Long> startOf) {
        group = first.group();
        this.startOf = startOf;
        placed = List.of(new Placed(first, starts.computeIfAbsent(first, startOf)));
    }

    /** Adds a trial if all trials can then still begin within the window. Returns whether it was added. */
    boolean add(Trial trial) {
        List<Trial> trials = new ArrayList<>(trials());
        trials.add(trial);
        List<Placed> layout = trials.size() > TRIALS_MAX ? null : layOut(trials);
        if (layout != null) {
            placed = layout;
        }
        return layout != null;
    }

    /**
     * Places the steps with few passes first, so that the others fill the time between them. The longest faults come last, because they may outlast
     * the window. Returns null if the trials do not fit.
     */
    private @Nullable List<Placed> layOut(List<Trial> trials) {
        Phase phase = group.phase();
        FaultSpace.Timing timing = phase.space().timing();
        trials.sort(Comparator.comparingLong((Trial trial) -> Math.max(trial.span(), timing.outage()))
                .thenComparingInt(trial -> trial.times().isEmpty()
                        ? Integer.MAX_VALUE
                        : trial.times().size()));
        List<Placed> layout = new ArrayList<>();
        for (Trial trial : trials) {
            Optional<Placed> free = place(trial, layout);
            if (free.isEmpty()) {
                return null;
            }
            layout.add(free.get());
        }
        layout.sort(Comparator.comparingLong(Placed::effect));
        // A trial must not wait for its step during an earlier trial, because another seed may pass that step sooner.
        for (int i = 1; i < layout.size() && !phase.space().isStartup(); i++) {
            Placed each = layout.get(i);
            layout.set(i, new Placed(each.trial, Math.max(each.offset, recovered(layout.get(i - 1)) - 1)));
        }
        return fitsWindow(layout) ? layout : null;
    }

    /** Places a trial at its own start, or else at the earliest time that the other trials leave free. */
    private Optional<Placed> place(Trial trial, List<Placed> others) {
        // Each restart repeats the earlier steps of a start, so its faults can all wait from the beginning.
        List<Placed> obstacles = group.phase().space().isStartup() ? List.of() : others;
        return LongStream.concat(
                        LongStream.of(starts.computeIfAbsent(trial, startOf)),
                        obstacles.stream().mapToLong(this::recovered).sorted())
                .mapToObj(offset -> new Placed(trial, offset))
                .filter(next -> next.effect() >= 0)
                .filter(next -> obstacles.stream()
                        .allMatch(other -> recovered(other) <= next.offset || recovered(next) <= other.effect()))
                .findFirst();
    }

    private boolean fitsWindow(List<Placed> layout) {
        Phase phase = group.phase();
        FaultSpace.Timing timing = phase.space().timing();
        long postponed = 0;
        for (Placed each : layout) {
            long span = each.trial.span();
            if (postponed + each.effect() + (timing.mayOverrun() ? 0 : span) >= timing.window()) {
                return false;
            }
            boolean extendsWindow = phase.isOpenEnded() && span <= timing.outage();
            postponed += phase.endsEarly() && !phase.space().isStartup() && !extendsWindow ? span : 0;
        }
        return true;
    }

    /** Returns the offset at which the next trial may begin. An outage postpones a fixed amount of work, so it then takes none of that work's time. */
    private long recovered(Placed trial) {
        return (group.phase().endsEarly() ? trial.effect() : trial.end())
                + group.phase().gap();
    }

    Trial.Group group() {
        return group;
    }

    @Override
    public List<Trial> trials() {
        return Lists.transform(placed, Placed::trial);
    }

    @Override
    public List<Applied> applied(Survey run) {
        Window window = Iterables.get(run.faults().windows(), group.phase().window(), null);
        List<Applied> applied = new ArrayList<>();
        for (Placed each : placed) {
            Trial.Exact exact = each.trial.repeatedRun();
            List<Line> lines = exact == null ? each.lines() : List.of(Iterables.getLast(exact.lines()));
            List<Long> effects = window == null ? List.of() : effects(lines, window, run);
            if (!effects.isEmpty()) {
                applied.add(new Applied(each.trial, effects.get(0), effects.get(effects.size() - 1)));
            }
        }
        return applied;
    }

    /** Returns the offsets at which the lines have taken effect, or none if the last line has not. */
    private static List<Long> effects(List<Line> lines, Window window, Survey run) {
        List<Long> offsets = new ArrayList<>();
        boolean hasBegun = false;
        for (Line line : lines) {
            Optional<Begun> begun = run.faults().begun().stream()
                    .filter(each -> each.line().equals(line.in(window)))
                    .findFirst();
            begun.ifPresent(each -> offsets.add(each.time() - window.from()));
            hasBegun = begun.isPresent();
        }
        return hasBegun ? offsets : List.of();
    }

    @Override
    public boolean excuses(Trial missed, boolean isFirstMiss, Survey run) {
        return !missed.equals(placed.get(0).trial) && (isFirstMiss || missed.exact() == null);
    }

    @Override
    public Script script() {
        Trial.Exact exact = placed.get(0).trial().repeatedRun();
        List<Line> lines = exact == null ? lines() : exact.lines();
        long end = lines.stream()
                .mapToLong(line -> line.offset()
                        + FaultVariants.immediate(line.fault()).duration().orElse(0))
                .reduce(exact == null ? placed.get(placed.size() - 1).end() : 0, Math::max);
        List<Rule> rules = placed.stream()
                .map(each -> each.trial.rule())
                .distinct()
                .sorted()
                .toList();
        return new Script(group.phase().window(), Optional.of(group.phase().space()), lines, end, rules, List.of());
    }

    private List<Line> lines() {
        List<Line> lines = new ArrayList<>();
        placed.forEach(each -> lines.addAll(each.lines()));
        Phase phase = group.phase();
        long last = phase.space().timing().window() - 1;
        Fault fault = FaultVariants.immediate(lines.get(lines.size() - 1).fault());
        if (!phase.endsEarly() && FaultVariants.groupOf(fault) == FaultVariants.Group.DISK) {
            // The damage of a disk error often stays hidden while the process has its data in memory.
            // A later snapshot can remove it, so each error is followed by a restart.
            for (int i = 0; i < placed.size(); i++) {
                long delay = i == placed.size() - 1 ? 2 * phase.gap() : 2 * phase.gap() / 3;
                crash(Math.min(placed.get(i).end() + delay, last)).ifPresent(lines::add);
            }
        }
        return lines;
    }

    /** Returns a kill of the group's machine, or a power loss if the test has requested only that kind of crash. */
    private Optional<Line> crash(long offset) {
        Phase phase = group.phase();
        return StepFaults.crashesOf(
                        group.machine(), phase.space(), phase.durations().usual())
                .stream()
                .min(Comparator.comparing(choice -> !choice.label().equals(StepFaults.KILL)))
                .map(choice -> choice.at(offset));
    }
}
