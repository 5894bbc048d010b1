package dev.ariadne.sim.engine.search;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Streams;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Rule;
import dev.ariadne.sim.nemesis.Script;
import dev.ariadne.sim.nemesis.Script.Line;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Plans the runs that mix many kinds of faults at frequent steps. A large sweep would otherwise need many runs before it has tried each kind once. The
 * effect of a fault at a frequent step also depends on the request in flight, so the same fault is worth repeating. A mixed run completes no trial,
 * because its faults can hide each other's damage. {@code .ci/measure/search-speed} measures the effect of the constants.
 *
 * <p>The planted bug {@code short-write-counted-as-whole} needs these runs. Without them, the search misses it in more than twice the CPU time.
 */
final class MixedRuns {
    /** A step with fewer passes would rarely be reached near the planned time. */
    private static final int PASSES_MIN = 10;

    /** With fewer trials or groups at frequent steps, the ordinary runs soon try every kind of fault. */
    private static final int TRIALS_MIN = 500;

    private static final int GROUPS_MIN = 50;

    /** A new sweep begins with this many mixed runs, and later mixes one run in {@link #ONE_IN}. More mixed runs would delay the stages. */
    private static final int LEADING_RUNS = 6;

    private static final int ONE_IN = 3;

    /** A run has time for many brief faults but for few outages, so only one in this many mixed runs has brief faults. */
    private static final int BRIEF_ONE_IN = 4;

    /** A longer plan takes too long to shrink. */
    private static final int REPETITIONS_MAX = 50;

    /** More restarts cost more boots, and leave the workload too little time between them. */
    private static final int RESTARTS = 4;

    /** About this many outages are active at once. With more of them, few requests get far enough to have an effect. */
    private static final int OVERLAP = 3;

    private final ListMultimap<Phase, Candidate> candidates = LinkedListMultimap.create();
    private final Set<Trial.Group> groups = new LinkedHashSet<>();

    /** The numbers of the runs that could have been mixed ones, and of the mixed ones. */
    private int turns;

    private int runs;

    /** A fault at a frequent step. */
    private record Candidate(Trial.Goal goal, String kind, Fault.AtSite aimed) {
        Fault fault() {
            return aimed.fault();
        }

        /** Earlier faults move the roles, so the fault hits whichever similar machine passes the step next. */
        Line at(long offset, Fault fault) {
            Step.Name site = goal.step().name(Step.Name.parse(aimed.site()).peer(), /* isOfRole= */ true);
            return new Line(offset, kind, new Fault.AtSite(aimed.node(), site.toString(), 1, fault));
        }
    }

    /** @param isResumed whether an earlier job has had the leading runs. This job must then begin with the changed code. */
    MixedRuns(boolean isResumed) {
        turns = isResumed ? LEADING_RUNS : 0;
    }

    /** Receives each trial of the first round. A custom fault is omitted, because it may be limited to one machine. */
    void planned(Trial trial) {
        Phase phase = trial.group().phase();
        Trial.Goal goal = trial.goal();
        Line line = trial.lines().get(0);
        if (goal != null
                && trial.stage() != Stage.COMBINATIONS
                && trial.times().size() >= PASSES_MIN
                && !phase.space().isStartup()
                && line.fault() instanceof Fault.AtSite aimed
                && !(aimed.fault() instanceof Fault.Custom)) {
            candidates.put(phase, new Candidate(goal, line.kind(), aimed));
            groups.add(trial.group());
        }
    }

    /** Returns the faults of the sweep's next run, or nothing if that run should be an ordinary one. */
    Optional<Script> next(long seed) {
        boolean isDue = ++turns <= LEADING_RUNS || turns % ONE_IN == 0;
        if (!isDue || candidates.size() < TRIALS_MIN || groups.size() < GROUPS_MIN) {
            return Optional.empty();
        }
        Draws draws = Draws.of(seed, "sweep.mix");
        Phase phase = any(candidates.keySet(), draws);
        Mix mix = new Mix(phase, candidates.get(phase), draws);
        List<Line> lines = (runs++ % BRIEF_ONE_IN == 0 ? mix.briefFaults() : mix.outages())
                .sorted(Comparator.comparingLong(Line::offset))
                .toList();
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(new Script(phase.window(), Optional.of(phase.space()), lines, Rule.MIXED));
    }

    private static <T> T any(Collection<T> all, Draws draws) {
        return List.copyOf(all).get(draws.nextInt(all.size()));
    }

    /** Generates the faults of one run. */
    private record Mix(Phase phase, List<Candidate> candidates, Draws draws) {
        /** On average, each victim has the usual time to recover between two resets, and between two short writes. */
        Stream<Line> briefFaults() {
            long interval = phase.gap() / phase.space().victims().size();
            return Streams.concat(
                    repeat(fault -> fault instanceof Fault.Reset, interval, UnaryOperator.identity()),
                    repeat(fault -> fault instanceof Fault.ShortTransfers, interval, UnaryOperator.identity()),
                    repeat(Mix::causesRestart, phase.usableLength() / RESTARTS, UnaryOperator.identity()));
        }

        /** The outages are long, so that they outlast a client's retries. A reset would discard the messages that they delay. */
        Stream<Line> outages() {
            long usual = phase.durations().usual();
            long nanos = Math.min(
                    2 * phase.space().timing().outage(), phase.space().timing().outageLimit());
            return repeat(
                    fault -> fault instanceof Fault.Crash || fault.duration().orElse(0) == usual,
                    Math.max(phase.gap(), Math.min(nanos, phase.usableLength()) / OVERLAP),
                    fault -> FaultVariants.withDuration(fault, nanos));
        }

        /** Many programs exit after a disk error. */
        private static boolean causesRestart(Fault fault) {
            return fault instanceof Fault.FailDisk || FaultVariants.groupOf(fault) == FaultVariants.Group.CRASH;
        }

        /** Returns one of the selected faults for the second half of each interval. All kinds are equally likely, and so are all source lines. */
        private Stream<Line> repeat(Predicate<Fault> selection, long interval, UnaryOperator<Fault> variant) {
            List<Candidate> selected = candidates.stream()
                    .filter(each -> selection.test(each.fault()))
                    .toList();
            FaultSpace.Timing timing = phase.space().timing();
            List<Line> lines = new ArrayList<>();
            long spacing = Math.max(interval, 2 + phase.usableLength() / REPETITIONS_MAX);
            for (long end = spacing; end <= phase.usableLength() && !selected.isEmpty(); end += spacing) {
                Collection<Candidate> ofKind = anyGroup(selected, Trial.Goal::label);
                Candidate chosen = any(
                        anyGroup(ofKind, goal -> goal.step().lines().stream().findFirst()), draws);
                Fault fault = variant.apply(chosen.fault());
                long offset = end - 1 - draws.nextLong(spacing / 2);
                if (timing.mayOverrun() || offset + fault.duration().orElse(0) < timing.window()) {
                    lines.add(chosen.at(offset, fault));
                }
            }
            return lines.stream();
        }

        private Collection<Candidate> anyGroup(Collection<Candidate> all, Function<Trial.Goal, Object> key) {
            return any(
                    Multimaps.index(all, each -> key.apply(each.goal)).asMap().values(), draws);
        }
    }
}
