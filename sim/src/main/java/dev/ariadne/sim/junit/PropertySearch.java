package dev.ariadne.sim.junit;

import dev.ariadne.sim.engine.batch.BatchSettings;
import dev.ariadne.sim.engine.batch.FindingLines;
import dev.ariadne.sim.engine.batch.NotChecked;
import dev.ariadne.sim.engine.diagnosis.Diagnoser;
import dev.ariadne.sim.engine.diagnosis.KeptPlans;
import dev.ariadne.sim.engine.finding.Acceptance;
import dev.ariadne.sim.engine.finding.Findings;
import dev.ariadne.sim.engine.replay.TestParts;
import dev.ariadne.sim.engine.report.Diagnosis;
import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.SeedRunner;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.OptionCheck;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Quantities;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.TryExecutionResult;
import org.jspecify.annotations.Nullable;

/** Performs the tries of one {@link SimProperty}, and reports its failure. The number of a try is its seed. */
final class PropertySearch {
    /** The defaults of {@link SimTest}. */
    private static final Duration HANG = Duration.ofSeconds(60);

    private static final int VERIFICATION_SEEDS = 500;

    private final Options options = new Options(name -> Optional.ofNullable(System.getProperty(name)));
    private final Class<?> type;
    private final PropertyRuns runs;
    private final SeedRunner runner;
    private final Findings findings;
    private final NotChecked notChecked;
    private long seed;

    /** The first run that has failed the property. All later tries shrink its input. */
    private @Nullable RunResult failed;

    PropertySearch(Class<?> type, Method method) {
        this.type = type;
        AnnotatedTestCount.begin(options, OptionCheck.TestKind.PROPERTY);
        runs = new PropertyRuns(type, method, options);
        OutputFolder folder = new OutputFolder(ReplayLine.nameOf(type) + "." + method.getName());
        runner = new SeedRunner(
                runs,
                Budget.USUAL,
                options.hang(HANG),
                folder.inPackage(
                        type.getPackageName(),
                        options.get(SimOption.TOP).map(Path::of).orElse(folder.base())),
                AnnotatedTest.withSchedule(ReplayLine.ofTest(type, method.getName()), options));
        findings = new Findings(Acceptance.ofSearch(runner, options));
        notChecked = new NotChecked(runner);
    }

    /** Replays or verifies the plan that the options name, and returns whether there is one. */
    boolean replayIfRequested() {
        if (!options.isReplay()) {
            runner.folder.clear();
            return false;
        }
        String input = Stream.of(SimOption.VERIFY, SimOption.PLAN)
                .flatMap(option -> options.get(option).map(file -> options.plan(option, file)).stream())
                .map(plan -> plan.knob(Knob.PROPERTY_INPUT))
                .filter(json -> !json.isEmpty())
                .findFirst()
                .orElseThrow(
                        () -> new BadSettingException(
                                runner.folder.test()
                                        + " is a property, so only the plan of one of its failures can replay it. A seed has no input."));
        runs.use(input);
        new TestParts(runner, options, type)
                .list(() -> new BatchSettings(1, VERIFICATION_SEEDS), List.of())
                .forEach(part -> part.body().run());
        return true;
    }

    TryExecutionResult attempt(List<Object> parameters) {
        RunResult first = failed;
        if (options.isReplay() || first instanceof RunResult.Hung) { // each further hang would take as long
            return TryExecutionResult.satisfied();
        }
        seed += first == null ? 1 : 0;
        RunResult run = run(parameters);
        if (run instanceof RunResult.Skipped) {
            return TryExecutionResult.invalid();
        } else if (first == null && findings.decide(RunSpec.ofSeed(seed), run).isPresent()) {
            failed = run;
        } else if (first == null || !run.failsLike(first)) {
            if (first == null && run instanceof RunResult.Ended ended) {
                notChecked.add(ended.sim());
            }
            return TryExecutionResult.satisfied();
        }
        return TryExecutionResult.falsified(new AssertionError(run.headline()));
    }

    private RunResult run(List<Object> parameters) {
        runs.use(runs.input.write(parameters));
        return runner.isolating(() -> {
            RunResult warmUp = runner.warmUp(seed, null);
            return warmUp instanceof RunResult.Hung ? warmUp : runner.run(seed, null);
        });
    }

    /** Returns the report of the smallest failing input, or prints the summary of a property that has passed. */
    Optional<SimFailure> finish(PropertyExecutionResult result) {
        String test = runner.folder.test();
        findings.saveAccepted().forEach(line -> System.out.println(test + ": " + line));
        RunResult first = failed;
        if (first != null) {
            RunResult smallest = first instanceof RunResult.Hung
                    ? first
                    : result.falsifiedParameters().map(this::run).orElse(first);
            return Optional.of(diagnose(smallest.failsLike(first) ? smallest : first));
        } else if (result.status() == PropertyExecutionResult.Status.SUCCESSFUL) {
            System.out.println(test + ": " + Quantities.count(seed, "seed") + " passed");
            Stream.concat(notChecked.shortLines().stream(), FindingLines.of(findings).lines().stream())
                    .forEach(line -> System.out.println("  " + line));
        }
        return Optional.empty();
    }

    /** Treats the run as the replay of its plan, because only the plan has the input. */
    private SimFailure diagnose(RunResult run) {
        Plan plan = run instanceof RunResult.Ended
                ? run.plan()
                : RunSpec.ofSeed(seed).asPlan().withKnob(Knob.PROPERTY_INPUT, runs.json());
        runs.use(plan.knob(Knob.PROPERTY_INPUT));
        RunResult replay = run instanceof RunResult.Ended ? runner.run(seed, plan) : run;
        Diagnosis diagnosis = new Diagnoser(runner, options.shrinkBudget(true), options)
                .ofRun(
                        replay.failsLike(run) && replay.given() != null
                                ? replay
                                : run.withInputs(seed, plan, run.trace()))
                .withField("Input", runs.json());
        return FailureReport.publish(new KeptPlans(runner).addTo(diagnosis, 0, 0), runner)
                .followedBy(FindingLines.of(findings).lines());
    }
}
