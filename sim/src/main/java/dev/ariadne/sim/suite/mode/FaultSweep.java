package dev.ariadne.sim.suite.mode;

import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.search.Sweep;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.suite.advice.Oracles;
import dev.ariadne.sim.suite.advice.Oracles.Alarm;
import dev.ariadne.sim.suite.advice.ProjectCode;
import dev.ariadne.sim.suite.mode.FaultedTest.Result;
import dev.ariadne.sim.suite.run.Attempt;
import dev.ariadne.sim.suite.run.Examination;
import dev.ariadne.sim.suite.run.TestFailure;
import dev.ariadne.sim.suite.summary.FindingKind;
import dev.ariadne.sim.suite.summary.SuiteFinding;
import dev.ariadne.sim.suite.summary.SuiteFinding.Reproduction;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Spends a CPU budget on a {@link Sweep} of each test, and adds the findings to their outcomes. Many tests reach the same lines of the main code, so the tests
 * take turns in several rounds. A small budget then reaches each line before it repeats one.
 */
final class FaultSweep extends BudgetedLoop {
    /** The rounds differ in how often they try a fault at steps that share their calling lines in the main code. */
    private enum Round {
        ONCE_IN_THE_SUITE,
        ONCE_IN_EACH_TEST,
        AT_EACH_STEP
    }

    /** A fault at a step or at calling lines. */
    private record Goal(Object place, String fault) {}

    /** How far the sweep of a test has come. */
    private enum State {
        NOT_REACHED,
        HAS_STEPS,
        NO_STEPS,
        FAILS_ALONE,
        TIMED_OUT
    }

    /** The progress of one test. */
    private static final class Target {
        final SelectedTest test;
        State state = State.NOT_REACHED;

        /** The faults that suit the test's steps, and those that have been given to a sweep. */
        final Set<Goal> known = new HashSet<>();

        final Set<Goal> selected = new HashSet<>();
        final Set<Goal> selectedLines = new HashSet<>();
        /** The number of faults whose runs have ended. Some have no effect, such as the lost response of a message that has none. */
        int completed;

        Target(SelectedTest test) {
            this.test = test;
        }
    }

    private final Set<Goal> selectedLines = new HashSet<>();
    private final Set<String> reportedGroups = new HashSet<>();
    private final List<String> tried = new ArrayList<>();

    FaultSweep(Examination examination) {
        super(examination);
    }

    @Override
    public void collectEvidence() {
        examination.runSeeds();
    }

    @Override
    public Coverage search(List<SelectedTest> passed) {
        examination.all().stream()
                .filter(each -> !each.outcome.failures.isEmpty() && !passed.contains(each.test))
                .forEach(each ->
                        each.outcome.notChecked.add("No fault was injected, because the test fails without one."));
        List<Target> targets = passed.stream()
                .skip(settings.shard.before(passed.size()))
                .limit(settings.shard.share(passed.size()))
                .map(Target::new)
                .toList();
        for (Round round : Round.values()) {
            for (Target target : targets) {
                boolean hasWork = target.state == State.NOT_REACHED || !target.selected.containsAll(target.known);
                if (hasWork && !isSpent()) {
                    sweep(target, round);
                }
            }
        }
        for (Target target : targets) {
            gapOf(target).ifPresent(examination.of(target.test).outcome.notChecked::add);
        }
        return new Coverage(tried, List.of());
    }

    private static Optional<String> gapOf(Target target) {
        return switch (target.state) {
            case NO_STEPS ->
                Optional.of("No fault was injected, because the main code sends no request and accesses no file.");
            case FAILS_ALONE ->
                Optional.of("No fault was injected, because the test fails or times out when it runs alone.");
            case TIMED_OUT ->
                Optional.of("Not all faults were injected, because a run with a fault has exceeded its real time.");
            case NOT_REACHED, HAS_STEPS ->
                Optional.of("Not all faults were injected, because the time ran out. Raise -Dsim.cpu.")
                        .filter(any -> target.state == State.NOT_REACHED || target.completed < target.known.size());
        };
    }

    private void sweep(Target target, Round round) {
        FaultedTest test = new FaultedTest(target.test, examination.ofBuild.with(List.of(target.test)), settings);
        long seed = settings.seeds.get(0);
        Sweep sweep = Sweep.ofSingleFaults(seed, (step, fault) -> selects(target, round, test.code, step, fault));
        RunSpec first = sweep.next(seed).orElseThrow();
        Result calm = test.run(first).orElse(null);
        if (calm == null || calm.failure() != null) {
            target.state = target.known.isEmpty() ? State.FAILS_ALONE : target.state;
            return;
        }
        sweep.ended(first, calm.survey());
        target.state = target.known.isEmpty() ? State.NO_STEPS : State.HAS_STEPS;
        Oracles oracles = new Oracles(test.code, calm.observed());
        while (sweep.hasTrialsLeft() && !isSpent()) {
            RunSpec spec = sweep.next(seed).orElseThrow();
            Result result = test.run(spec).orElse(null);
            if (result == null) {
                target.state = State.TIMED_OUT;
                target.selected.addAll(target.known); // each further run could take the whole time limit again
                return;
            }
            sweep.ended(spec, result.survey());
            target.completed++;
            if (result.observed().hasMetFault()) {
                String fault = nameOf(spec);
                tried.add(fault);
                result.alarms(oracles).forEach(alarm -> add(alarm, target, fault, test, result, oracles));
            }
        }
    }

    private boolean selects(Target target, Round round, ProjectCode code, Step step, String fault) {
        List<StackTraceElement> frames = code.mainFrames(step.lines());
        if (frames.isEmpty()) {
            return false; // the step belongs to the test, or to a thread of a library
        }
        Goal atStep = new Goal(step.id(), fault);
        Goal atLines = new Goal(Step.callingLines(frames), fault);
        target.known.add(atStep);
        boolean isDue = switch (round) {
            case ONCE_IN_THE_SUITE -> selectedLines.add(atLines) && target.selectedLines.add(atLines);
            case ONCE_IN_EACH_TEST -> target.selectedLines.add(atLines);
            case AT_EACH_STEP -> true;
        };
        return isDue && target.selected.add(atStep);
    }

    private static String nameOf(RunSpec spec) {
        String kind = spec.script().lines().get(0).kind();
        return switch (kind) {
            case "READ_FAILURE" -> "failed read";
            case "WRITE_FAILURE" -> "failed write";
            case "SYNC_FAILURE" -> "failed sync";
            default -> kind.replace('-', ' ');
        };
    }

    private void add(Alarm alarm, Target target, String fault, FaultedTest test, Result result, Oracles oracles) {
        if (reportedGroups.contains(alarm.group())) {
            return;
        }
        boolean replays = test.run(RunSpec.replaying(result.run().plan())).stream()
                .flatMap(again -> again.alarms(oracles).stream())
                .anyMatch(again -> again.group().equals(alarm.group()));
        if (replays) {
            List<String> lines =
                    Step.callingLines(test.code.mainFrames(result.observed().faultStack()));
            reportedGroups.add(alarm.group());
            SuiteFinding finding = new SuiteFinding(
                    FindingKind.FAULT,
                    FindingId.of(alarm.group(), ""),
                    target.test.key(),
                    alarm.cause(),
                    List.of(
                            "After a " + fault + " at " + String.join(" < ", lines) + ":",
                            Attempt.oneLine(alarm.message())),
                    "",
                    Reproduction.of(test.replayCommand(result)));
            examination.of(target.test).outcome.failures.add(new TestFailure(finding));
        }
    }

    private boolean isSpent() {
        return isSpent(
                Quantities.count(tried.size(), "fault") + ", " + Quantities.count(reportedGroups.size(), "finding"));
    }
}
