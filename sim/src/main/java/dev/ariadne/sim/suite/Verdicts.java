package dev.ariadne.sim.suite;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.suite.summary.Outcome;
import dev.ariadne.sim.suite.summary.PlainRun;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Turns the evidence of an {@link Examination} into verdicts. Only a test that has passed on a machine or on a plain JVM can be green. The type and
 * the message of a test's exception never decide a verdict.
 */
final class Verdicts {
    private static final String SAME_ORDER = "It also fails in this order on a plain JVM.";

    private final Examination examination;
    private final SuiteSettings settings;
    private final Map<String, Verdict> verdicts = new HashMap<>();

    /** The tests on which the simulation has no verdict, with the reasons. */
    private final Map<String, String> undecided = new HashMap<>();

    private final Set<SelectedTest> polluters = new HashSet<>();
    private final RedVerdicts red;

    private Verdicts(Examination examination) {
        this.examination = examination;
        settings = examination.settings;
        red = new RedVerdicts(settings);
    }

    /** Returns the verdicts by the tests' IDs. This performs further runs, on machines and on plain JVMs. */
    static Map<String, Verdict> of(Examination examination) {
        Verdicts all = new Verdicts(examination);
        examination.settings.progress.setPhase("explaining the failures");
        examination.all().forEach(all::judgeSimulation);

        all.consultPlainJvm();
        return all.verdicts;
    }

    private void judgeSimulation(Evidence evidence) {
        String id = evidence.test.id();
        Attempt failed = evidence.failed;
        if (failed != null && evidence.passed != null) {
            explain(evidence, failed);
        } else if (evidence.obstacle != null) {
            undecided.put(id, evidence.obstacle.obstacle());
        } else if (failed != null) {
            String ofAllSeeds = failed.doesNotEnd() ? "It does not end on any seed: " : "It fails on every seed: ";
            undecided.put(
                    id,
                    (settings.repeatsFailures() ? ofAllSeeds : "It fails on a machine: ") + failed.headline() + ".");
        } else {
            verdicts.put(
                    id, Verdict.ofPassed(Objects.requireNonNull(evidence.passed).execution()));
        }
    }

    private void explain(Evidence evidence, Attempt failed) {
        SelectedTest test = evidence.test;
        FailureAnalysis analysis = new FailureAnalysis(evidence, settings, polluters);
        if (!evidence.failedFirst && settings.accepted.accepts(test.key(), Outcome.SEED)) {
            verdicts.put(test.id(), analysis.withoutExperiments());
            return;
        }
        FailureAnalysis.Result result = analysis.run().orElse(null);
        if (result == null) {
            undecided.put(
                    test.id(),
                    "Its result on a machine does not repeat, and seed " + failed.seed() + " failed: "
                            + failed.headline() + ".");
            return;
        }
        Verdict verdict =
                result.verdict().withOtherCauses(OtherCauses.of(evidence, result.verdict(), settings, polluters));
        // The run of all tests on a plain JVM has this order too.
        if (!result.order().isEmpty() && !settings.checksOnPlainJvm && !evidence.usesDocker) {
            PlainJvm.Result plain = PlainJvm.run(
                            result.order(), any -> settings.hang, any -> settings.deadline.hasPassed(), settings)
                    .get(test.id());
            verdict = plain != null && plain.isRed() ? verdict.confirmed(SAME_ORDER) : verdict;
        }
        verdicts.put(test.id(), verdict);
    }

    private static PlainJvm.Result resultOf(Map<String, PlainJvm.Result> results, SelectedTest test) {
        return Objects.requireNonNull(results.get(test.id()));
    }

    /** A condition or an assumption can hold on the real computer but not on a machine, so a plain JVM must skip the same tests. */
    private void compareSkips(SelectedTest test, PlainJvm.Result plain) {
        Verdict simulated = Objects.requireNonNull(verdicts.get(test.id()));
        if (!plain.isGreen() || plain.execution().skipCount() < skips(simulated)) {
            undecided.put(
                    test.id(),
                    "It is skipped on a machine"
                            + (simulated.reason().isEmpty()
                                    ? ", at least in part."
                                    : ": " + Attempt.oneLine(simulated.reason())));
            verdicts.remove(test.id());
        }
    }

    private static long skips(@Nullable Verdict verdict) {
        return verdict == null || verdict.failure() != null || verdict.execution() == null
                ? 0
                : verdict.execution().skipCount();
    }

    /** Runs the tests on a plain JVM, which decides the undecided tests, and can fail any other test. */
    private void consultPlainJvm() {
        List<SelectedTest> tests = examination.ofBuild.tests;
        Set<SelectedTest> skipped = tests.stream()
                .filter(test -> skips(verdicts.get(test.id())) > 0 && !test.isAlwaysDisabled())
                .collect(Collectors.toSet());
        PlainSelection selection = new PlainSelection(
                examination,
                tests.stream().filter(test -> undecided.containsKey(test.id())).collect(Collectors.toSet()),
                skipped);
        Map<String, PlainJvm.Result> results = selection.run();
        settings.progress.setPhase("explaining the failures");
        skipped.stream()
                .filter(test -> results.containsKey(test.id()))
                .forEach(test -> compareSkips(test, resultOf(results, test)));
        List<SelectedTest> doubtful = tests.stream()
                .filter(test -> settings.repeatsFailures())
                .filter(test -> examination.of(test).hasOnlyFailed() && examination.of(test).isConcurrent)
                .filter(test -> results.containsKey(test.id())
                        && resultOf(results, test).isGreen())
                .toList();
        examination.lookForPassingSeeds(doubtful);
        for (SelectedTest test : doubtful) {
            undecided.remove(test.id());
            judgeSimulation(examination.of(test));
        }
        for (SelectedTest test : tests) {
            PlainJvm.Result plain = results.get(test.id());
            PlainRun run = selection.of(test, plain);
            verdicts.put(test.id(), combined(examination.of(test), plain).with(run));
        }
    }

    /** @param plain null if the test has not run on a plain JVM */
    private Verdict combined(Evidence evidence, PlainJvm.@Nullable Result plain) {
        SelectedTest test = evidence.test;
        String why = undecided.get(test.id());
        if (why != null) {
            return plain == null ? ofDockerTest(evidence, why) : ofPlainJvm(evidence, why, plain);
        }
        Verdict simulated = Objects.requireNonNull(verdicts.get(test.id()));
        if (plain == null || plain.isGreen() || plain.isBlocked() || simulated.outcome() == Outcome.FAILED) {
            return simulated;
        } else if (simulated.failure() == null) {
            return ofPlainJvm(evidence, "It passes on a machine.", plain);
        } else if (plain.ending() == PlainJvm.Ending.NOT_RUN) {
            return simulated;
        } else if (simulated.outcome() == Outcome.ORDER && evidence.failedFirst) {
            return simulated.confirmed(SAME_ORDER);
        }
        // A flaky test keeps the heading that explains it, unless that would make the build green.
        boolean isAccepted = settings.accepts || settings.accepted.accepts(test.key(), simulated.outcome());
        return isAccepted
                ? simulated.confirmed("It has also failed on a plain JVM, so it cannot be accepted.")
                : simulated;
    }

    /** A test with containers never runs on a plain JVM, where it would look for Docker. */
    private Verdict ofDockerTest(Evidence evidence, String why) {
        return red.withoutVerdict(evidence, why + " It uses containers, so it does not run on a plain JVM.");
    }

    private Verdict ofPlainJvm(Evidence evidence, String why, PlainJvm.Result plain) {
        boolean failsOnMachines = evidence.hasOnlyFailed() && evidence.obstacle == null;
        Execution execution = plain.execution();
        String log = " See " + plain.log() + ".";
        if (plain.isRed()) {
            String how = plain.ending() == PlainJvm.Ending.EXITED
                    ? " A plain JVM exits during the test." + log
                    : failsOnMachines ? " It also fails on a plain JVM." : " It fails on a plain JVM.";
            return red.failed(evidence, why + how, execution.failure == null ? null : execution);
        } else if (plain.isGreen()) {
            return ofGreenPlainJvm(evidence, why, execution);
        } else if (!execution.blocked.isEmpty()) {
            return red.withoutVerdict(
                    evidence,
                    why + " On a plain JVM, it tries to use "
                            + String.join(" and ", Iterables.limit(Lists.reverse(execution.blocked), 3))
                            + ", which Ariadne blocks.");
        } else if (plain.ending() == PlainJvm.Ending.TIMED_OUT) {
            String reason = why + " On a plain JVM, it is still running after " + settings.hang.toSeconds() + " s; "
                    + SimOption.HANG_SECONDS + " raises that limit.";
            boolean isTooSlowForBoth = evidence.failed != null && evidence.failed.type() == FailureType.HANG;
            return (failsOnMachines && !isTooSlowForBoth) || evidence.hasOnlyPassed()
                    ? red.failed(evidence, reason, null)
                    : red.withoutVerdict(evidence, reason);
        }
        return red.withoutVerdict(evidence, why + " A plain JVM did not execute it." + log);
    }

    private Verdict ofGreenPlainJvm(Evidence evidence, String why, Execution plain) {
        Attempt failed = evidence.failed;
        if (failed != null && evidence.hasOnlyFailed() && evidence.obstacle == null) {
            // The plain JVM has the conditions of the build, and not those of the options.
            Optional<Verdict> ofConditions = new FailureAnalysis(evidence, settings, polluters)
                    .ofConditions(failed.setup(), settings.conditionsOfBuild);
            if (ofConditions.isPresent()) {
                return ofConditions.get();
            }
        }
        if (plain.skipReason != null) {
            return Verdict.ofPassed(plain);
        }
        String details =
                failed == null ? "" : " (" + failed.message() + ") Replay: " + red.replayOf(failed, failed.setup());
        return new Verdict(Outcome.NOT_SIMULATED, false, why + details, plain, null);
    }
}
