package dev.ariadne.sim.suite.verdict;

import com.google.common.base.Strings;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.suite.run.Attempt;
import dev.ariadne.sim.suite.run.Evidence;
import dev.ariadne.sim.suite.run.Examination;
import dev.ariadne.sim.suite.run.SuiteSettings;
import dev.ariadne.sim.suite.run.TestFailure;
import dev.ariadne.sim.suite.run.TestOutcome;
import dev.ariadne.sim.suite.summary.TestResult.Status;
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
 * Turns the evidence of an {@link Examination} into the {@link TestOutcome} of each test. Only a test that has passed on a machine or on a plain JVM can be green. The type and
 * the message of a test's exception never decide a verdict.
 */
public final class Verdicts {
    private final Examination examination;
    private final SuiteSettings settings;

    /** The tests on which the simulation has no verdict, with the reasons. */
    private final Map<String, String> undecided = new HashMap<>();

    private final Set<SelectedTest> polluters = new HashSet<>();
    private final RedVerdicts red;

    public Verdicts(Examination examination) {
        this.examination = examination;
        settings = examination.settings;
        red = new RedVerdicts(settings);
    }

    /** Performs further runs, on machines and on plain JVMs. */
    public void reach() {
        settings.progress.setPhase("explaining the failures");
        examination.all().forEach(this::judgeSimulation);
        consultPlainJvm();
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
            evidence.outcome.end(Objects.requireNonNull(evidence.passed).execution(), Status.SIMULATED);
        }
    }

    /** Reports each finding of a flaky test. The experiments are costly, so only the first finding that the file does not list gets them. */
    private void explain(Evidence evidence, Attempt failed) {
        TestOutcome outcome = evidence.outcome;
        outcome.end(Objects.requireNonNull(evidence.passed).execution(), Status.SIMULATED);
        boolean hasExplained = false;
        for (Map.Entry<FindingId, Attempt> each : evidence.failuresById.entrySet()) {
            FindingId id = each.getKey();
            Evidence own = each.getValue().equals(failed) ? evidence : evidence.on(each.getValue());
            if (outcome.failures.stream()
                    .anyMatch(known -> id.equals(known.finding().id()))) {
                continue;
            }
            // A failure in the order of the build may fail the ordinary build too, and then cannot be accepted.
            boolean isListed = settings.acceptance.isListed(evidence.test.key(), id);
            if (hasExplained || (isListed && !own.failedFirst)) {
                outcome.failures.add(new FailureAnalysis(own, settings, polluters)
                        .withoutExperiments()
                        .withId(id));
            } else {
                hasExplained = explainByExperiments(own, id, outcome) && !isListed;
            }
            if (each.getValue().equals(failed) && !outcome.failures.isEmpty()) {
                OtherCauses.of(evidence, outcome.failures.get(0), settings, polluters)
                        .forEach(outcome::addCause);
            }
        }
        if (!outcome.failures.isEmpty()) {
            outcome.status = Status.SIMULATED;
            Optional.ofNullable(undecided.remove(evidence.test.id())).ifPresent(outcome.notChecked::add);
        }
    }

    /** Returns whether the failure is a finding. */
    private boolean explainByExperiments(Evidence evidence, FindingId id, TestOutcome outcome) {
        SelectedTest test = evidence.test;
        FailureAnalysis.Result result =
                new FailureAnalysis(evidence, settings, polluters).run().orElse(null);
        if (result == null) {
            Attempt failed = Objects.requireNonNull(evidence.failed);
            undecided.put(
                    test.id(),
                    "Its result on a machine does not repeat, and seed " + failed.seed() + " failed: "
                            + failed.headline() + ".");
            return false;
        } else if (result.failure() == null) {
            return false;
        }
        outcome.failures.add(result.failure().withId(id));
        // The run of all tests on a plain JVM has this order too.
        if (!result.order().isEmpty() && !settings.checksOnPlainJvm && !evidence.usesDocker) {
            PlainJvm.Result plain = PlainJvm.run(
                            result.order(), any -> settings.hang, any -> settings.deadline.hasPassed(), settings)
                    .get(test.id());
            if (plain != null && plain.isRed()) {
                outcome.confirm("It also fails in this order on a plain JVM.");
            }
        }
        return true;
    }

    private static PlainJvm.Result resultOf(Map<String, PlainJvm.Result> results, SelectedTest test) {
        return Objects.requireNonNull(results.get(test.id()));
    }

    /** A condition or an assumption can hold on the real computer but not on a machine, so a plain JVM must skip the same tests. */
    private void compareSkips(SelectedTest test, PlainJvm.Result plain) {
        if (!plain.isGreen() || plain.execution().skipCount() < skipsOf(test)) {
            String reason = Objects.requireNonNull(examination.of(test).outcome.execution).skipReason;
            undecided.put(
                    test.id(),
                    "It is skipped on a machine"
                            + (Strings.isNullOrEmpty(reason) ? ", at least in part." : ": " + Attempt.oneLine(reason)));
        }
    }

    private long skipsOf(SelectedTest test) {
        TestOutcome outcome = examination.of(test).outcome;
        return undecided.containsKey(test.id()) || !outcome.failures.isEmpty() || outcome.execution == null
                ? 0
                : outcome.execution.skipCount();
    }

    /** Runs the tests on a plain JVM, which decides the undecided tests, and can fail any other test. */
    private void consultPlainJvm() {
        List<SelectedTest> tests = examination.ofBuild.tests;
        Set<SelectedTest> skipped = tests.stream()
                .filter(test -> skipsOf(test) > 0 && !test.isAlwaysDisabled())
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
            if (run != PlainRun.DONE) {
                examination.of(test).outcome.notChecked.add(run.gap);
            }
            combine(examination.of(test), plain);
        }
    }

    /** @param plain null if the test has not run on a plain JVM */
    private void combine(Evidence evidence, PlainJvm.@Nullable Result plain) {
        TestOutcome outcome = evidence.outcome;
        String why = undecided.get(evidence.test.id());
        if (why != null) {
            outcome.execution = null;
            if (plain == null) { // on a plain JVM, the test would look for Docker
                red.withoutVerdict(evidence, why + " It uses containers, so it does not run on a plain JVM.");
            } else {
                decideByPlainJvm(evidence, why, plain);
            }
        } else if (plain != null && !plain.isGreen() && !plain.isBlocked()) {
            if (outcome.failures.isEmpty()) {
                outcome.execution = null;
                decideByPlainJvm(evidence, "It passes on a machine.", plain);
            } else if (plain.ending() != PlainJvm.Ending.NOT_RUN) {
                outcome.confirm("It has also failed on a plain JVM, so it cannot be accepted.");
            }
        }
    }

    private void decideByPlainJvm(Evidence evidence, String why, PlainJvm.Result plain) {
        boolean failsOnMachines = evidence.hasOnlyFailed() && evidence.obstacle == null;
        Execution execution = plain.execution();
        String log = " See " + plain.log() + ".";
        if (plain.isRed()) {
            String how = plain.ending() == PlainJvm.Ending.EXITED
                    ? " A plain JVM exits during the test." + log
                    : failsOnMachines ? " It also fails on a plain JVM." : " It fails on a plain JVM.";
            red.failed(evidence, why + how, execution.failure == null ? null : execution);
        } else if (plain.isGreen()) {
            passOnPlainJvm(evidence, why, execution);
        } else if (!execution.blocked.isEmpty()) {
            red.withoutVerdict(
                    evidence,
                    why + " On a plain JVM, it tries to use "
                            + String.join(" and ", Iterables.limit(Lists.reverse(execution.blocked), 3))
                            + ", which Ariadne blocks.");
        } else if (plain.ending() == PlainJvm.Ending.TIMED_OUT) {
            String reason = why + " On a plain JVM, it is still running after " + settings.hang.toSeconds() + " s; "
                    + SimOption.HANG_SECONDS + " raises that limit.";
            boolean isTooSlowForBoth = evidence.failed != null && evidence.failed.type() == FailureType.HANG;
            if ((failsOnMachines && !isTooSlowForBoth) || evidence.hasOnlyPassed()) {
                red.failed(evidence, reason, null);
            } else {
                red.withoutVerdict(evidence, reason);
            }
        } else {
            red.withoutVerdict(evidence, why + " A plain JVM did not execute it." + log);
        }
    }

    private void passOnPlainJvm(Evidence evidence, String why, Execution plain) {
        Attempt failed = evidence.failed;
        if (failed != null && evidence.hasOnlyFailed() && evidence.obstacle == null) {
            // The plain JVM has the conditions of the build, and not those of the options.
            Optional<TestFailure> ofConditions = new FailureAnalysis(evidence, settings, polluters)
                    .ofConditions(failed.setup(), settings.conditionsOfBuild);
            if (ofConditions.isPresent()) {
                evidence.outcome.failures.add(ofConditions.get());
                return;
            }
        }
        evidence.outcome.end(plain, Status.NOT_SIMULATED);
        if (plain.skipReason == null) {
            String details =
                    failed == null ? "" : " (" + failed.message() + ") Replay: " + red.replayOf(failed, failed.setup());
            evidence.outcome.notChecked.add("Passed only on a plain JVM. " + why + details);
        }
    }
}
