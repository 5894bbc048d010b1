package dev.ariadne.sim.junit;

import com.google.common.collect.Maps;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.debug.replay.ReplayDebugger;
import dev.ariadne.sim.engine.batch.FindingLines;
import dev.ariadne.sim.engine.batch.SavedReports;
import dev.ariadne.sim.engine.batch.SerialSearch;
import dev.ariadne.sim.engine.batch.TestResults;
import dev.ariadne.sim.engine.batch.TestVerdict;
import dev.ariadne.sim.engine.batch.TestVerdict.Demand;
import dev.ariadne.sim.engine.diagnosis.Diagnoser;
import dev.ariadne.sim.engine.finding.Acceptance;
import dev.ariadne.sim.engine.report.Diagnosis;
import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.report.PageFiles;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.report.TracedRun;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Skipped;
import dev.ariadne.sim.engine.run.SeedRunner;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.engine.settings.Intensity;
import dev.ariadne.sim.engine.settings.OptionCheck;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.loading.OwnPackages;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Console;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs the seeds and the further thread schedules of one {@link OnMachine} test. */
final class OnMachineRunner {
    /** The budget of the schedules counts no work inside the JDK, such as the generation of a key. This limit bounds the time of such a test. */
    private static final Duration SCHEDULES_MAX = Duration.ofSeconds(30);

    /**
     * One seed often has none of the requested faults, and that must not fail a correct test. A higher value only delays the failure of a test whose
     * faults can never happen.
     */
    private static final int FURTHER_SEEDS_MAX = 30;

    /** The rest of a deadline is left for the report of a late failure. */
    private static final int SEARCH_PERCENT = 90;

    private final AnnotatedTest test;
    private final Options options;
    private final List<Long> seeds;
    private final JupiterLifecycle lifecycle;
    private final TestRuns runs;
    private final SeedRunner runner;
    private final TestResults results;
    private final Demand demand;

    /** Leaves time for the result before the test's {@code @Timeout} expires. */
    private final Deadline deadline;

    /** The deadline that the options set for the runs and the report together. */
    private final Deadline chosen;

    private final SavedReports savedReports;
    private int passedRuns;

    /** The dynamic tests of a run that has passed. */
    private Map<String, List<Execution.Dynamic>> passed = Map.of();

    OnMachineRunner(AnnotatedTest test) {
        this.test = test;
        options = test.options();
        AnnotatedTestCount.begin(options, OptionCheck.TestKind.ON_MACHINE);
        OutputFolder folder = test.folder();
        OnMachine settings = AnnotatedTest.nearest(test.node(), OnMachine.class).orElseThrow();
        seeds = LongStream.range(0, settings.seedCount())
                .map(index -> settings.from() + index)
                .boxed()
                .toList();
        if (seeds.isEmpty() || settings.simulatedSecondsMax() <= 0 || settings.hangSeconds() <= 0) {
            throw new BadSettingException(
                    folder.test() + ": @OnMachine needs at least one seed, and its limits must be positive");
        }
        long timeout = test.timeout().map(Duration::toSeconds).orElse(0L);
        Duration hang = options.hang(
                Duration.ofSeconds(Math.min(Math.max(settings.hangSeconds(), timeout), Integer.MAX_VALUE / 10)));
        Duration atMost = Duration.ofSeconds(settings.simulatedSecondsMax());
        Budget budget = new Budget(Budget.USUAL.events(), Math.max(Budget.USUAL.nanos(), atMost.toNanos()));
        // The annotation selects the seeds, so only a plan can select a single run.
        ReplayLine whole = test.replayLine();
        List<String> omitted = Stream.of(SimOption.values())
                .filter(option -> option.scope == SimOption.Scope.REPLAY && option != SimOption.PLAN)
                .map(option -> option.property)
                .toList();
        ReplayLine replay = new ReplayLine(
                given -> whole.format().apply(Maps.filterKeys(given, name -> !omitted.contains(name))),
                whole.options());
        lifecycle = new JupiterLifecycle(test, test.id(), atMost);
        Intensity intensity = Intensity.ofAnnotation(false).with(options);
        runs = new TestRuns(test.type(), lifecycle, intensity, OwnPackages.NONE, test.isStrict());
        runner = new SeedRunner(runs, budget, hang, folder, replay);
        results = new TestResults(runner, Acceptance.ofSearch(runner, options), "schedule");
        demand = List.of(test.method().getParameterTypes()).contains(Sim.class)
                ? Demand.SIMULATION
                : Demand.ORDINARY_TEST;
        deadline =
                test.timeLimit().map(limit -> Deadline.after(limit).share(80)).orElseGet(Deadline::none);
        chosen = options.deadline();
        savedReports = new SavedReports(runner, options);
    }

    /** Performs runs until one fails. For a test factory or a custom template, returns the results of the dynamic tests in the last run. */
    ResultNode.Results run() {
        return replayPlan().or(this::search).or(this::tryFurtherSeeds).orElseGet(this::conclude);
    }

    /** One passing run does not show that a bug is fixed, so the search follows a plan that passes. */
    private Optional<ResultNode.Results> replayPlan() {
        return options.get(SimOption.PLAN)
                .map(file -> options.plan(SimOption.PLAN, file))
                .flatMap(plan -> {
                    var unused = runner.warmUp(plan.seed(), plan);
                    RunResult result = runner.run(plan.seed(), plan);
                    return decide(RunSpec.replaying(plan), result, options.shrinkBudget(false));
                });
    }

    private Optional<ResultNode.Results> search() {
        Deadline half = deadline.share(50);
        Deadline beforeReport = chosen.share(SEARCH_PERCENT);
        SerialSearch search = new SerialSearch(
                runner,
                options,
                seeds,
                () -> half.or(options.hasDeadline() ? beforeReport : Deadline.afterCpuTime(SCHEDULES_MAX)));
        for (Optional<RunSpec> next = search.next(); next.isPresent(); next = search.next()) {
            RunResult result = runner.run(next.get());
            if (!search.isAdditional()) {
                lifecycle.publishEntries();
            }
            Optional<ResultNode.Results> failed = decide(next.get(), result, options.shrinkBudget(true));
            if (failed.isPresent()) {
                return failed;
            } else if (!search.isAdditional() && result.seed() == seeds.get(seeds.size() - 1)) {
                debug(result);
            }
            search.ended(result);
        }
        search.reportTo(results);
        return Optional.empty();
    }

    private Optional<ResultNode.Results> tryFurtherSeeds() {
        Optional<ResultNode.Results> failed = Optional.empty();
        for (int i = 1;
                i <= FURTHER_SEEDS_MAX && failed.isEmpty() && results.needsMoreSeeds(demand) && !deadline.hasPassed();
                i++) {
            RunSpec spec = RunSpec.ofSeed(seeds.get(seeds.size() - 1) + i);
            failed = decide(spec, runner.run(spec), options.shrinkBudget(true));
        }
        return failed;
    }

    /**
     * Records a run. Returns the results of its dynamic tests if one of them has failed.
     *
     * @throws SimFailure if the run has failed otherwise
     */
    private Optional<ResultNode.Results> decide(RunSpec spec, RunResult result, long shrinkBudget) {
        // The operations of a dense run must not hide that those of the seeds have all failed.
        boolean isAdditional = spec.isDense() && passedRuns > 0;
        SeedFailure failure = results.add(spec, result, isAdditional).isPresent() ? result.failure() : null;
        runs.throwIfRejected();
        if (!(result instanceof Ended ended)) {
            throw diagnose(result, 0);
        }
        Optional<Execution> execution = lifecycle.latest();
        if (failure != null) {
            results.saveAccepted().forEach(line -> Console.println(runner.folder.test() + ": " + line));
            debug(result);
            // Without faults, only a thread switch can be removed.
            boolean mayShrink = Simulator.of(ended.sim()).schedule().hasConcurrentOwnCode();
            return Optional.of(execution
                    .filter(failed -> failed.dynamic.values().stream()
                            .anyMatch(node -> failure.where().equals(node.failure)))
                    .map(failed -> new ResultNode.Results(failed.dynamicByParent(), reportsOf(ended, failure), null))
                    .orElseThrow(() -> diagnose(result, mayShrink ? shrinkBudget : 0)
                            .followedBy(FindingLines.objections(results.findings))));
        } else if (!(result instanceof Skipped)) {
            // A stall may have excused the failure of this run.
            if (ended.stalls() == 0 && !isAdditional) {
                passed = execution.map(Execution::dynamicByParent).orElse(Map.of());
            }
            passedRuns++;
        }
        return Optional.empty();
    }

    private void debug(RunResult run) {
        DebuggedTest.run(test.id(), options);
        new ReplayDebugger(runner, options).replay(run.seed(), run.given());
    }

    private ResultNode.Results conclude() {
        Function<Throwable, SimFailure> report = thrown -> new SimFailure(List.of(), thrown);
        results.complete(OptionalLong.of(seeds.size()));
        results.saveAccepted();
        if (results.verdict(demand) instanceof TestVerdict.Skipped skipped) {
            // An assumption in the clean-up of a factory leaves the results of its dynamic tests valid.
            return new ResultNode.Results(
                    lifecycle
                            .latest()
                            .filter(aborted -> aborted.skipReason != null && aborted.failure == null)
                            .map(Execution::dynamicByParent)
                            .orElse(Map.of()),
                    report,
                    SimTestParts.forJupiter(skipped.assumption()));
        }
        results.conclude(demand, /* isRemarkable= */ passedRuns > seeds.size());
        return new ResultNode.Results(passed, report, null);
    }

    private SimFailure diagnose(RunResult failed, long shrinkBudget) {
        // A search must shrink its failure, even if a replay has reported the same run.
        Optional<SimFailure> saved =
                shrinkBudget == 0 && options.isReplay() ? savedReports.reportOf(failed) : Optional.empty();
        return saved.orElseGet(() -> {
            FailureReport.announce(failed, runner);
            Diagnoser diagnoser = new Diagnoser(runner, shrinkBudget, options).until(deadline.or(chosen));
            Diagnosis diagnosis = (passedRuns > 0 ? diagnoser.ofFlakyTest() : diagnoser).ofRun(failed);
            SimFailure report = FailureReport.publish(diagnosis, runner);
            savedReports.save(diagnosis, report, test.timeLimit().isPresent());
            return report;
        });
    }

    /** Repeats the run of a test factory with a trace, and returns a function that writes the report for a dynamic test's exception. */
    private Function<Throwable, SimFailure> reportsOf(Ended run, SeedFailure failure) {
        Sim sim = run.sim();
        String stem = OutputFolder.stemOf(run);
        TracedRun traced = TracedRun.saved(runner, sim.seed(), run.given(), stem);
        PageFiles.write(traced, runner.folder, stem, runner.replay);
        return thrown -> {
            Violation violation = new Violation(
                    FailureType.UNCAUGHT.label, failure.violation().at(), thrown.toString());
            FailureReport report = new FailureReport(new SeedFailure(sim.seed(), "", violation, thrown));
            return new SimFailure(
                    report.with("Replay", runner.replay.text())
                            .with(traced.files())
                            .details(sim)
                            .lines(),
                    thrown);
        };
    }
}
