package dev.ariadne.sim.suite.verdict;

import com.google.common.collect.Streams;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.diagnosis.Diagnoser;
import dev.ariadne.sim.engine.diagnosis.KeptPlans;
import dev.ariadne.sim.engine.report.Diagnosis;
import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.report.TracedRun;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.search.FailureRate;
import dev.ariadne.sim.engine.settings.Intensity;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.suite.run.Attempt;
import dev.ariadne.sim.suite.run.Conditions;
import dev.ariadne.sim.suite.run.Evidence;
import dev.ariadne.sim.suite.run.Progress;
import dev.ariadne.sim.suite.run.Setup;
import dev.ariadne.sim.suite.run.SimulatedTests;
import dev.ariadne.sim.suite.run.SuiteSettings;
import dev.ariadne.sim.suite.run.TestFailure;
import dev.ariadne.sim.suite.summary.FindingKind;
import dev.ariadne.sim.suite.summary.SuiteFinding.Reproduction;
import dev.ariadne.sim.text.Quantities;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out by experiment why a test that has passed on a machine has also failed: because of the seed, the conditions or the earlier tests. */
final class FailureAnalysis {
    private static final int NAMED_MAX = 3;
    private static final int SEEDS_FOR_RARE_RACE = 200;

    /**
     * @param failure null if the failure is not a finding in this mode
     * @param order the tests with which the failure occurs on every seed in the order of the build, or an empty list. A plain JVM can confirm such a
     *     failure.
     */
    record Result(@Nullable TestFailure failure, List<SelectedTest> order) {}

    private final Evidence evidence;
    private final Attempt first;
    private final SelectedTest test;
    private final SuiteSettings settings;
    private final FailureExperiments reruns;

    /** The tests that have polluted other tests so far. One polluter often has many victims. */
    private final Set<SelectedTest> polluters;

    FailureAnalysis(Evidence evidence, SuiteSettings settings, Set<SelectedTest> polluters) {
        this.polluters = polluters;
        this.evidence = evidence;
        this.settings = settings;
        first = withUsualConditions(Objects.requireNonNull(evidence.failed), settings);
        test = evidence.test;
        reruns = new FailureExperiments(first, settings);
    }

    /** Returns the same failure with the conditions of the settings, if the variation in which it occurred does not matter. */
    static Attempt withUsualConditions(Attempt failed, SuiteSettings settings) {
        if (failed.setup().conditions.equals(settings.conditions) || failed.doesNotEnd()) {
            return failed;
        }
        Attempt usual =
                new FailureExperiments(failed, settings).once(failed.setup().with(settings.conditions));
        return usual != null && usual.failsLike(failed) ? usual : failed;
    }

    /** Returns nothing if the results do not repeat. */
    Optional<Result> run() {
        if (first.doesNotEnd()) { // each failing experiment would take until a limit is reached
            Setup alone = first.setup().with(List.of(test));
            boolean isolates =
                    first.type() == FailureType.BUDGET && first.setup().tests.size() > 1 && reruns.fails(alone);
            return Optional.of(new Result(withoutExperiments(isolates ? alone : first.setup()), List.of()));
        }
        FailureExperiments.Sample alone = null;
        for (Setup context : contexts()) {
            FailureExperiments.Sample sample = sample(context);
            alone = alone == null ? sample : alone;
            if (sample.dependsOnSeed() && needsChangeOfDate(context)) {
                String cause = "The test fails " + context.conditions.describeAgainst(settings.conditions)
                        + ", so that the date or the hour changes between two of its readings of the clock.";
                return Optional.of(new Result(diagnosed(FindingKind.CONDITIONS, context, cause), List.of()));
            } else if (sample.dependsOnSeed()) {
                return ofSeed(isolated(sample));
            } else if (sample.alwaysFails()) {
                Optional<TestFailure> ofConditions = ofConditions(context, settings.conditions);
                if (ofConditions.isPresent()) {
                    return ofConditions.map(failure -> new Result(failure, List.of()));
                } else if (!alone.alwaysFails()) {
                    return Optional.of(ofPollution(context));
                }
            }
        }
        return alone != null && alone.alwaysFails() ? ofMissingSetUp(alone.setup) : Optional.empty();
    }

    /** Returns the test alone, after known polluters, with its class, and with all tests of the failing run. */
    private List<Setup> contexts() {
        List<SelectedTest> all = first.setup().tests;
        List<SelectedTest> ofClass =
                all.stream().filter(other -> other.group().equals(test.group())).toList();
        Stream<List<SelectedTest>> pairs = all.subList(0, all.indexOf(test)).stream()
                .filter(polluters::contains)
                .limit(NAMED_MAX)
                .map(polluter -> List.of(polluter, test));
        return Streams.concat(Stream.of(List.of(test)), pairs, Stream.of(ofClass, all))
                .distinct()
                .map(tests -> tests.size() == all.size()
                        ? first.setup()
                        : first.setup().with(tests))
                .toList();
    }

    /** The times of a test's steps differ slightly between seeds, so only some seeds may read the clock on both sides of midnight. */
    private boolean needsChangeOfDate(Setup setup) {
        Instant date = setup.conditions.date();
        return date != null
                && !date.equals(settings.conditions.date())
                && reruns.fails(setup)
                && Stream.of(-1, 1)
                        .allMatch(hours ->
                                reruns.passes(setup.with(setup.conditions.at(date.plus(Duration.ofHours(hours))))));
    }

    /** A race may be rare, so this method tries many more seeds of the test alone. */
    private FailureExperiments.Sample isolated(FailureExperiments.Sample sample) {
        if (sample.setup.tests.size() == 1 || !(evidence.isConcurrent || first.endedRun())) {
            return sample;
        }
        FailureExperiments.Sample alone = reruns.sample(sample.setup.with(List.of(test)), SEEDS_FOR_RARE_RACE);
        return alone.dependsOnSeed() ? alone : sample;
    }

    private FailureExperiments.Sample sample(Setup context) {
        Evidence.Tally tally = evidence.tallyOf(context);
        if (tally.failures == 0 || tally.passingSeed == null) {
            return reruns.sample(context, FailureExperiments.SEEDS);
        }
        FailureExperiments.Sample known = new FailureExperiments.Sample(context);
        known.runs = tally.runs;
        known.failures = tally.failures;
        known.passed = new Attempt(context, tally.passingSeed, first.execution(), null, false, false, List.of());
        known.failed = first;
        return known;
    }

    /** Reports a failure that needs no explanation, or is too slow for one. */
    TestFailure withoutExperiments() {
        return withoutExperiments(first.setup());
    }

    private TestFailure withoutExperiments(Setup setup) {
        String replay = new SimulatedTests(setup, test, settings).replayOf(first.seed());
        SimFailure report = new SimFailure(
                new FailureReport(first.cause()).with("Replay", replay).lines(),
                first.cause().where());
        String advice = first.type() == FailureType.HANG
                ? " If the test only needs more time, raise " + SimOption.HANG_SECONDS + "."
                : "";
        return TestFailure.ofFlakyTest(
                first.doesNotEnd() ? FindingKind.HANG : FindingKind.SEED,
                first.headline() + "." + advice,
                first,
                Reproduction.of(replay),
                report);
    }

    private Optional<Result> ofSeed(FailureExperiments.Sample sample) {
        Attempt failed = Objects.requireNonNull(sample.failed);
        SimulatedTests simulation = new SimulatedTests(sample.setup, test, settings);
        FailureRate rate = new FailureRate(sample.failures, sample.runs);
        Diagnoser diagnoser = new Diagnoser(simulation.runner, settings.options.shrinkBudget(true), settings.options)
                .until(settings.deadline);
        if (failed.execution().isConcurrent && !failed.endedRun()) {
            diagnoser.ofFlakyTest();
        }
        RunResult run = simulation.runner.run(failed.seed(), null);
        if (run.failure() == null) {
            return Optional.empty();
        }
        Progress.print("Ariadne examines a failure of " + test.name() + ": " + run.headline() + ". To replay it now: "
                + simulation.replayOf(failed.seed()));
        Diagnosis diagnosis = diagnoser
                .ofBatch(run)
                .withField("Seeds", sample.failures + " of " + sample.runs + " failed; " + rate.advice());
        diagnosis = new KeptPlans(simulation.runner).addTo(diagnosis, rate.seedsToConfirmFix(), 0);
        SimFailure report = FailureReport.publish(diagnosis, simulation.runner);
        TracedRun shown = diagnosis.shown();
        if ((shown == null ? !settings.deadline.hasPassed() : shown.result().failure() == null)
                || !passesAgain(Objects.requireNonNull(sample.passed))) {
            return Optional.empty();
        }
        boolean isRace =
                shown != null && !Switches.of(diagnosis.failed().plan()).isEmpty();
        long delay = isRace ? NeededDelay.millis(simulation.runner, diagnosis.failed()) : 0;
        Optional<String> race = diagnosis.race().map(Cause::summary);
        String reason = failed.headline();
        FindingKind kind = isRace ? FindingKind.RACE : FindingKind.SEED;
        if (delay > Intensity.USUAL.holdMillis()) {
            kind = FindingKind.DELAY;
            reason = "Fails if delayed by " + delay + " ms: " + reason;
            report = report.withLine(
                    race.isPresent() ? 1 : 0, "The test fails if a thread is delayed by " + delay + " ms.");
        }
        if (race.isPresent()) {
            reason = race.get() + " " + reason + ".";
        } else if (!isRace && !failed.endedRun() && !failed.execution().isConcurrent) {
            String cause = "No other thread runs, so the test depends on random numbers or on identity hash codes.";
            reason = cause + " " + reason + ".";
            report = report.withLine(0, cause);
        } else {
            reason += "."
                    + diagnosis
                            .conclusion()
                            .cause()
                            .map(cause -> " " + cause.summary())
                            .orElse("");
        }
        if (!sample.setup.conditions.equals(settings.conditions)) {
            String cause = "This seed fails only " + sample.setup.conditions.describeAgainst(settings.conditions) + ".";
            reason = cause + " " + reason;
            report = report.withLine(0, cause);
        }
        return Optional.of(new Result(failure(kind, reason, failed, simulation, diagnosis, report), List.of()));
    }

    /**
     * Returns whether a run that has passed passes again. A result can depend on the state of the JVM instead of the seed, as the depth of the stack
     * depends on the JIT compiler. Such a result says nothing about the test.
     */
    private boolean passesAgain(Attempt passed) {
        return new FailureExperiments(passed, settings).passes(passed.setup());
    }

    /** Reports the failure if the test passes with the reference conditions. */
    Optional<TestFailure> ofConditions(Setup failing, Conditions reference) {
        return Optional.ofNullable(reruns.neededConditions(failing, reference))
                .map(needed -> diagnosed(FindingKind.CONDITIONS, failing.with(needed), describe(needed, reference)));
    }

    static String describe(Conditions needed, Conditions reference) {
        return "The test fails " + needed.describeAgainst(reference) + ", and passes "
                + reference.describeAgainst(needed) + ".";
    }

    private Result ofPollution(Setup failing) {
        Setup order = reruns.shrink(failing, reruns::fails);
        if (order.tests.size() == 2) {
            order.tests.stream().filter(other -> !other.equals(test)).forEach(polluters::add);
        }
        return new Result(
                diagnosed(FindingKind.ORDER, order, describePollution(order, test)),
                evidence.failedFirst ? order.tests : List.of());
    }

    static String describePollution(Setup order, SelectedTest test) {
        return "The test fails after " + others(order, test) + ", and passes alone.";
    }

    /** Explains a test that fails alone on every seed, although it has passed with other tests. */
    private Optional<Result> ofMissingSetUp(Setup alone) {
        Attempt passed = Objects.requireNonNull(evidence.passed);
        FailureExperiments.Sample usual = reruns.sample(passed.setup(), FailureExperiments.SEEDS);
        if (usual.failed != null || evidence.failedFirst) {
            return usual.dependsOnSeed()
                    ? ofSeed(usual)
                    : Optional.of(new Result(withoutExperiments(), List.of()))
                            .filter(any -> reruns.fails(first.setup()) && passesAgain(passed));
        } else if (!settings.isSearch()) {
            return Optional.of(new Result(null, List.of())); // only a search varies the order
        }
        String cause = "The test fails alone, and passes after "
                + others(reruns.shrink(passed.setup(), reruns::passes), test) + ".";
        return Optional.of(new Result(diagnosed(FindingKind.ORDER, alone, cause), List.of()));
    }

    private static String others(Setup order, SelectedTest test) {
        List<String> names = order.tests.stream()
                .filter(other -> !other.equals(test))
                .map(SelectedTest::name)
                .toList();
        return names.size() > NAMED_MAX
                ? Quantities.count(names.size(), "other test") + ", which the replay lists"
                : String.join(" and ", names);
    }

    /** Reports a failure that occurs on every seed, and whose cause is known. */
    private TestFailure diagnosed(FindingKind kind, Setup setup, String cause) {
        SimulatedTests simulation = new SimulatedTests(setup, test, settings);
        RunResult run = simulation.runner.run(first.seed(), null);
        if (run.failure() == null) {
            return withoutExperiments();
        }
        Diagnosis diagnosis = new Diagnoser(simulation.runner, 0, settings.options)
                .until(settings.deadline)
                .ofBatch(run);
        SimFailure report = FailureReport.publish(diagnosis, simulation.runner).withLine(0, cause);
        return failure(kind, cause + " " + first.headline() + ".", first, simulation, diagnosis, report);
    }

    static TestFailure failure(
            FindingKind kind,
            String reason,
            Attempt failed,
            SimulatedTests simulation,
            Diagnosis diagnosis,
            SimFailure report) {
        String replay = Optional.ofNullable(diagnosis.replay())
                .map(ReplayLine::text)
                .orElseGet(() -> simulation.replayOf(failed.seed()));
        String page = diagnosis.shown() == null
                ? ""
                : simulation
                        .runner
                        .folder
                        .folder()
                        .resolve(diagnosis.stem() + ".html")
                        .toString();
        return TestFailure.ofFlakyTest(kind, reason, failed, new Reproduction(replay, "", "", page), report);
    }
}
