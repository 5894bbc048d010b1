package dev.ariadne.sim.suite;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.ariadne.sim.batch.FailureReport;
import dev.ariadne.sim.batch.SimFailure;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.harness.FairClock;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.story.Abbreviation;
import dev.ariadne.sim.summary.Outcome;
import java.time.Duration;
import java.util.ArrayList;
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
    /** The time for making the replays of all permanent failures smaller. A broken product can fail hundreds of tests. */
    private static final Duration ISOLATION_TIME = Duration.ofSeconds(60);

    private final Examination examination;
    private final SuiteSettings settings;
    private final Map<String, Verdict> verdicts = new HashMap<>();

    /** The tests on which the simulation has no verdict, with the reasons. */
    private final Map<String, String> undecided = new HashMap<>();

    private final Set<ExistingTest> polluters = new HashSet<>();
    private Duration isolating = Duration.ZERO;

    private Verdicts(Examination examination) {
        this.examination = examination;
        settings = examination.settings;
    }

    /** Returns the verdicts by the tests' IDs. This performs further runs, on machines and on plain JVMs. */
    static Map<String, Verdict> of(Examination examination) {
        Verdicts all = new Verdicts(examination);
        examination.settings.progress.setPhase("explaining the failures");
        examination.all().forEach(all::judgeSimulation);
        all.checkSkippedTests();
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
            undecided.put(
                    id,
                    (failed.doesNotEnd() ? "It does not end on any seed: " : "It fails on every seed: ")
                            + failed.headline() + ".");
        } else {
            verdicts.put(
                    id, Verdict.ofPassed(Objects.requireNonNull(evidence.passed).execution()));
        }
    }

    private void explain(Evidence evidence, Attempt failed) {
        ExistingTest test = evidence.test;
        FailureAnalysis analysis = new FailureAnalysis(evidence, settings, polluters);
        if (!evidence.failedFirst && settings.accepted.accepts(test.key(), Outcome.SEED)) {
            verdicts.put(test.id(), analysis.withoutExperiments());
            return;
        }
        FailureAnalysis.Finding finding = analysis.run().orElse(null);
        if (finding == null) {
            undecided.put(
                    test.id(),
                    "Seed " + failed.seed() + " failed, but its repetition passed: " + failed.headline() + ".");
            return;
        }
        Verdict verdict = finding.verdict();
        if (!finding.order().isEmpty()
                && !evidence.usesDocker
                && resultOf(PlainJvm.run(finding.order(), settings), test).isRed()) {
            // The ordinary build is red too, so a team cannot accept this test as flaky.
            verdict = new Verdict(
                    Outcome.FAILED,
                    true,
                    verdict.reason() + " It also fails in this order on a plain JVM.",
                    verdict.execution(),
                    verdict.failure());
        }
        verdicts.put(test.id(), verdict);
    }

    private static PlainJvm.Result resultOf(Map<String, PlainJvm.Result> results, ExistingTest test) {
        return Objects.requireNonNull(results.get(test.id()));
    }

    /** A condition or an assumption can hold on the real computer but not on a machine, so a plain JVM must skip the same tests. */
    private void checkSkippedTests() {
        List<ExistingTest> skipped = examination.ofBuild.tests.stream()
                .filter(test -> skips(verdicts.get(test.id())) > 0 && !test.isAlwaysDisabled())
                .toList();
        Map<String, PlainJvm.Result> results = PlainJvm.run(
                skipped.stream()
                        .filter(test -> !examination.of(test).usesDocker)
                        .toList(),
                settings);
        for (ExistingTest test : skipped) {
            PlainJvm.Result plain = results.get(test.id());
            Verdict simulated = Objects.requireNonNull(verdicts.get(test.id()));
            if (plain != null && (!plain.isGreen() || plain.execution().skipCount() < skips(simulated))) {
                undecided.put(
                        test.id(),
                        "It is skipped on a machine"
                                + (simulated.reason().isEmpty()
                                        ? ", at least in part."
                                        : ": " + Attempt.oneLine(simulated.reason())));
                verdicts.remove(test.id());
            }
        }
    }

    private static long skips(@Nullable Verdict verdict) {
        return verdict == null || verdict.failure() != null || verdict.execution() == null
                ? 0
                : verdict.execution().skipCount();
    }

    /** Runs the classes of the undecided tests on a plain JVM. A machine does not enforce the boundaries of modules, so all their tests run too. */
    private void consultPlainJvm() {
        List<ExistingTest> tests = examination.ofBuild.tests;
        Set<String> groups = tests.stream()
                .filter(test -> undecided.containsKey(test.id())
                        || test.type().getModule().isNamed())
                .filter(test -> !examination.of(test).usesDocker)
                .map(ExistingTest::group)
                .collect(Collectors.toSet());
        Map<String, PlainJvm.Result> results = PlainJvm.run(
                tests.stream()
                        .filter(test -> groups.contains(test.group()) || (settings.hasOrder && !groups.isEmpty()))
                        .toList(),
                settings);
        settings.progress.setPhase("explaining the failures");
        List<ExistingTest> doubtful = tests.stream()
                .filter(test -> examination.of(test).hasOnlyFailed() && examination.of(test).isConcurrent)
                .filter(test -> results.containsKey(test.id())
                        && resultOf(results, test).isGreen())
                .toList();
        examination.lookForPassingSeeds(doubtful);
        for (ExistingTest test : doubtful) {
            undecided.remove(test.id());
            judgeSimulation(examination.of(test));
        }
        for (ExistingTest test : tests) {
            PlainJvm.Result plain = results.get(test.id());
            String why = undecided.get(test.id());
            if (why != null) {
                verdicts.put(
                        test.id(),
                        plain == null
                                ? ofDockerTest(examination.of(test), why)
                                : ofPlainJvm(examination.of(test), why, plain));
            } else if (plain != null
                    && plain.isRed()
                    && Objects.requireNonNull(verdicts.get(test.id())).failure() == null) {
                verdicts.put(test.id(), ofPlainJvm(examination.of(test), "It passes on a machine.", plain));
            }
        }
    }

    /** A test with containers never runs on a plain JVM, where it would look for Docker. */
    private Verdict ofDockerTest(Evidence evidence, String why) {
        return withoutVerdict(evidence, why + " It uses containers, so it does not run on a plain JVM.");
    }

    private Verdict ofPlainJvm(Evidence evidence, String why, PlainJvm.Result plain) {
        boolean failsOnMachines = evidence.hasOnlyFailed() && evidence.obstacle == null;
        Execution execution = plain.execution();
        String log = " See " + plain.log() + ".";
        if (plain.isRed()) {
            String how = plain.ending() == PlainJvm.Ending.EXITED
                    ? " A plain JVM exits during the test." + log
                    : failsOnMachines ? " It also fails on a plain JVM." : " It fails on a plain JVM.";
            return failed(evidence, why + how, execution.failure == null ? null : execution);
        } else if (plain.isGreen()) {
            Attempt failed = evidence.failed;
            // The plain JVM has the conditions of the build, and not those of the options.
            Optional<Verdict> ofConditions = failed == null || !failsOnMachines
                    ? Optional.empty()
                    : new FailureAnalysis(evidence, settings, polluters)
                            .ofConditions(failed.setup(), settings.conditionsOfBuild);
            return ofConditions.orElseGet(() -> execution.skipReason != null
                    ? Verdict.ofPassed(execution)
                    : new Verdict(
                            Outcome.NOT_SIMULATED,
                            false,
                            why
                                    + (failed == null
                                            ? ""
                                            : " (" + failed.message() + ") Replay: "
                                                    + replayOf(failed, failed.setup())),
                            execution,
                            null));
        } else if (!execution.blocked.isEmpty()) {
            return withoutVerdict(
                    evidence,
                    why + " On a plain JVM, it tries to use "
                            + String.join(" and ", Iterables.limit(Lists.reverse(execution.blocked), 3))
                            + ", which Ariadne blocks.");
        } else if (plain.ending() == PlainJvm.Ending.TIMED_OUT) {
            String reason = why + " On a plain JVM, it is still running after " + settings.hang.toSeconds() + " s; "
                    + SimOption.HANG_SECONDS + " raises that limit.";
            boolean isTooSlowForBoth = evidence.failed != null && evidence.failed.type() == FailureType.HANG;
            return failsOnMachines && !isTooSlowForBoth
                    ? failed(evidence, reason, null)
                    : withoutVerdict(evidence, reason);
        }
        return withoutVerdict(evidence, why + " A plain JVM did not execute it." + log);
    }

    private String replayOf(Attempt attempt, Setup setup) {
        return new SimulatedTests(setup, attempt.test(), settings).command(SimOption.SEED, attempt.seed());
    }

    private Verdict withoutVerdict(Evidence evidence, String reason) {
        Attempt failed = evidence.failed;
        String replay = failed == null ? "" : replayOf(failed, isolate(failed).setup());
        String advice = "Fix the test, or accept it with " + SimOption.ACCEPT + ".";
        Throwable where = failed == null ? null : failed.cause().where();
        SimFailure report = report(
                "No verdict. " + reason + " " + advice,
                failed == null ? "" : failed.cause().violation().detail(),
                replay,
                where);
        return new Verdict(
                Outcome.NO_VERDICT,
                false,
                reason,
                null,
                new Verdict.Failure(report, failed == null ? "" : failed.message(), replay, null));
    }

    /** @param plain the failed execution on a plain JVM, or null */
    private Verdict failed(Evidence evidence, String why, @Nullable Execution plain) {
        Attempt failed = evidence.obstacle == null && evidence.hasOnlyFailed() ? evidence.failed : null;
        String reason = why;
        String replay = "";
        if (failed != null) {
            Isolated isolated = isolate(failed);
            reason = isolated.cause() + reason;
            replay = replayOf(failed, isolated.setup());
        }
        Throwable where =
                plain != null ? plain.failure : failed != null ? failed.cause().where() : null;
        String message = plain != null
                ? String.valueOf(where)
                : failed != null ? failed.cause().violation().detail() : "";
        Execution execution = plain != null ? plain : failed != null ? failed.execution() : null;
        return new Verdict(
                Outcome.FAILED,
                failed != null,
                reason,
                execution,
                new Verdict.Failure(report(reason, message, replay, where), Attempt.oneLine(message), replay, null));
    }

    /** @param cause a sentence that names the earlier test or the condition that the failure needs, followed by a space; or an empty string */
    private record Isolated(Setup setup, String cause) {}

    /** Finds a smaller run in which a test that has only failed also fails, while there is time. */
    private Isolated isolate(Attempt failed) {
        Isolated whole = new Isolated(failed.setup(), "");
        if (isolating.compareTo(ISOLATION_TIME) >= 0 || failed.type() == FailureType.HANG) {
            return whole;
        }
        FairClock clock = new FairClock();
        try {
            Trials trials = new Trials(failed, settings);
            Setup alone = failed.setup().with(List.of(failed.test()));
            Attempt attempt = failed.setup().tests.size() == 1 ? failed : trials.once(alone);
            if (attempt != null && attempt.failsLike(failed)) {
                Conditions needed = failed.doesNotEnd() || failed.usesDocker()
                        ? null
                        : trials.neededConditions(alone, Conditions.STANDARD);
                return new Isolated(
                        alone, needed == null ? "" : FailureAnalysis.describe(needed, Conditions.STANDARD) + " ");
            }
            Setup order = trials.shrink(failed.setup(), trials::fails);
            boolean passesAlone = attempt != null && attempt.failure() == null;
            return new Isolated(
                    order, passesAlone ? FailureAnalysis.describePollution(order, failed.test()) + " " : "");
        } finally {
            isolating = isolating.plusNanos(clock.update());
        }
    }

    private static SimFailure report(String reason, String message, String replay, @Nullable Throwable where) {
        List<String> lines = new ArrayList<>(List.of(reason));
        if (!message.isEmpty()) {
            Abbreviation.of(message).forEach(line -> lines.add("  " + line));
        }
        if (!replay.isEmpty()) {
            lines.addAll(List.of("", FailureReport.field("Replay", replay)));
        }
        return new SimFailure(lines, where);
    }
}
