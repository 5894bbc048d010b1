package dev.ariadne.sim.suite;

import dev.ariadne.sim.engine.search.Sweep;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.suite.FaultedTest.Result;
import dev.ariadne.sim.suite.advice.Oracles;
import dev.ariadne.sim.suite.advice.Oracles.Alarm;
import dev.ariadne.sim.suite.advice.ProjectCode;
import dev.ariadne.sim.suite.summary.Advice;
import dev.ariadne.sim.suite.summary.Advice.Finding;
import dev.ariadne.sim.suite.summary.Advice.State;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Spends a CPU budget on a {@link Sweep} of each test, and collects the findings. Many tests reach the same lines of the main code, so the tests
 * take turns in several rounds. A small budget then reaches each line before it repeats one.
 */
final class FaultSweep {
    /** The rounds differ in how often they try a fault at steps that share their calling lines in the main code. */
    private enum Round {
        ONCE_IN_THE_SUITE,
        ONCE_IN_EACH_TEST,
        AT_EACH_STEP
    }

    /** A fault at a step or at calling lines. */
    private record Goal(Object place, String fault) {}

    /** The progress of one test. */
    private static final class Target {
        final SelectedTest test;
        State state = State.NOT_REACHED;

        /** The faults that suit the test's steps, and those that have been given to a sweep. */
        final Set<Goal> known = new HashSet<>();

        final Set<Goal> selected = new HashSet<>();
        final Set<Goal> selectedLines = new HashSet<>();
        final List<String> tried = new ArrayList<>();

        /** The number of faults that turned out not to suit their steps, such as the lost response of a message that has none. */
        int withoutEffect;

        Target(SelectedTest test) {
            this.test = test;
        }
    }

    private final Examination examination;
    private final SuiteSettings settings;
    private final List<Target> targets;
    private final CpuBudget budget;
    private final Set<Goal> selectedLines = new HashSet<>();
    private final Map<String, Finding> findings = new LinkedHashMap<>();

    /** @param tests the tests that pass without faults. Shards divide them. */
    FaultSweep(Examination examination, List<SelectedTest> tests) {
        this.examination = examination;
        settings = examination.settings;
        budget = new CpuBudget(examination);
        targets = tests.stream()
                .skip(settings.shard.before(tests.size()))
                .limit(settings.shard.share(tests.size()))
                .map(Target::new)
                .toList();
    }

    Advice run() {
        for (Round round : Round.values()) {
            for (Target target : targets) {
                boolean hasWork = target.state == State.NOT_REACHED || !target.selected.containsAll(target.known);
                if (hasWork && !isSpent()) {
                    sweep(target, round);
                }
            }
        }
        return new Advice(
                targets.stream()
                        .map(each -> new Advice.Coverage(
                                each.test.key(),
                                each.test.name(),
                                each.state,
                                each.known.size() - each.withoutEffect,
                                List.copyOf(each.tried)))
                        .toList(),
                List.copyOf(findings.values()));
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
                target.selected.addAll(target.known); // each further run could take the whole time limit again
                return;
            }
            sweep.ended(spec, result.survey());
            if (result.observed().hasMetFault()) {
                String fault = nameOf(spec);
                target.tried.add(fault);
                result.alarms(oracles).forEach(alarm -> add(alarm, target, fault, test, result, oracles));
            } else {
                target.withoutEffect++;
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
        if (findings.computeIfPresent(alarm.group(), (group, earlier) -> earlier.plus(1)) != null) {
            return;
        }
        boolean replays = test.run(RunSpec.replaying(result.run().plan())).stream()
                .flatMap(again -> again.alarms(oracles).stream())
                .anyMatch(again -> again.group().equals(alarm.group()));
        if (replays) {
            List<String> lines =
                    Step.callingLines(test.code.mainFrames(result.observed().faultStack()));
            findings.put(
                    alarm.group(),
                    new Finding(
                            alarm.group(),
                            alarm.cause(),
                            target.test.name(),
                            fault + " at " + String.join(" < ", lines),
                            Attempt.oneLine(alarm.message()),
                            test.replayCommand(result),
                            1));
        }
    }

    private boolean isSpent() {
        long tried = targets.stream().mapToLong(each -> each.tried.size()).sum();
        return budget.isSpent(Quantities.count(tried, "fault") + ", " + Quantities.count(findings.size(), "finding"));
    }
}
