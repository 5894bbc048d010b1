package dev.ariadne.sim.junit;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.debug.replay.ReplayDebugger;
import dev.ariadne.sim.engine.batch.Coverage;
import dev.ariadne.sim.engine.batch.FindingLines;
import dev.ariadne.sim.engine.batch.NotChecked;
import dev.ariadne.sim.engine.diagnosis.Diagnoser;
import dev.ariadne.sim.engine.finding.Acceptance;
import dev.ariadne.sim.engine.finding.Findings;
import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.report.TracedRun;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Skipped;
import dev.ariadne.sim.engine.run.SeedRunner;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.OptionCheck;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.loading.OwnPackages;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.option.SimOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs the seeds of one {@link OnMachine} test. */
final class OnMachineRunner {
    private final AnnotatedTest test;
    private final Options options;
    private final OnMachine settings;
    private final long[] seeds;
    private final TestRuns runs;
    private final SeedRunner runner;

    OnMachineRunner(AnnotatedTest test) {
        this.test = test;
        options = test.options();
        AnnotatedTestCount.begin(options, OptionCheck.TestKind.ON_MACHINE);
        OutputFolder folder = test.folder();
        settings = AnnotatedTest.nearest(test.node(), OnMachine.class).orElseThrow();
        seeds = LongStream.range(0, settings.seedCount())
                .map(index -> settings.from() + index)
                .toArray();
        if (seeds.length == 0 || settings.simulatedSecondsMax() <= 0 || settings.hangSeconds() <= 0) {
            throw new BadSettingException(
                    folder.test() + ": @OnMachine needs at least one seed, and its limits must be positive");
        }
        long timeout = test.timeout().map(Duration::toSeconds).orElse(0L);
        Duration hang = options.hang(
                Duration.ofSeconds(Math.min(Math.max(settings.hangSeconds(), timeout), Integer.MAX_VALUE / 10)));
        Duration atMost = Duration.ofSeconds(settings.simulatedSecondsMax());
        Budget budget = new Budget(Budget.USUAL.events(), Math.max(Budget.USUAL.nanos(), atMost.toNanos()));
        // The annotation selects the seeds, so the command omits the options that select a run.
        ReplayLine whole = test.replayLine();
        List<String> omitted = Stream.of(SimOption.values())
                .filter(option -> option.scope == SimOption.Scope.REPLAY)
                .map(option -> option.property)
                .toList();
        ReplayLine replay = new ReplayLine(
                given -> whole.format().apply(Maps.filterKeys(given, name -> !omitted.contains(name))),
                whole.options());
        runs = new TestRuns(test, test.id(), false, OwnPackages.NONE, atMost);
        runner = new SeedRunner(runs::run, budget, hang, folder, replay);
    }

    /** Runs the seeds until one fails. For a test factory or a custom template, returns the results of the dynamic tests in the last run. */
    ResultNode.Results run() {
        Findings findings = new Findings(Acceptance.ofSearch(runner, options));
        NotChecked notChecked = new NotChecked(runner);
        Coverage coverage = new Coverage();
        boolean hasCompleteRun = false;
        Execution passed = null;
        RunResult last = null;
        RuntimeException assumption = null;
        for (long seed : seeds) {
            RunResult result = runner.run(seed, null);
            SeedFailure failure = findings.decide(RunSpec.ofSeed(seed), result).isPresent() ? result.failure() : null;
            runs.throwIfRejected();
            if (!(result instanceof Ended ended)) {
                throw diagnose(result);
            }
            Sim sim = ended.sim();
            runs.publishEntries();
            Optional<Execution> execution = runs.latest();
            if (failure != null || seed == seeds[seeds.length - 1]) {
                DebuggedTest.run(test.id(), options);
                new ReplayDebugger(runner, options).replay(seed, null);
            }
            if (failure != null) {
                return execution
                        .filter(failed -> failed.dynamic.values().stream()
                                .anyMatch(node -> failure.where().equals(node.failure)))
                        .map(failed -> new ResultNode.Results(failed.dynamicByParent(), reportsOf(sim, failure), null))
                        .orElseThrow(() -> diagnose(result).followedBy(FindingLines.objections(findings)));
            } else if (!(result instanceof Skipped)) {
                passed = execution.orElseThrow();
                hasCompleteRun |= findings.acceptance.isComplete(result);
                notChecked.add(sim);
                coverage.add(sim, /* generatesFaults= */ true);
                last = result;
            } else if (assumption == null && result instanceof Skipped skipped) {
                assumption = skipped.assumption();
            }
        }
        Function<Throwable, SimFailure> report = thrown -> new SimFailure(List.of(), thrown);
        if (passed == null || last == null) {
            // An assumption in the clean-up of a factory leaves the results of its dynamic tests valid.
            return new ResultNode.Results(
                    runs.latest()
                            .filter(aborted -> aborted.skipReason != null && aborted.failure == null)
                            .map(Execution::dynamicByParent)
                            .orElse(Map.of()),
                    report,
                    SimTestParts.forJupiter(Objects.requireNonNull(assumption)));
        }
        for (SeedFailure failure : coverage.failures(last.seed(), /* isWhole= */ true, seeds.length)) {
            findings.decideForBatch(failure, last);
        }
        List<String> lines = Lists.newArrayList(Iterables.concat(
                findings.saveAccepted(),
                notChecked.shortLines(),
                FindingLines.of(findings).lines()));
        Optional<String> objection = findings.objection(hasCompleteRun).or(findings::failureOfBatch);
        if (objection.isPresent()) {
            throw new SimFailure(List.of(objection.get()), null).followedBy(lines);
        } else if (!lines.isEmpty()) {
            System.out.println(runner.folder.test() + ":");
            lines.forEach(line -> System.out.println("  " + line));
        }
        return new ResultNode.Results(passed.dynamicByParent(), report, null);
    }

    private SimFailure diagnose(RunResult failed) {
        return FailureReport.publish(new Diagnoser(runner, 0, options).ofRun(failed), runner);
    }

    /** Repeats the run of a test factory with a trace, and returns a function that writes the report for a dynamic test's exception. */
    private Function<Throwable, SimFailure> reportsOf(Sim sim, SeedFailure failure) {
        Map<String, String> files = TracedRun.saved(runner, sim.seed(), null, Long.toString(sim.seed()))
                .files();
        return thrown -> {
            Violation violation = new Violation(
                    FailureType.UNCAUGHT.label, failure.violation().at(), thrown.toString());
            FailureReport report = new FailureReport(new SeedFailure(sim.seed(), "", violation, thrown));
            return new SimFailure(
                    report.with("Replay", runner.replay.text())
                            .with(files)
                            .details(sim)
                            .lines(),
                    thrown);
        };
    }
}
