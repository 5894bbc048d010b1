package dev.ariadne.sim.suite.run;

import com.google.common.collect.Lists;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.Observation;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Search;
import dev.ariadne.sim.engine.run.SeedRunner;
import dev.ariadne.sim.engine.run.SeededTest;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.ParallelRuns;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.hook.thread.ThreadHooks;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.junit.launch.Executions;
import dev.ariadne.sim.junit.launch.JupiterIds;
import dev.ariadne.sim.junit.launch.Launchers;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.library.TestLibraries;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.TestProcess;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.suite.requests.RequestRun;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.UniqueId;

/**
 * The simulation that executes existing tests with their own engines, in one process on one machine. As on a real JVM, a failed test does not end
 * the process.
 */
public final class SimulatedTests implements SeededTest {
    /** A test that still waits after this time waits forever. The limit also keeps the simulated clock from overflowing. */
    private static final int YEARS_MAX = 10;

    private static final Duration LONGEST_TEST = Duration.ofDays(366L * YEARS_MAX);

    /**
     * A test may have only {@link #LATE_EVENTS_MAX} events after this time. Most tests that get so far are stuck beside a periodic timer, and a
     * higher limit would delay their reports.
     */
    private static final Duration LATE = Duration.ofHours(1);

    private static final long LATE_EVENTS_MAX = 1_000_000;

    /** A write on a busy disk can take this long. A higher limit would reach slower pollers, but would also exceed the waits of more tests. */
    private static final Duration LONGEST_FILE_HOLD = Duration.ofMillis(60);

    /** Each test has its own limits, so the run has none. */
    private static final Budget UNLIMITED = new Budget(Long.MAX_VALUE / 2, Long.MAX_VALUE / 2);

    public final SeedRunner runner;
    public final Setup setup;
    private final @Nullable SelectedTest target;
    private final SuiteSettings settings;

    private final @Nullable Consumer<TestMachine> faults;
    private final ClassLoader classes = Thread.currentThread().getContextClassLoader();

    /** The latest run of each seed, until {@link #attemptsOf} takes it. */
    private final Map<Long, Run> runs = new ConcurrentHashMap<>();

    private volatile boolean endsAtDocker;
    private volatile @Nullable RequestRun requestRun;
    private volatile Schedule.@Nullable ClockListener clockListener;
    private volatile @Nullable FindingId wanted;
    private volatile boolean failsAtNewFindings;
    private volatile @Nullable Pause pause;

    /** The tests after the given one do not run, but the other threads continue until the given simulated time. */
    private record Pause(SelectedTest after, long untilNanos) {}

    /** @param target the test whose failure is a failure of the run, or null if the caller reads the results of all tests */
    public SimulatedTests(Setup setup, @Nullable SelectedTest target, SuiteSettings settings) {
        this(setup, target, settings, null);
    }

    /** @param faults prepares the machine of each run for the faults of a fault sweep; null if the runs have none */
    public SimulatedTests(
            Setup setup,
            @Nullable SelectedTest target,
            SuiteSettings settings,
            @Nullable Consumer<TestMachine> faults) {
        this.faults = faults;
        this.setup = setup;
        this.target = target;
        this.settings = settings;
        SelectedTest named = target == null ? setup.tests.get(0) : target;
        OutputFolder folder = new OutputFolder(named.name()).withInputsOf(settings.options);
        runner = new SeedRunner(this, UNLIMITED, settings.hang, folder, replayLineOf(named)).withoutProgress();
    }

    /** Returns the command that selects one of the tests, and runs it together with the others. */
    public ReplayLine replayLineOf(SelectedTest test) {
        return new ReplayLine(options -> replayLine(test, options), Map.of());
    }

    private String replayLine(SelectedTest test, Map<String, String> options) {
        ReplayLine line = new ReplayLine(
                JupiterIds.replayLine(UniqueId.parse(test.id()), test.type(), test.method())
                        .format(),
                settings.replayOptions());
        line = setup.intensity.addTo(setup.conditions.addTo(line));
        if (faults != null) {
            line = line.with(SimOption.ALL, "faults");
        } else if (requestRun != null) {
            line = line.with(SimOption.ALL, "requests");
        }
        if (setup.tests.size() > 1) {
            line = line.with(SimOption.ORDER, TestOrder.write(setup.tests, runner.folder));
        }
        Map<String, String> all = new LinkedHashMap<>(line.options());
        all.putAll(options);
        return line.format().apply(all);
    }

    /** Makes the process record its write requests. The simulation must then perform only one run. */
    public void recordRequestsTo(RequestRun run) {
        requestRun = run;
    }

    /** Fails a run in which the target passes, if the checks observe a finding during the target or after it. */
    public void failAt(FindingId finding) {
        wanted = finding;
    }

    /** Fails a run in which the target passes, if the checks observe a finding during the target that is not accepted. */
    public void failAtNewFindings() {
        failsAtNewFindings = true;
    }

    /** Omits the tests after the given one, and lets the other threads continue until a simulated time. Up to that test, the run is unchanged. */
    public void pauseAfter(SelectedTest test, long untilNanos) {
        pause = new Pause(test, untilNanos);
    }

    /** Returns the command that replays the target with a seed. */
    public String replayOf(long seed) {
        return runner.replay.with(SimOption.SEED, Long.toString(seed)).text();
    }

    @Override
    public boolean isIsolated() {
        return true;
    }

    @Override
    public Optional<Class<?>> testClass() {
        return Optional.of(
                Objects.requireNonNullElse(target, setup.tests.get(0)).type());
    }

    @Override
    public void run(Sim sim) {
        Run run = new Run(sim);
        runs.put(sim.seed(), run);
        run.perform();
    }

    /** Runs seeds until the listener returns false. */
    public void runSeeds(List<Long> seeds, Predicate<RunResult> listener) {
        int threads = setup.tests.stream().map(SelectedTest::engineClass).anyMatch(TestLibraries::needsJvmAlone)
                ? 1
                : settings.options.threads();
        Search.of(runner, Lists.transform(seeds, setup::runOf), listener).run(threads, Trace::new);
    }

    /** Runs a seed, and passes its readings of the clock to a listener. */
    public void runWith(long seed, Schedule.ClockListener listener) {
        clockListener = listener;
        runSeeds(List.of(seed), result -> false);
    }

    /** Returns whether the tests use the simulated Docker. The run ends as soon as they do. */
    boolean usesDocker(long seed) {
        endsAtDocker = true;
        runSeeds(List.of(seed), result -> false);
        return Objects.requireNonNull(runs.remove(seed)).usesDocker.getAsBoolean();
    }

    /** Returns the results of the tests that a run has reached, in the order of their execution. */
    public List<Attempt> attemptsOf(RunResult result) {
        Run run = Objects.requireNonNull(runs.remove(result.seed()));
        boolean usesDocker = run.usesDocker.getAsBoolean();
        settings.differences.addAll(run.differences);
        SeedFailure ending = run.isOver ? null : result.failure();
        List<SelectedTest> stopped = run.isOver ? List.of() : run.executions.inProgress();
        if (run.isOver && run.hasExecutedAll) {
            stopped = run.executions.notEnded();
            String reason = "Its engine does not execute it when it is selected by its ID.";
            ending = new SeedFailure(
                    result.seed(),
                    "",
                    new Violation(FailureType.NOT_SIMULATED.label, 0, reason),
                    new AssertionError(reason));
        }
        List<Attempt> attempts = new ArrayList<>();
        for (Execution execution : run.executions.ended()) {
            Throwable thrown = execution.failure;
            SeedFailure failure = thrown == null
                    ? null
                    : new SeedFailure(
                            result.seed(), "", new Violation(FailureType.UNCAUGHT.label, 0, thrown.toString()), thrown);
            if (!stopped.contains(execution.test)) {
                List<SeedFailure> alarms = Objects.requireNonNull(run.alarms).of(execution.test);
                attempts.add(
                        new Attempt(setup, result.seed(), execution, failure, false, execution.followsDocker, alarms));
            }
        }
        for (SelectedTest test : stopped) {
            attempts.add(new Attempt(
                    setup,
                    result.seed(),
                    run.executions.of(test),
                    Objects.requireNonNull(ending),
                    true,
                    usesDocker,
                    List.of()));
        }
        return attempts;
    }

    /** Returns the target's execution in a run that {@link #attemptsOf} has not taken, if there is one. */
    public Optional<Execution> anyExecutionOf(SelectedTest test) {
        return runs.values().stream()
                .map(run -> run.executions.of(test))
                .max(Comparator.comparing(execution -> execution.failure != null));
    }

    /** The state of one run. */
    private final class Run {
        private final Sim sim;
        private final Runnable renewTimeLimit = ParallelRuns.timeLimitRenewal();
        final Executions executions =
                new Executions(setup.tests, this::backgroundActivity, this::isStopped, this::progress);
        private final Optional<RequestRun> recording = Optional.ofNullable(requestRun);
        private @Nullable Machine machine;
        volatile @Nullable RunAlarms alarms;
        private volatile boolean isPaused;
        volatile BooleanSupplier usesDocker = () -> false;
        volatile List<String> differences = List.of();

        /** The simulated time and the number of events when the current test began. */
        private long startNanos;

        private long startSteps;

        /** The number of events at which the current test is treated as endless. */
        private long stepsMax = Budget.USUAL.events();

        private boolean isLate;

        /** The simulated time in which the process has not computed, up to the end of the previous test. */
        private long waitedNanos;

        /** Whether the target has failed, and the tests of another class have begun. */
        private boolean isPastFailedTarget;

        volatile boolean hasExecutedAll;

        /** Whether the run has ended between tests, and not because of a violation during a test. */
        volatile boolean isOver;

        Run(Sim sim) {
            this.sim = sim;
        }

        /** A process can be killed before the violation is recorded. JUnit 4 then reports the running test as passed while its thread unwinds. */
        private boolean isStopped() {
            return sim.violation() != null || ThreadHooks.isCurrentKilled();
        }

        private long backgroundActivity() {
            return TestProcess.backgroundActivity(Objects.requireNonNull(machine));
        }

        private void renewLimits() {
            renewTimeLimit.run();
            startNanos = sim.world().now();
            startSteps = sim.world().steps();
            stepsMax = startSteps + Budget.USUAL.events();
            isLate = false;
        }

        private boolean hasExploredRequests() {
            return recording.isPresent() && recording.get().isOver();
        }

        /** Gives each test the limits, and the chance of holds, that it would have in a run of its own. */
        private void progress(SelectedTest current) {
            renewLimits();
            recording.ifPresent(run -> run.setTest(current.key()));
            Execution execution = executions.of(current);
            Objects.requireNonNull(alarms).progress(execution);
            if (execution.hasEnded) {
                long waited = startNanos - TestProcess.cpuNanos(Objects.requireNonNull(machine));
                execution.waited = Duration.ofNanos(Math.max(0, waited - waitedNanos));
                execution.followsDocker = usesDocker.getAsBoolean();
                waitedNanos = waited;
            }
            settings.progress.setCurrentTest(current);
            if (setup.tests.size() > 1) {
                Simulator.of(sim).schedule().restart();
            }
            isPastFailedTarget |=
                    target != null && !current.group().equals(target.group()) && executions.of(target).failure != null;
        }

        void perform() {
            setup.intensity.applyTo(sim, true);
            Simulator.of(sim).schedule().chargeMockCalls();
            if (settings.options.get(SimOption.HOLD_MILLIS).isEmpty()) {
                Simulator.of(sim).schedule().strategies.longestFileHold(LONGEST_FILE_HOLD);
            }
            Optional.ofNullable(clockListener).ifPresent(Simulator.of(sim).schedule()::listenToClocks);
            TestMachine host = new TestMachine(sim, classes);
            RunAlarms observed = new RunAlarms(host);
            alarms = observed;
            usesDocker = host::usesDocker;
            differences = host.differences();
            Machine own = host.machine();
            machine = own;
            settings.build.applyTo(own);
            setup.conditions.applyTo(sim, own);
            List<Launchers.Request> requests = Launchers.requestsFor(setup.tests);
            settings.build
                    .processFor(setup.tests.get(0).type(), () -> execute(host, requests), settings.processors)
                    .startOn(own);
            if (faults != null) {
                faults.accept(host);
            }

            runWithinLimits(
                    host,
                    () -> hasExecutedAll
                            || isPastFailedTarget
                            || isPaused
                            || hasExploredRequests()
                            || own.exitStatus().isPresent()
                            || (endsAtDocker && host.usesDocker()));
            if (isPaused) {
                awaitEndOfPause(host, observed);
                return;
            } else if (hasExploredRequests()) {
                isOver = true;
                return;
            }
            Throwable failure = target == null ? null : executions.of(target).failure;
            if (isPastFailedTarget && failure != null) {
                isOver = true;
                Simulator.of(sim).checks().violated(FailureType.UNCAUGHT.label, failure.toString(), failure);
                return;
            }
            sim.always(
                    "the test does not call System.exit",
                    hasExecutedAll,
                    () -> "exit status " + own.exitStatus().orElse(0));
            isOver = true;
            if (target != null && !executions.of(target).hasEnded) {
                throw host.stop(
                        FailureType.NOT_SIMULATED,
                        "The engine does not execute " + target.id() + " when it is selected by its ID.");
            }
            observed.collect();
            if (target != null) {
                findingOf(target, observed).ifPresent(Simulator.of(sim).alarms()::endAt);
            }
        }

        private Optional<Observation> findingOf(SelectedTest test, RunAlarms observed) {
            List<SelectedTest> order = Lists.transform(executions.ended(), execution -> execution.test);
            return Optional.ofNullable(wanted)
                    .flatMap(id -> observed.since(test, order, id))
                    .or(() -> observed.during(
                            test, id -> failsAtNewFindings && !settings.acceptance.isListed(test.key(), id)));
        }

        private void pauseIfDue(Pause due) {
            if (executions.of(due.after).hasEnded) {
                isPaused = true;
                sim.runFor(LONGEST_TEST);
            }
        }

        private void awaitEndOfPause(TestMachine host, RunAlarms observed) {
            Pause due = Objects.requireNonNull(pause);
            isOver = true;
            try {
                host.runUntil(
                        () -> sim.world().steps() >= stepsMax,
                        Duration.ofNanos(
                                Math.max(0, due.untilNanos - sim.world().now())));
            } finally {
                observed.collectFor(executions.of(due.after));
            }
        }

        private void runWithinLimits(TestMachine host, BooleanSupplier hasEnded) {
            while (!hasEnded.getAsBoolean()) {
                Duration age = Duration.ofNanos(sim.world().now() - startNanos);
                if (!isLate && age.compareTo(LATE) >= 0) {
                    isLate = true;
                    stepsMax = Math.min(stepsMax, sim.world().steps() + LATE_EVENTS_MAX);
                }
                boolean hasTooManyEvents = sim.world().steps() >= stepsMax;
                if (hasTooManyEvents || age.compareTo(LONGEST_TEST) >= 0) {
                    String limit = hasTooManyEvents
                            ? Quantities.count(stepsMax - startSteps, "event")
                            : YEARS_MAX + " simulated years";
                    throw host.stop(
                            FailureType.BUDGET,
                            "The test is still running after " + limit + ". "
                                    + TestProcess.placeOfMainThread(host.machine()));
                }
                // The next test begins with the earlier deadline again.
                boolean wasLate = isLate;
                host.runUntil(
                        () -> hasEnded.getAsBoolean() || sim.world().steps() >= stepsMax || isLate != wasLate,
                        (isLate ? LONGEST_TEST : LATE).minus(age));
            }
        }

        private void execute(TestMachine host, List<Launchers.Request> requests) throws Exception {
            host.enter();
            recording.ifPresent(run -> run.enter(host, this::renewLimits));
            Pause due = pause;
            executions.afterEachStart(() -> {
                if (due != null) {
                    pauseIfDue(due);
                }
            });
            Launchers.execute(requests, settings.setUpListeners, settings.parameters, executions);
            if (target != null) {
                executions.of(target).throwIfFailed();
            }
            hasExecutedAll = true;
        }
    }
}
