package dev.ariadne.sim.suite.verdict;

import dev.ariadne.sim.engine.diagnosis.Diagnoser;
import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.report.Diagnosis;
import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.SavedPlans;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.suite.run.Attempt;
import dev.ariadne.sim.suite.run.Evidence;
import dev.ariadne.sim.suite.run.Examination;
import dev.ariadne.sim.suite.run.Setup;
import dev.ariadne.sim.suite.run.SimulatedTests;
import dev.ariadne.sim.suite.run.SuiteSettings;
import dev.ariadne.sim.suite.summary.FindingKind;
import dev.ariadne.sim.world.Variation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Repeats the tests that have passed with all {@linkplain Variation variations}. These runs stay out of the {@link Evidence}, because the
 * experiments that explain other failures have no variations.
 */
public final class VariedSearch {
    private static final int NAMED_MAX = 3;
    private static final int USUAL_SEEDS = 3;
    private static final int SEEDS_OF_SEARCH = 8;

    /** Only this many failures are shrunk, because one variation can fail hundreds of tests. */
    private static final int SHRUNK_MAX = 3;

    private final Examination examination;
    private final SuiteSettings settings;
    private final Map<String, Attempt> failures = new LinkedHashMap<>();
    private boolean switchesAtFiles;
    private int explained;

    public VariedSearch(Examination examination) {
        this.examination = examination;
        settings = examination.settings;
    }

    /** Runs one seed of all tests. If threads use files, or in a search, the concurrent classes get further seeds. */
    public void run() {
        settings.progress.setPhase("the variations");
        int count = settings.isSearch() ? SEEDS_OF_SEARCH : USUAL_SEEDS;
        List<Long> seeds = LongStream.iterate(settings.seeds.get(0), seed -> seed + 1)
                .filter(seed -> Math.floorMod(seed, 3) != 1) // the other seeds hold no thread
                .skip((settings.shard.index() - 1L) * count)
                .limit(count)
                .boxed()
                .toList();
        run(examination.runnable(), seeds.get(0));
        boolean hasFileRaces = switchesAtFiles;
        for (List<SelectedTest> unit : examination.units()) {
            switchesAtFiles = hasFileRaces;
            for (long seed : seeds.subList(1, count)) {
                if (settings.isSearch() || (switchesAtFiles && examination.isConcurrent(unit))) {
                    run(unit, seed);
                }
            }
        }
    }

    /** If a test ends the run, the later classes continue in a new process. */
    private void run(List<SelectedTest> tests, long seed) {
        switchesAtFiles = false;
        List<SelectedTest> remaining = new ArrayList<>(tests);
        while (remaining.stream().anyMatch(this::isOpen) && !examination.isLate()) {
            Setup setup =
                    examination.ofBuild.with(settings.firstProcessOf(remaining)).varied();
            SimulatedTests simulation = new SimulatedTests(setup, null, settings);
            Set<String> reached = new HashSet<>(Set.of(remaining.get(0).group()));
            simulation.runSeeds(List.of(seed), run -> {
                switchesAtFiles |= run instanceof RunResult.Ended
                        && RunSpec.variationsUsedIn(run.plan()).contains(Variation.FILE_SWITCHES);
                List<Attempt> attempts = simulation.attemptsOf(run);
                examination.addSightings(attempts);
                for (Attempt attempt : attempts) {
                    reached.add(attempt.test().group());
                    if (attempt.failure() != null && !attempt.hasObstacle() && isOpen(attempt.test())) {
                        failures.put(attempt.test().id(), attempt);
                    }
                }
                return false;
            });
            remaining.removeIf(test -> reached.contains(test.group()));
        }
    }

    private boolean isOpen(SelectedTest test) {
        return examination.of(test).hasOnlyPassed() && !failures.containsKey(test.id());
    }

    /** Reports the failures of the tests that have no other finding. This performs further runs. */
    public void report() {
        for (Attempt first : failures.values()) {
            Evidence evidence = examination.of(first.test());
            if (evidence.outcome.hasPassedOnMachine()) {
                explain(first, evidence);
            }
        }
    }

    private void explain(Attempt first, Evidence evidence) {
        SelectedTest test = first.test();
        FindingId id = first.findingId(AcceptedFile.FLAKY);
        boolean shrinks =
                !first.doesNotEnd() && !settings.acceptance.isListed(test.key(), id) && explained++ < SHRUNK_MAX;
        Attempt failed = first.doesNotEnd() ? first : isolated(first);
        SimulatedTests simulation = new SimulatedTests(failed.setup(), test, settings);
        RunResult run = simulation.runner.run(failed.setup().runOf(failed.seed()));
        if (run.failure() == null) { // the result depends on the state of the JVM, and not on the run
            evidence.outcome.notChecked.add(
                    "It has failed in a varied run, but that failure does not repeat: " + first.headline() + ".");
            return;
        }
        Diagnosis diagnosis = new Diagnoser(
                        simulation.runner, shrinks ? settings.options.shrinkBudget(true) : 0, settings.options)
                .until(settings.deadline)
                .ofBatch(run);
        String reason =
                failed.headline() + ". " + describe(RunSpec.variationsUsedIn(SavedPlans.of(diagnosis.failed())));
        SimFailure report = FailureReport.publish(diagnosis, simulation.runner);
        evidence.outcome.failures.add(
                FailureAnalysis.failure(FindingKind.SEED, reason, failed, simulation, diagnosis, report)
                        .withId(id));
        evidence.runs++;
        evidence.failures++;
    }

    private static String describe(List<Variation> variations) {
        return variations.isEmpty() || variations.size() > NAMED_MAX
                ? "The failing run has " + variations.size() + " variations."
                : variations.stream()
                        .map(each -> each.condition)
                        .collect(Collectors.joining(", and ", "In the failing run, ", "."));
    }

    /** Returns the same failure in a run without the other tests, if there is one. */
    private Attempt isolated(Attempt failed) {
        List<SelectedTest> alone = List.of(failed.test());
        FailureExperiments reruns = new FailureExperiments(failed, settings);
        if (failed.setup().tests.size() == 1 || !reruns.passes(examination.ofBuild.with(alone))) {
            return failed;
        }
        return Objects.requireNonNullElse(
                reruns.sample(failed.setup().with(alone), FailureExperiments.SEEDS).failed, failed);
    }
}
