package dev.ariadne.sim.junit;

import dev.ariadne.sim.engine.batch.BatchSettings;
import dev.ariadne.sim.engine.batch.FindingLines;
import dev.ariadne.sim.engine.batch.TestResults;
import dev.ariadne.sim.engine.batch.TestVerdict.Demand;
import dev.ariadne.sim.engine.diagnosis.Diagnoser;
import dev.ariadne.sim.engine.diagnosis.KeptPlans;
import dev.ariadne.sim.engine.finding.Acceptance;
import dev.ariadne.sim.engine.finding.Occurrence;
import dev.ariadne.sim.engine.replay.TestParts;
import dev.ariadne.sim.engine.report.Diagnosis;
import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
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
import dev.ariadne.sim.loading.OwnPackages;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Console;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryLifecycleContext;
import org.jspecify.annotations.Nullable;

/** Performs the tries of one {@link SimProperty}, and reports its failure. The number of a try is its seed. */
final class PropertySearch {
    /** The defaults of {@link SimTest}. */
    private static final Duration HANG = Duration.ofSeconds(60);

    private static final int VERIFICATION_SEEDS = 500;

    private final Options options = new Options(name -> Optional.ofNullable(System.getProperty(name)));
    private final Class<?> type;
    private final JqwikEngine jqwik;
    private final PropertyStatistics statistics = new PropertyStatistics();
    private final TryHooks hooks;
    private final PropertyInput input;
    private final PropertyLifecycle lifecycle;
    private final SeedRunner runner;
    private final TestResults results;
    private long seed;

    /** Whether jqwik has generated all its inputs, and the search repeats them. */
    private boolean isRepeating;

    /** Whether a try has failed. All later tries shrink its input. */
    private boolean isShrinking;

    /** Whether a hook has ended the property early. */
    private boolean isFinished;

    /** The runs of the current try. A hook can request any number. */
    private final List<InputRun> current = new ArrayList<>();

    /** The run with the smallest input that has failed the property. */
    private @Nullable InputRun failed;

    /** The end of the time for shrinking the input and for the report, which begins with the failure. */
    private Deadline deadline = Deadline.none();

    private record InputRun(String input, RunResult result, boolean isFailure) {}

    PropertySearch(PropertyLifecycleContext context) {
        type = context.containerClass();
        Method method = context.targetMethod();
        AnnotatedTestCount.begin(options, OptionCheck.TestKind.PROPERTY);
        if (!List.of(method.getParameterTypes()).contains(Sim.class)
                || (type.isMemberClass() && !Modifier.isStatic(type.getModifiers()))) {
            throw new BadSettingException(type.getName() + "." + method.getName()
                    + ": a @SimProperty must have a parameter of type Sim, and must not be in an inner class");
        }
        jqwik = new JqwikEngine(context);
        hooks = new TryHooks(type, method);
        input = new PropertyInput(method);
        lifecycle = new PropertyLifecycle(type, method, jqwik);
        Intensity intensity = Intensity.ofAnnotation(false).with(options);
        TestRuns runs =
                new TestRuns(type, lifecycle, intensity, OwnPackages.NONE, options.isOn(SimOption.STRICT, false));
        OutputFolder folder = new OutputFolder(ReplayLine.nameOf(type) + "." + method.getName());
        runner = new SeedRunner(
                runs,
                Budget.USUAL,
                options.hang(HANG),
                folder.withInputsOf(options)
                        .inPackage(
                                type.getPackageName(),
                                options.get(SimOption.TOP).map(Path::of).orElse(folder.base())),
                AnnotatedTest.withSchedule(ReplayLine.ofTest(type, method.getName()), options));
        results = new TestResults(runner, Acceptance.ofSearch(runner, options), "seed");
    }

    /** Replays or verifies the plan that the options name, and returns whether there is one. */
    boolean replayIfRequested() {
        if (!options.isReplay()) {
            runner.folder.clear();
            return false;
        }
        String saved = Stream.of(SimOption.VERIFY, SimOption.PLAN)
                .flatMap(option -> options.get(option).map(file -> options.plan(option, file)).stream())
                .map(plan -> plan.knob(Knob.PROPERTY_INPUT))
                .filter(json -> !json.isEmpty())
                .findFirst()
                .orElseThrow(
                        () -> new BadSettingException(
                                runner.folder.test()
                                        + " is a property, so only the plan of one of its failures can replay it. A seed has no input."));
        lifecycle.use(saved);
        return statistics.withRuns(() -> {
            new TestParts(runner, options, type)
                    .list(() -> new BatchSettings(1, VERIFICATION_SEEDS), List.of())
                    .forEach(part -> part.body().run());
            return true;
        });
    }

    /** Executes the property until it has failed or has had all its tries. jqwik stops earlier if it can enumerate the inputs. */
    PropertyExecutionResult run(PropertyExecutor property) {
        return statistics.withRuns(() -> {
            PropertyExecutionResult result = property.execute();
            isRepeating = true;
            while (result.status() == PropertyExecutionResult.Status.SUCCESSFUL && !isOver()) {
                result = property.execute();
            }
            try {
                conclude(result.status() == PropertyExecutionResult.Status.SUCCESSFUL);
                return result;
            } catch (SimFailure failure) {
                return result.mapToFailed(failure);
            }
        });
    }

    private boolean isOver() {
        return isFinished || seed >= jqwik.tries();
    }

    /** Performs a try with all its hooks, and records its runs. */
    TryExecutionResult attempt(TryLifecycleContext context, List<Object> parameters) {
        boolean hasHung =
                failed != null && failed.result instanceof RunResult.Hung; // each further hang would take as long
        if (options.isReplay() || hasHung || deadline.hasPassed() || (isRepeating && !isShrinking && isOver())) {
            return TryExecutionResult.satisfied();
        }
        seed += isShrinking ? 0 : 1;
        current.clear();
        TryExecutionResult result;
        try {
            result = hooks.around(context, this::simulate, parameters);
        } catch (RuntimeException | AssertionError thrown) {
            result = RunResult.isAssumption(thrown)
                    ? TryExecutionResult.invalid(thrown)
                    : TryExecutionResult.falsified(thrown);
        }
        for (InputRun run : current) {
            record(run, result.isFalsified());
        }
        isShrinking |= result.isFalsified();
        isFinished |= result.shouldPropertyFinishEarly() || failed != null;
        // jqwik limits the share of discarded tries in each execution, and the last one may have only one try.
        return isRepeating && result.isInvalid() ? TryExecutionResult.satisfied() : result;
    }

    private void record(InputRun run, boolean hasTryFailed) {
        boolean failsProperty = run.isFailure && (hasTryFailed || run.result instanceof RunResult.Hung);
        if (isShrinking) {
            failed = failsProperty && failed != null ? run : failed;
        } else if (run.isFailure && !failsProperty) {
            results.notChecked.addOmission("A hook has ignored the failure: " + run.result.headline());
        } else if (results.add(RunSpec.ofSeed(seed), run.result).isPresent() && failed == null) {
            failed = run;
            deadline = options.deadline();
            if (run.result instanceof RunResult.Ended) {
                FailureReport.announce(run.result.withInputs(seed, run.result.plan(), run.result.trace()), runner);
            }
        }
    }

    private TryExecutionResult simulate(List<Object> parameters) {
        lifecycle.use(input.write(parameters));
        RunResult run = runner.isolating(() -> {
            RunResult warmUp = runner.warmUp(seed, null);
            if (warmUp instanceof RunResult.Hung) {
                return warmUp;
            }
            return isShrinking ? runner.run(seed, null) : statistics.collecting(() -> runner.run(seed, null));
        });
        boolean isFailure = failed == null
                ? !Occurrence.allOf(run).stream().allMatch(results.findings.acceptance::accepts)
                : run.failsLike(failed.result);
        current.add(new InputRun(lifecycle.json(), run, isFailure));
        if (run instanceof RunResult.Skipped skipped) {
            return TryExecutionResult.invalid(skipped.assumption());
        }
        SeedFailure failure = run.failure();
        return isFailure
                ? TryExecutionResult.falsified(failure == null ? new AssertionError() : failure.where())
                : TryExecutionResult.satisfied();
    }

    /**
     * Prints the summary of a property that has passed.
     *
     * @param isSatisfied false if jqwik fails or skips the property, for example because of a hook
     * @throws SimFailure with the report of the smallest failing input, or if the property has exercised too little
     */
    private void conclude(boolean isSatisfied) {
        if (failed == null && isSatisfied) {
            results.complete(isFinished ? OptionalLong.empty() : OptionalLong.of(seed));
            results.saveAccepted();
            results.conclude(Demand.SIMULATION, /* isRemarkable= */ true);
            return;
        }
        results.saveAccepted().forEach(line -> Console.println(runner.folder.test() + ": " + line));
        if (failed != null) {
            lifecycle.use(failed.input);
            throw diagnose(failed.result);
        }
    }

    /** Treats the run as the replay of its plan, because only the plan has the input. */
    private SimFailure diagnose(RunResult run) {
        Plan plan = run instanceof RunResult.Ended
                ? run.plan()
                : RunSpec.ofSeed(seed).asPlan().withKnob(Knob.PROPERTY_INPUT, lifecycle.json());
        RunResult replay = run instanceof RunResult.Ended ? runner.run(seed, plan) : run;
        Diagnosis diagnosis = new Diagnoser(runner, options.shrinkBudget(true), options)
                .until(deadline)
                .ofRun(
                        replay.failsLike(run) && replay.given() != null
                                ? replay
                                : run.withInputs(seed, plan, run.trace()))
                .withField("Input", lifecycle.json());
        return FailureReport.publish(new KeptPlans(runner).addTo(diagnosis, 0, 0), runner)
                .followedBy(FindingLines.ofOneRun(results.findings).lines());
    }
}
