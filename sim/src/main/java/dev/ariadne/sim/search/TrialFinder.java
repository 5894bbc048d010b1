package dev.ariadne.sim.search;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.nemesis.DiskCallLog;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultHistory.Window;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.schedule.StepVisits;
import dev.ariadne.sim.search.Script.Line;
import dev.ariadne.sim.search.StepFaults.Choice;
import dev.ariadne.sim.search.Trial.Exact;
import dev.ariadne.sim.search.Trial.Goal;
import dev.ariadne.sim.search.Trial.Group;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the trials of one round of the sweep from the steps that its runs reach. */
final class TrialFinder {
    /** The most faults in one trial. */
    private static final int DEPTH_MAX = 3;

    /** These ranks are added for a step whose lines another step shares, for a step in a library's own thread, and for each further machine or peer. */
    private static final int SAME_LINES_RANK = 1;

    private static final int LIBRARY_RANK = 3;
    private static final int OTHER_MACHINE_RANK = 1;

    /** Very long outages are expensive, so their rank rises after this many steps. */
    private static final int LONG_OUTAGES_PER_RANK = 4;

    private static final int ANY_CLIENT = -1;
    private static final int REGULAR_PASSES = 3;

    private final Consumer<Trial> sink;
    private final boolean isFirstRound;
    private final Draws draws;

    /** The machines, each with a peer, that have passed each step. */
    private final Map<String, List<StepVisits>> passers = new LinkedHashMap<>();

    /** The steps, lines and windows that already have their trials. */
    private final Set<List<Object>> known = new LinkedHashSet<>();

    /** The steps that several machines pass without faults. Any other step belongs to a role, which another machine can take over. */
    private final Set<String> shared = new LinkedHashSet<>();

    private int longOutages;
    private int handovers;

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
            Stage stage,
            StepVisits visits,
            long from,
            Exact before,
            @Nullable Applied cause) {
        List<Long> times() {
            return visits.times().stream()
                    .map(time -> time - from)
                    // A scenario also records the steps before its window.
                    .filter(time -> time >= 0
                            && (cause != null || time < stage.space().timing().window()))
                    .toList();
        }
    }

    TrialFinder(Consumer<Trial> sink, boolean isFirstRound, Draws draws) {
        this.sink = sink;
        this.isFirstRound = isFirstRound;
        this.draws = draws;
    }

    /** Finds the trials of a run without faults. */
    void learnFromCalmRun(long seed, Survey run) {
        List<Window> windows = run.faults().windows();
        List<Stage> stages = new ArrayList<>();
        for (Window window : windows) {
            FaultSpace.Timing timing = window.space().timing();
            long usual = isFirstRound ? timing.outage() : 1 + draws.nextLong(timing.outage());
            stages.add(new Stage(
                    stages.size(),
                    window.space(),
                    run.faults().healAfter(window.from(), run.end()) - window.from(),
                    Durations.of(timing, usual, run.schedule().timeouts().all())));
        }
        List<StepVisits> all = run.schedule().steps().visits().stream()
                .filter(visits -> visits.window() < windows.size())
                .toList();
        Map<String, Integer> firstMachines = new LinkedHashMap<>();
        for (StepVisits visits : all) {
            if (firstMachines.computeIfAbsent(visits.step().id(), any -> visits.machine()) != visits.machine()) {
                shared.add(visits.step().id());
            }
        }
        for (StepVisits visits : all) {
            long from = windows.get(visits.window()).from();
            learn(new Sighting(stages.get(visits.window()), visits, from, new Exact(seed, List.of()), null));
        }
        for (Stage stage : stages) {
            if (!stage.space().isStartup() && known.add(List.of(stage.space()))) {
                List<StepVisits> sends = all.stream()
                        .filter(visits -> visits.window() == stage.window()
                                && !visits.step().isDisk())
                        .toList();
                TimedTrials.of(stage, sends, seed).forEach(sink);
                List<StepVisits> steps = all.stream()
                        .filter(visits -> visits.window() == stage.window())
                        .toList();
                RareStepTrials.of(stage, steps, windows.get(stage.window()).from(), seed)
                        .forEach(sink);
            }
            addDiskCalls(stage, windows.get(stage.window()).from(), all, run, seed);
        }
    }

    /** Adds crashes for the machines that use their disks without steps. */
    private void addDiskCalls(Stage stage, long from, List<StepVisits> steps, Survey run, long seed) {
        for (int victim : stage.space().victims()) {
            if (steps.stream().noneMatch(visits -> visits.machine() == victim)) {
                List<DiskCallLog.Call> calls = run.diskCalls().calls().stream()
                        .filter(call -> call.node() == victim && call.from() == from)
                        .toList();
                DiskCallTrials.sample(stage, calls, seed, draws).forEach(sink);
            }
        }
    }

    /** Finds the trials at the steps that only the faults of a run have reached. */
    void learnFromFaults(Stage stage, long seed, Script script, List<Applied> applied, Survey run) {
        long from = run.faults().windows().get(stage.window()).from();
        for (StepVisits visits : run.schedule().steps().visits()) {
            long first = visits.times().get(0) - from;
            Applied cause = applied.stream()
                    .filter(each -> each.lastEffect < first)
                    .max(Comparator.comparingLong(Applied::lastEffect))
                    .orElse(null);
            if (visits.window() == stage.window() && cause != null) {
                addHandover(stage, visits);
                if (cause.trial.lines().size() < DEPTH_MAX) {
                    List<Line> earlier = script.lines().stream()
                            .filter(line -> line.offset() < first)
                            .toList();
                    learn(new Sighting(stage, visits, from, new Exact(seed, earlier), cause));
                }
            }
        }
    }

    private void learn(Sighting seen) {
        StepVisits visits = seen.visits;
        Step step = visits.step();
        FaultSpace space = seen.stage.space();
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
        int earlierPassers = (int) others.stream()
                .filter(other -> other.window() == visits.window())
                .count();
        others.add(visits);
        boolean hasNewLines = known.add(List.of(step.lines(), machine, space));
        int rank = (step.lines().isEmpty() ? LIBRARY_RANK : hasNewLines ? 0 : SAME_LINES_RANK)
                + OTHER_MACHINE_RANK * earlierPassers
                + (seen.cause == null ? 0 : seen.cause.trial.lines().size());
        boolean variesDuration = !step.isDisk() && seen.cause == null && earlierPassers == 0 && rank < LIBRARY_RANK;
        int longRank = variesDuration && machine != ANY_CLIENT ? longOutages++ / LONG_OUTAGES_PER_RANK : 0;
        Durations durations = seen.stage.durations();
        for (Choice choice : StepFaults.at(visits, space, durations.usual())) {
            if (!space.isStartup() || FaultVariants.groupOf(choice.fault()) == FaultVariants.Group.CRASH) {
                List<Choice> all = variesDuration ? durations.variantsOf(choice, longRank) : List.of(choice);
                all.forEach(each -> add(seen, step.name(visits.peer(), isOfRole), each, rank + each.rank()));
            }
        }
    }

    private void add(Sighting seen, Step.Name name, Choice choice, int rank) {
        StepVisits visits = seen.visits;
        Applied cause = seen.cause;
        long window = seen.stage.space().timing().window();
        Fault aimed = new Fault.AtSite(visits.machine(), name.toString(), 1, choice.fault());
        List<Long> times = seen.times();
        long pass = times.get(cause == null ? times.size() / 2 : 0);
        Line atPass = new Line(Math.min(Math.max(0, pass - 1), window - 1), choice.kind(), aimed);
        Exact exact = new Exact(seen.before.seed(), plus(seen.before.lines(), atPass));
        List<Line> lines = plus(cause == null ? List.of() : cause.trial.lines(), new Line(0, choice.kind(), aimed));
        boolean isOfLink = FaultVariants.groupOf(choice.fault()) == FaultVariants.Group.NETWORK
                && !(choice.fault() instanceof Fault.Partition);
        Group group = new Group(
                seen.stage,
                choice.fault() instanceof Fault.PowerLoss ? 0 : visits.machine(),
                choice.label(),
                isOfLink ? visits.peer() : Step.NO_PEER,
                cause != null,
                false);
        Goal goal = new Goal(visits.step(), choice.label());
        if (cause == null) {
            sink.accept(new Trial(group, rank, lines, times, choice.nanos(), goal, exact));
        } else {
            long span = Math.max(cause.trial.span(), pass - cause.firstEffect + choice.nanos());
            sink.accept(
                    new Trial(group, rank + (span > window ? 1 : 0), lines, cause.trial.times(), span, goal, exact));
        }
    }

    private static List<Line> plus(List<Line> lines, Line last) {
        return Stream.concat(lines.stream(), Stream.of(last)).toList();
    }

    /**
     * Lets an earlier leader or owner return. If a machine regularly passes a step that only one other machine had passed, it has taken over that
     * machine's role. The trial removes the holder of the role, then its successor, and brings the first back while the successor is still away.
     */
    private void addHandover(Stage stage, StepVisits successor) {
        FaultSpace space = stage.space();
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
        String site = first.step().name(first.peer(), true).toString();
        int rank = handovers++;
        for (Choice outage : StepFaults.outagesOf(first.machine(), space, nanos)) {
            if (outage.fault() instanceof Fault.Pause || outage.fault() instanceof Fault.Partition) {
                Line line = new Line(0, outage.kind(), new Fault.AtSite(first.machine(), site, 1, outage.fault()));
                Group group = new Group(stage, 0, "handover by " + outage.label(), Step.NO_PEER, true, true);
                List<Line> lines = List.of(line, line.shiftedBy(nanos / 2));
                sink.accept(new Trial(group, rank + outage.rank(), lines, List.of(), nanos + nanos / 2, null, null));
            }
        }
    }
}
