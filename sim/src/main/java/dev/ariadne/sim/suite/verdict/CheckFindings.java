package dev.ariadne.sim.suite.verdict;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.ariadne.sim.engine.diagnosis.Diagnoser;
import dev.ariadne.sim.engine.report.Diagnosis;
import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.report.TracedRun;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.SavedPlans;
import dev.ariadne.sim.engine.run.SeedRunner;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.engine.settings.Seeds;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.suite.run.Attempt;
import dev.ariadne.sim.suite.run.Examination;
import dev.ariadne.sim.suite.run.Mode;
import dev.ariadne.sim.suite.run.Setup;
import dev.ariadne.sim.suite.run.Sighting;
import dev.ariadne.sim.suite.run.SimulatedTests;
import dev.ariadne.sim.suite.run.SuiteSettings;
import dev.ariadne.sim.suite.run.TestFailure;
import dev.ariadne.sim.suite.summary.FindingKind;
import dev.ariadne.sim.suite.summary.SuiteFinding.Reproduction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reports the findings of the checks, each for the test that has caused it. A plain JVM cannot see such a finding, so it has no say.
 *
 * <p>A thread can outlive its test, and a shared thread can work for a later test, so neither the time of a finding nor its thread identifies the
 * cause. The <em>witness</em>, during which the finding has occurred, is the cause if it also shows the finding alone. Otherwise the run is repeated
 * with the later tests replaced by a pause. The cause is the earliest test after which the finding still occurs in that pause.
 */
public final class CheckFindings {
    /** Only this many findings are shrunk, because one bug can affect hundreds of tests. */
    private static final int SHRUNK_MAX = 3;

    /** A pause outlasts the time of the finding by this much, because the threads have other turns without the later tests. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    /** A run of a simulation that has failed with the finding. */
    private record Shown(SimulatedTests simulation, RunResult run) {}

    private final Examination examination;
    private final SuiteSettings settings;
    private int explained;

    public CheckFindings(Examination examination) {
        this.examination = examination;
        settings = examination.settings;
    }

    /** Performs further runs. */
    public void report() {
        settings.progress.setPhase("explaining the findings of the checks");
        examination.sightings().forEach(this::report);
    }

    private void report(Sighting seen) {
        SelectedTest witness = seen.witness().test();
        if (isKnown(witness, seen)) {
            addWithoutRuns(witness, seen);
            return;
        }
        Setup alone = seen.witness().setup().with(List.of(witness));
        Optional<Shown> shown = show(seen, witness, alone, FailureExperiments.SEEDS);
        if (shown.isPresent()) {
            add(witness, seen, shown.get());
            return;
        }
        // A periodic task of one test can repeat its finding during all later tests.
        Optional<Attempt> known = seen.earlier().stream()
                .filter(each -> isKnown(each.test(), seen))
                .findFirst();
        Attempt cause = known.orElseGet(() -> causeOf(seen));
        if (known.isPresent()) {
            addWithoutRuns(cause.test(), seen);
        } else if (cause.failure() == null) { // a test that fails may leave its threads in any state
            reportWithOthers(cause.test(), seen);
        }
    }

    private void reportWithOthers(SelectedTest cause, Sighting seen) {
        Optional<Shown> shown = contextsOf(cause, seen)
                .flatMap(setup -> show(seen, cause, setup, 1).stream())
                .findFirst();
        if (shown.isPresent()) {
            add(cause, seen, shown.get());
        } else if (settings.mode != Mode.REQUESTS) { // in that mode, a replayed request has caused the finding
            addWithoutRuns(cause, seen);
        }
    }

    private boolean isKnown(SelectedTest test, Sighting seen) {
        return isReported(test, seen.id()) || settings.acceptance.isListed(test.key(), seen.id());
    }

    private boolean isReported(SelectedTest test, FindingId id) {
        return examination.of(test).outcome.failures.stream()
                .anyMatch(each -> id.equals(each.finding().id()));
    }

    /** Returns the cause with the witness, with their classes, and with all tests of the run. */
    private static Stream<Setup> contextsOf(SelectedTest cause, Sighting seen) {
        Setup whole = seen.witness().setup();
        List<SelectedTest> both = List.of(cause, seen.witness().test());
        List<String> groups = Lists.transform(both, SelectedTest::group);
        return Stream.of(
                        whole.tests.stream().filter(both::contains).toList(),
                        whole.tests.stream()
                                .filter(test -> groups.contains(test.group()))
                                .toList(),
                        whole.tests)
                .distinct()
                .map(whole::with);
    }

    private Optional<Shown> show(Sighting seen, SelectedTest test, Setup setup, int seeds) {
        // In the mode for requests, only these runs show that the test itself has caused the finding.
        if (settings.deadline.hasPassed() && settings.mode != Mode.REQUESTS) {
            return Optional.empty();
        }
        SimulatedTests simulation = new SimulatedTests(setup, test, settings);
        simulation.failAt(seen.id());
        List<Shown> shown = new ArrayList<>();
        List<Long> all = Seeds.range(seen.witness().seed(), seeds);
        // The first seed usually suffices, and a parallel run cannot be cancelled.
        for (List<Long> batch : List.of(all.subList(0, 1), all.subList(1, seeds))) {
            if (shown.isEmpty() && !batch.isEmpty()) {
                simulation.runSeeds(batch, run -> {
                    if (shows(run, seen)) {
                        shown.add(new Shown(simulation, run));
                    }
                    return shown.isEmpty() && run instanceof RunResult.Ended;
                });
            }
        }
        return shown.stream().findFirst();
    }

    private static boolean shows(RunResult run, Sighting seen) {
        SeedFailure failure = run.failure();
        return failure != null && FindingId.of(failure).equals(seen.id());
    }

    /** Searches backwards with growing strides, because the cause is usually close to the witness. */
    private Attempt causeOf(Sighting seen) {
        List<Attempt> earlier = seen.earlier().stream()
                .filter(each -> !each.execution().isDisabled)
                .toList();
        int innocent = -1;
        int sufficient = earlier.size();
        for (int stride = 1; sufficient - innocent > 1 && !settings.deadline.hasPassed(); stride *= 2) {
            int tried = innocent < 0 ? Math.max(0, sufficient - stride) : (innocent + sufficient) / 2;
            if (occursAfter(earlier.get(tried).test(), seen)) {
                sufficient = tried;
            } else {
                innocent = tried;
            }
        }
        return Objects.requireNonNull(Iterables.get(earlier, sufficient, seen.witness()));
    }

    private boolean occursAfter(SelectedTest last, Sighting seen) {
        Setup setup = seen.witness().setup();
        SimulatedTests simulation = new SimulatedTests(setup, null, settings);
        simulation.pauseAfter(last, seen.failure().violation().at() + MARGIN.toNanos());
        return simulation
                .attemptsOf(simulation.runner.run(setup.runOf(seen.witness().seed())))
                .stream()
                .filter(attempt -> attempt.test().equals(last))
                .flatMap(attempt -> attempt.alarms().stream())
                .anyMatch(alarm -> FindingId.of(alarm).equals(seen.id()));
    }

    /** The replay uses a plan, because a plan names its finding, and the test may have several. */
    private void add(SelectedTest cause, Sighting seen, Shown shown) {
        SeedRunner runner = shown.simulation.runner;
        String stem = seen.id().toString();
        Plan plan = SavedPlans.of(shown.run);
        runner.folder.write(stem + ".plan", PlanText.write(plan));
        ReplayLine replay = runner.replay.with(SimOption.PLAN, runner.folder.pathOf(stem + ".plan"));
        TracedRun traced = TracedRun.saved(runner, plan.seed(), plan, stem);
        if (!shows(traced.result(), seen)) {
            addWithReplay(cause, seen, replay.text());
            return;
        }
        long budget = explained++ < SHRUNK_MAX ? settings.options.shrinkBudget(true) : 0;
        Diagnosis diagnosis = new Diagnoser(runner, budget, settings.options)
                .until(settings.deadline)
                .ofReplay(traced, stem, replay);
        add(
                cause,
                seen,
                new Reproduction(
                        Objects.requireNonNullElse(diagnosis.replay(), replay).text(),
                        "",
                        "",
                        runner.folder.folder().resolve(stem + ".html").toString()),
                FailureReport.publish(diagnosis, runner));
    }

    private void addWithoutRuns(SelectedTest cause, Sighting seen) {
        Attempt witness = seen.witness();
        if (!isReported(cause, seen.id())) {
            addWithReplay(
                    cause,
                    seen,
                    new SimulatedTests(witness.setup(), witness.test(), settings).replayOf(witness.seed()));
        }
    }

    private void addWithReplay(SelectedTest cause, Sighting seen, String replay) {
        List<String> lines =
                new FailureReport(seen.failure()).with("Replay", replay).lines();
        add(
                cause,
                seen,
                Reproduction.of(replay),
                new SimFailure(lines, seen.failure().where()));
    }

    private void add(SelectedTest cause, Sighting seen, Reproduction reproduction, SimFailure report) {
        String late = cause.equals(seen.witness().test())
                ? ""
                : "This happens after the test has ended, during "
                        + seen.witness().test().name() + ".";
        List<String> details = List.of(
                FailureKind.headline(seen.failure()) + ".",
                Attempt.oneLine(seen.failure().violation().detail()),
                late);
        examination
                .of(cause)
                .outcome
                .failures
                .add(new TestFailure(
                        TestFailure.findingOf(FindingKind.CHECK, seen.id(), cause, details, reproduction),
                        late.isEmpty() ? report : report.followedBy(List.of("", late)),
                        null));
    }
}
