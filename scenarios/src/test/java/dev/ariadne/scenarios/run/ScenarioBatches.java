package dev.ariadne.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Longs;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.node.NodeScenario;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.production.ProductionScenario;
import dev.ariadne.scenarios.steps.StepScenario;
import dev.ariadne.sim.engine.batch.BatchSettings;
import dev.ariadne.sim.engine.batch.SeedBatch;
import dev.ariadne.sim.engine.batch.TestPart;
import dev.ariadne.sim.engine.replay.TestParts;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.SavedPlans;
import dev.ariadne.sim.engine.run.Statistics;
import dev.ariadne.sim.engine.settings.OptionCheck;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.world.Trace;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.opentest4j.TestAbortedException;

/** Runs scenarios under JUnit with the engine of {@code ./ariadne fuzz}, so that both give the same runs and the same reports. */
final class ScenarioBatches {
    private static final Path TOP = Launcher.checkout().orElseThrow();
    private static final Path TARGET = TOP.resolve("scenarios/target");

    /** Has a folder for each scenario, with the plans that failed in the past or that an earlier release has saved. */
    private static final String REGRESSIONS = "scenarios/src/test/resources/regressions/";

    private static final String ROW = "%-18s %6s %7s %19s %18s";

    /** The table has a row for each of these scenarios and for the stepped ones. It adds up the others. */
    private static final List<String> OWN_ROWS = List.of(
            NodeScenario.NAME, ProductionScenario.STORE_NAME, ProductionScenario.REPLICA_NAME, Scenario.SWARM.text());

    private final Map<String, Statistics> results = new TreeMap<>();
    private final CorpusConditions conditions = new CorpusConditions();
    private int plans;

    /**
     * Returns the regression plans, the regression seeds and the corpus of a scenario as tests, or else the runs that the options select.
     * Options that choose seeds begin at seed 1, as they do in any other test.
     */
    Stream<DynamicTest> of(PlanSource scenario, SeedCorpus corpus, long... regressions) {
        return of(scenario, corpus, regressionPlans(scenario), regressions);
    }

    /** Returns the corpus of a scenario on machines as tests. Its regression plans are too expensive for every build. */
    Stream<DynamicTest> onMachines(PlanSource scenario, SeedCorpus corpus) {
        return of(scenario, corpus, Stream.empty());
    }

    /** Returns a test that the corpus of a scenario, which must have run before it, has reached all given conditions. Other seeds have no such test. */
    Stream<DynamicTest> reaches(String scenario, List<String> required) {
        if (!runsWholeCorpus()) {
            return Stream.empty();
        }
        return Stream.of(DynamicTest.dynamicTest("every route and request", () -> {
            Statistics totals = results.get(scenario);
            if (totals == null) {
                throw new TestAbortedException("the seeds have not passed");
            }
            List<String> reached = totals.reached();
            assertThat(required.stream().filter(name -> !reached.contains(name)))
                    .as("requests that no seed completes; select new seeds with ./ariadne corpus --machines")
                    .isEmpty();
        }));
    }

    private static boolean runsWholeCorpus() {
        Options options = new Options(option -> Optional.ofNullable(System.getProperty(option)));
        return !selectsOtherRuns(options) && options.get(SimOption.SHARD).isEmpty();
    }

    private static boolean selectsOtherRuns(Options options) {
        return options.isReplay() || options.get(SimOption.SEEDS).isPresent();
    }

    private Stream<DynamicTest> of(
            PlanSource scenario, SeedCorpus corpus, Stream<DynamicTest> planTests, long... regressions) {
        List<Long> selected = corpus.seeds(scenario);
        Options options = new Options(option -> Optional.ofNullable(System.getProperty(option)));
        if (selectsOtherRuns(options)) {
            return of(
                    scenario,
                    new BatchSettings(1, selected.size(), Longs.asList(regressions), false, false, false),
                    planTests);
        }
        // A batch takes particular seeds as its regression seeds. Its range of one seed is among them, and so adds no
        // run.
        List<Long> seeds = Stream.concat(selected.stream(), Longs.asList(regressions).stream())
                .distinct()
                .toList();
        return of(
                scenario,
                new BatchSettings(seeds.get(0), 1, seeds, false, false, false),
                planTests,
                runner -> conditions.recording(runner, corpus.entriesOf(scenario)));
    }

    /** Returns the given plans and seeds as tests, or else the runs that the options select. */
    Stream<DynamicTest> of(PlanSource scenario, BatchSettings seeds, Stream<DynamicTest> planTests) {
        return of(scenario, seeds, planTests, runner -> runner);
    }

    private Stream<DynamicTest> of(
            PlanSource scenario,
            BatchSettings seeds,
            Stream<DynamicTest> planTests,
            Function<ScenarioRunner, Runner> wrapper) {
        String name = scenario.text();
        // Each further thread would load and compile its own copies of the nodes, which a short batch does not repay.
        boolean isSequential = !(scenario instanceof Scenario) && System.getProperty("sim.seeds") == null;
        Options options = new Options(option -> Optional.ofNullable(
                System.getProperty(option, isSequential && option.equals("sim.threads") ? "1" : null)));
        ScenarioRunner runner = new ScenarioRunner(
                scenario,
                List.of(name),
                new OutputFolder(name, TARGET.resolve("failures").resolve(name), TOP),
                new PrintWriter(System.out, true, Charset.defaultCharset()),
                Duration.ofMinutes(3));
        Runner wrapped = wrapper.apply(runner);
        OptionCheck.rejectOptionsWithoutTheirReplay(options);
        if (options.isReplay()) {
            return new TestParts(wrapped, options, ScenarioBatches.class)
                    .list(() -> seeds, List.of())
                    .map(part -> testOf(part, () -> plans++));
        }
        SeedBatch batch = new SeedBatch(wrapped, options, seeds);
        wrapped.folder.clear();
        Runnable checkTotals = () -> check(scenario, batch.outcome().statistics());
        return Stream.concat(planTests, batch.parts().map(part -> testOf(part, checkTotals)));
    }

    private static DynamicTest testOf(TestPart part, Runnable ifPassed) {
        return DynamicTest.dynamicTest(part.name(), () -> {
            try {
                part.body().run();
            } catch (SeedBatch.NoSeedsException emptyShard) {
                throw new TestAbortedException(emptyShard.getMessage());
            }
            ifPassed.run();
        });
    }

    /** Returns a test for each regression plan. A replay with a trace and a page costs several times as much, so a failure only names that command. */
    Stream<DynamicTest> regressionPlans(PlanSource scenario) {
        String folder = REGRESSIONS + scenario.text() + "/";
        return Stream.ofNullable(TOP.resolve(folder).toFile().list())
                .flatMap(Stream::of)
                .sorted()
                .map(file -> DynamicTest.dynamicTest("plan " + file, () -> {
                    Plan plan = Arguments.readPlan(TOP.resolve(folder + file));
                    FinishedRun run = TestedSystem.of(plan.scenario()).run(plan, new Trace(), Long.MAX_VALUE);
                    assertThat(run.report().violation())
                            .as("./ariadne replay --plan %s%s", folder, file)
                            .isNull();
                    assertThat(plan.faults())
                            .as("faults of %s%s that must happen", folder, file)
                            .allMatch(line -> SavedPlans.hasHappened(line, run.sim()));
                    plans++;
                }));
    }

    private void check(PlanSource scenario, Statistics totals) {
        ScenarioStatistics statistics = new ScenarioStatistics(totals);
        assertThat(statistics.missing(scenario))
                .as("activities that the seeds lack")
                .isEmpty();
        assertThat(statistics.get(Count.UNDECIDED))
                .as("histories on which the checker gave up")
                .isZero();
        results.put(scenario.text(), totals);
    }

    /** Writes the summary that the build prints. */
    void writeSummary() {
        List<String> lines = new ArrayList<>();
        if (!results.isEmpty()) {
            Map<String, Statistics> others = new TreeMap<>(results);
            lines.add(ROW.formatted("scenario", "seeds", "faults", "checked operations", "simulated seconds"));
            for (String name : results.keySet()) {
                if (results.size() <= 3 || isStepped(name) || OWN_ROWS.contains(name)) {
                    lines.add(row(name, List.of(others.remove(name))));
                }
            }
            if (!others.isEmpty()) {
                lines.add(row(others.size() + " others", others.values()));
            }
            long kinds = results.values().stream()
                    .flatMap(totals -> totals.effectiveFaults().stream())
                    .distinct()
                    .count();
            lines.add(
                    "The table counts only scenarios that passed. The faults of steps are hostile moves. The other faults had an effect, and were of "
                            + kinds + " kinds.");
        }
        conditions.summary().ifPresent(lines::add);
        lines.add("Replayed plans and seeds: " + plans
                + ". Run more seeds with ./ariadne fuzz steps, or ./ariadne fuzz node.");
        new OutputFolder("scenarios", TARGET.resolve("fuzz-summary"), TOP)
                .write("scenarios.txt", String.join("\n", lines));
    }

    private static boolean isStepped(String name) {
        return Stream.of(StepScenario.values())
                .anyMatch(scenario -> scenario.text().equals(name));
    }

    private static String row(String name, Collection<Statistics> batches) {
        Function<ToLongFunction<Statistics>, String> sum = figure -> String.format(
                Locale.ROOT, "%,d", batches.stream().mapToLong(figure).sum());
        return ROW.formatted(
                name,
                sum.apply(Statistics::runs),
                sum.apply(totals -> isStepped(name)
                        ? new ScenarioStatistics(totals).get(Count.FAULTS)
                        : effectiveFaultCount(totals)),
                sum.apply(totals -> new ScenarioStatistics(totals).get(Count.OPERATIONS_DONE)),
                sum.apply(totals -> new ScenarioStatistics(totals).get(Count.SIMULATED_MILLIS) / 1_000));
    }

    private static long effectiveFaultCount(Statistics totals) {
        return totals.totals(Statistics.EFFECT, Statistics.FELT).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }
}
