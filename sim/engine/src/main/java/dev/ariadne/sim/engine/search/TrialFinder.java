package dev.ariadne.sim.engine.search;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dev.ariadne.sim.engine.search.Trial.Exact;
import dev.ariadne.sim.engine.search.Trial.Goal;
import dev.ariadne.sim.engine.search.Trial.Group;
import dev.ariadne.sim.nemesis.DiskCallLog;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultHistory.Window;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Rule;
import dev.ariadne.sim.nemesis.Script;
import dev.ariadne.sim.nemesis.Script.Line;
import dev.ariadne.sim.nemesis.StepFaults;
import dev.ariadne.sim.nemesis.StepFaults.Choice;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.schedule.StepVisits;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the trials of one round of the sweep from the steps that its runs reach. */
final class TrialFinder {
    /** The most faults in one trial. Each further fault multiplies the number of trials. */
    private static final int DEPTH_MAX = 3;

    private static final int ANY_CLIENT = -1;

    /** A machine has a role if it passes the role's step this many times. */
    private static final int REGULAR_PASSES = 3;

    private final Consumer<Trial> sink;
    private final Round round;
    private final Draws draws;
    private final RecoveryTrials recoveries;

    /** The machines, each with a peer, that have passed each step. */
    private final Map<String, List<StepVisits>> passers = new LinkedHashMap<>();

    /** The steps, lines and windows that already have their trials. */
    private final Set<List<Object>> known = new LinkedHashSet<>();

    /** The steps that several machines pass without faults. Any other step belongs to a role, which another machine can take over. */
    private final Set<String> shared = new LinkedHashSet<>();

    private final Set<Point> points = new LinkedHashSet<>();

    private int longOutages;
    private int handovers;

    /** The databases and brokers of a costly test. */
    private Set<Integer> infrastructure = ImmutableSet.of();

    private boolean triesAllQueries;

    /** A trial that has taken effect in a run, at an offset from the start of the window. */
    record Applied(Trial trial, long firstEffect, long lastEffect) {}

    /**
     * A step in one run.
     *
     * @param from the time at which the window opened in that run
     * @param before repeats that run up to the step
     * @param cause the latest fault before the step's first pass, or null
     */
    private record Sighting(
            Phase phase,
            StepVisits visits,
            long from,
            Exact before,
            @Nullable Applied cause) {
        List<Line> earlierFaults() {
            return cause == null ? List.of() : cause.trial.lines();
        }

        List<Long> times() {
            return visits.times().stream()
                    .map(time -> time - from)
                    // A scenario also records the steps before its window.
                    .filter(time -> time >= 0
                            && (cause != null || time < phase.space().timing().window()))
                    .toList();
        }
    }

    TrialFinder(Consumer<Trial> sink, Round round, Draws draws) {
        this.sink = sink;
        this.round = round;
        this.draws = draws;
        triesAllQueries = round.isRandom();
        recoveries = new RecoveryTrials(sink);
    }

    /**
     * The longest outage fills half of a short window, which then has time for only one crash. The first round of a busy test therefore begins with
     * brief outages. Its variants around the timeouts, the later rounds and the random seeds still have long ones.
     */
    private static long firstOutage(FaultSpace.Timing timing, boolean isBusy) {
        return isBusy ? Math.min(timing.outage(), timing.gap()) : timing.outage();
    }

    /** Finds the trials of a run without faults. */
    void learnFromCalmRun(long seed, Survey run) {
        List<Window> windows = run.faults().windows();
        if (windows.stream()
                .anyMatch(window -> run.costs().outweighs(window.space().timing()))) {
            // A fault at a further query adds little to such a run, whereas each kill in the first stage takes seconds.
            triesAllQueries = true;
            infrastructure = run.costs().infrastructure();
        }
        List<Phase> phases = new ArrayList<>();
        for (Window window : windows) {
            FaultSpace.Timing timing = window.space().timing();
            long length = run.faults().healAfter(window.from(), run.end()) - window.from();
            boolean isBusy = length >= timing.window() && run.costs().isBusy();
            long usual = round.isRandom() ? 1 + draws.nextLong(timing.outage()) : firstOutage(timing, isBusy);
            phases.add(new Phase(
                    phases.size(),
                    window.space(),
                    length,
                    Durations.of(timing, usual, run.schedule().timeouts().all())));
        }
        List<StepVisits> all = run.schedule().steps().visits().stream()
                .filter(visits -> visits.window() < windows.size())
                .toList();
        all.forEach(recoveries::addOrdinary);
        Map<String, Integer> firstMachines = new LinkedHashMap<>();
        for (StepVisits visits : all) {
            if (firstMachines.computeIfAbsent(visits.step().id(), any -> visits.machine()) != visits.machine()) {
                shared.add(visits.step().id());
            }
        }
        for (StepVisits visits : Point.representativesFirst(all, windows)) {
            long from = windows.get(visits.window()).from();
            learn(new Sighting(phases.get(visits.window()), visits, from, new Exact(seed, List.of()), null));
        }
        for (Phase phase : phases) {
            if (!phase.space().isStartup() && known.add(List.of(phase.space()))) {
                List<StepVisits> sends = all.stream()
                        .filter(visits -> visits.window() == phase.window()
                                && !visits.step().isDisk())
                        .toList();
                TimedTrials.of(phase, sends, seed).forEach(sink);
            }
            addDiskCalls(phase, windows.get(phase.window()).from(), all, run, seed);
        }
    }

    /** Adds crashes for the machines that use their disks without steps. */
    private void addDiskCalls(Phase phase, long from, List<StepVisits> steps, Survey run, long seed) {
        for (int victim : phase.space().victims()) {
            if (steps.stream().noneMatch(visits -> visits.machine() == victim)) {
                List<DiskCallLog.Call> calls = run.diskCalls().calls().stream()
                        .filter(call -> call.node() == victim && call.from() == from)
                        .toList();
                DiskCallTrials.sample(phase, calls, seed, draws).forEach(sink);
            }
        }
    }

    /** Finds the trials at the steps that only the faults of a run have reached. */
    void learnFromFaults(Phase phase, long seed, Script script, List<Applied> applied, Survey run) {
        long from = run.faults().windows().get(phase.window()).from();
        for (StepVisits visits : run.schedule().steps().visits()) {
            long first = visits.times().get(0) - from;
            Applied cause = latestBefore(first, applied);
            if (visits.window() == phase.window() && cause != null) {
                addHandover(phase, visits);
                if (cause.trial.lines().size() < DEPTH_MAX) {
                    List<Line> earlier = script.lines().stream()
                            .filter(line -> line.offset() < first)
                            .toList();
                    learn(new Sighting(phase, visits, from, new Exact(seed, earlier), cause));
                    recoveries.learn(visits, new Exact(seed, script.lines()), from, cause.trial);
                }
            }
        }
    }

    /**
     * Like {@link #learnFromFaults}, for a {@link Series}. Repeating a series up to a step would be costly, so each new trial repeats only the latest
     * fault before its step.
     */
    void learnFromSeries(Phase phase, List<Applied> applied, Survey run) {
        long from = run.faults().windows().get(phase.window()).from();
        for (StepVisits visits : run.schedule().steps().visits()) {
            Applied cause = latestBefore(visits.times().get(0) - from, applied);
            if (visits.window() == phase.window() && cause != null) {
                Exact alone = Objects.requireNonNull(cause.trial.exact());
                long offset = alone.lines().get(0).offset();
                long shifted = from + cause.firstEffect - offset;
                addHandover(phase, visits);
                learn(new Sighting(phase, visits, shifted, alone, new Applied(cause.trial, offset, offset)));
                recoveries.learn(visits, alone, shifted, cause.trial);
            }
        }
    }

    private static @Nullable Applied latestBefore(long offset, List<Applied> applied) {
        return applied.stream()
                .filter(each -> each.lastEffect < offset)
                .max(Comparator.comparingLong(Applied::lastEffect))
                .orElse(null);
    }

    private void learn(Sighting seen) {
        StepVisits visits = seen.visits;
        Step step = visits.step();
        FaultSpace space = seen.phase.space();
        // Clients usually run the same code, so one of them stands for all.
        int peer = space.clients().contains(visits.peer()) ? ANY_CLIENT : visits.peer();
        int machine = space.victims().contains(visits.machine()) ? visits.machine() : ANY_CLIENT;
        boolean isOfRole = !shared.contains(step.id());
        List<StepVisits> others = passers.computeIfAbsent(step.id(), any -> new ArrayList<>());
        if (seen.times().isEmpty()
                || (isOfRole && others.stream().anyMatch(other -> other.machine() != visits.machine()))
                || !known.add(List.of(step.id(), machine, peer, space))) {
            return;
        }
        boolean isNewPoint = points.add(Point.of(visits, space));
        boolean isQuery = !step.isDisk() && !visits.hasEffect();
        if (isQuery && !isNewPoint && !triesAllQueries) {
            return; // a framework makes many requests for one line, and a fault at any of them leaves the same data
        }
        int earlierPassers = (int) others.stream()
                .filter(other -> other.window() == visits.window())
                .count();
        others.add(visits);
        boolean hasNewLines = known.add(List.of(step.lines(), machine, space));
        int rank = (step.lines().isEmpty() ? Ranks.LIBRARY : hasNewLines ? Ranks.NO_DELAY : Ranks.SAME_LINES)
                + (isQuery ? Ranks.QUERY : Ranks.NO_DELAY)
                + Ranks.OTHER_MACHINE * earlierPassers
                + Ranks.EARLIER_FAULT * seen.earlierFaults().size();
        boolean variesDuration = !step.isDisk() && seen.cause == null && earlierPassers == 0 && rank < Ranks.LIBRARY;
        int longDelay =
                variesDuration && machine != ANY_CLIENT ? longOutages++ / Ranks.LONG_OUTAGES_PER_RANK : Ranks.NO_DELAY;
        Durations durations = seen.phase.durations();
        List<Choice> choices = choicesAt(visits, space, durations.usual());
        for (Choice choice : choices) {
            Stage stage = stageOf(seen, isNewPoint, choice, choices);
            for (Choice each : variesDuration ? durations.variantsOf(choice, longDelay) : List.of(choice)) {
                add(
                        durations.ruleOf(each, choice, Rule.AT_STEP),
                        seen,
                        step.name(visits.peer(), isOfRole),
                        each,
                        each.equals(choice) ? stage : Stage.COMBINATIONS,
                        rank + each.rank());
            }
            if (step.isDisk() && seen.cause == null && earlierPassers == 0 && !isInternalToInfrastructure(visits)) {
                addLaterCrash(seen, choice, rank + choice.rank());
            }
        }
    }

    /**
     * Repeats a crash at a later pass of a rare file change, such as a checkpoint. The usual trial can hit the first pass, which has no earlier file
     * to lose. A frequent step needs no repetition, because its usual trial waits for the warm-up.
     */
    private void addLaterCrash(Sighting seen, Choice choice, int rank) {
        List<Long> times = seen.times();
        if (round.isRandom()
                || !List.of(StepFaults.KILL, StepFaults.POWER_LOSS).contains(choice.label())
                || seen.phase.space().isStartup()
                || times.size() < 2
                || times.get(0) < seen.phase.warmUp()) {
            return;
        }
        int machine = seen.visits.machine();
        String site =
                seen.visits.step().name(Step.NO_PEER, /* isOfRole= */ false).toString();
        List<Line> lines = List.of(
                new Line(0, choice.kind(), new Fault.AtSite(machine, site, times.size() / 2 + 1, choice.fault())));
        Group group = Group.of(seen.phase, machine, choice.label() + " at a later pass");
        sink.accept(Trial.inExactRun(
                Rule.AT_STEP,
                group,
                rank + Ranks.REPETITION,
                lines,
                choice.nanos(),
                new Exact(seen.before.seed(), lines)));
    }

    /** Returns the faults that suit a step. A starting server gets only crashes. */
    static List<Choice> choicesAt(StepVisits visits, FaultSpace space, long outage) {
        return StepFaults.at(visits, space, outage).stream()
                .filter(choice ->
                        !space.isStartup() || FaultVariants.groupOf(choice.fault()) == FaultVariants.Group.CRASH)
                .toList();
    }

    /** Returns the stage of one of the faults that suit a step, if that fault has its usual duration. */
    private Stage stageOf(Sighting seen, boolean isNewPoint, Choice choice, List<Choice> all) {
        if (seen.cause != null) {
            return Stage.COMBINATIONS;
        } else if (!isNewPoint || !seen.visits.hasEffect() || isInternalToInfrastructure(seen.visits)) {
            return Stage.OTHER_STEPS;
        }
        return choice.equals(Collections.min(all, Comparator.comparingInt(Choice::rank)))
                ? Stage.EFFECTS
                : Stage.OTHER_FAULTS;
    }

    /** A broker has dozens of steps at which a crash looks the same to the user's service. Its regular responses stand for them. */
    private boolean isInternalToInfrastructure(StepVisits visits) {
        return infrastructure.contains(visits.machine())
                && (visits.step().isDisk() || visits.passes() < REGULAR_PASSES);
    }

    private void add(Rule rule, Sighting seen, Step.Name name, Choice choice, Stage stage, int rank) {
        StepVisits visits = seen.visits;
        Applied cause = seen.cause;
        long window = seen.phase.space().timing().window();
        Fault aimed = new Fault.AtSite(visits.machine(), name.toString(), 1, choice.fault());
        List<Long> times = seen.times();
        long pass = times.get(cause == null ? times.size() / 2 : 0);
        Line atPass = new Line(Math.min(Math.max(0, pass - 1), window - 1), choice.kind(), aimed);
        Exact exact = new Exact(seen.before.seed(), plus(seen.before.lines(), atPass));
        List<Line> lines = plus(seen.earlierFaults(), new Line(0, choice.kind(), aimed));
        boolean isOfLink = FaultVariants.groupOf(choice.fault()) == FaultVariants.Group.NETWORK
                && !(choice.fault() instanceof Fault.Partition);
        int machine = choice.fault() instanceof Fault.PowerLoss ? Group.ANY_MACHINE : visits.machine();
        Group group = Group.of(seen.phase, machine, choice.label()).toward(isOfLink ? visits.peer() : Step.NO_PEER);
        Goal goal = new Goal(visits.step(), choice.label());
        if (cause == null) {
            sink.accept(new Trial(rule, group, stage, rank, lines, times, choice.nanos(), goal, exact));
        } else {
            long span = Math.max(cause.trial.span(), pass - cause.firstEffect + choice.nanos());
            int delay = span > window ? Ranks.OVERRUN : Ranks.NO_DELAY;
            sink.accept(new Trial(
                    Rule.AFTER_FAULT,
                    group.afterFault(),
                    stage,
                    rank + delay,
                    lines,
                    cause.trial.times(),
                    span,
                    goal,
                    exact));
        }
    }

    static List<Line> plus(List<Line> lines, Line last) {
        return Stream.concat(lines.stream(), Stream.of(last)).toList();
    }

    /**
     * Lets an earlier leader or owner return. If a machine regularly passes a step that only one other machine had passed, it has taken over that
     * machine's role. The trial removes the holder of the role, then its successor, and brings the first back while the successor is still away.
     */
    private void addHandover(Phase phase, StepVisits successor) {
        FaultSpace space = phase.space();
        String id = successor.step().id();
        StepVisits first = Iterables.getFirst(passers.getOrDefault(id, List.of()), null);
        boolean hasTakenOver = first != null
                && !shared.contains(id)
                && !first.step().isDisk()
                && !first.step().lines().isEmpty()
                && first.machine() != successor.machine()
                && Math.min(first.times().size(), successor.times().size()) >= REGULAR_PASSES
                && space.victims().contains(first.machine());
        if (first == null || !hasTakenOver || space.isStartup() || !known.add(List.of("handover", id))) {
            return;
        }
        long nanos = Math.min(2 * space.timing().outage(), space.timing().outageLimit());
        String site = first.step().name(first.peer(), /* isOfRole= */ true).toString();
        int rank = handovers++;
        for (Choice outage : StepFaults.outagesOf(first.machine(), space, nanos)) {
            if (outage.fault() instanceof Fault.Pause || outage.fault() instanceof Fault.Partition) {
                Line line = new Line(0, outage.kind(), new Fault.AtSite(first.machine(), site, 1, outage.fault()));
                Group group = Group.of(phase, Group.ANY_MACHINE, "handover by " + outage.label())
                        .afterFault()
                        .alone();
                List<Line> lines = List.of(line, line.shiftedBy(nanos / 2));
                sink.accept(Trial.atAnyTime(Rule.HANDOVER, group, rank + outage.rank(), lines, nanos + nanos / 2));
            }
        }
    }
}
