package dev.ariadne.sim.workload.load;

import dev.ariadne.sim.check.Gap;
import dev.ariadne.sim.check.OperationFailures;
import dev.ariadne.sim.hook.RaceHooks;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.schedule.HeldTime;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.WaitingThreads;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The threads that run a workload's operation, and the record of their calls. The agent does not rewrite this class, so no other thread runs between
 * two of its waits. It calls the JDK only with the hooks disabled. Times are nanoseconds.
 */
public final class Load {
    static final long PAUSE_AFTER_FAILURE = TimeUnit.MILLISECONDS.toNanos(250);

    /** The rounds become rarer while operations keep failing, so that a long outage is cheap. They skip one more round after each such period. */
    private static final long BACKOFF_PERIOD = TimeUnit.SECONDS.toNanos(10);

    private static final int BACKOFF_MAX = 5;
    private static final long PROBE_PAUSE = TimeUnit.MILLISECONDS.toNanos(10);

    final List<Worker> workers = new ArrayList<>();
    final WaitingThreads gate = new WaitingThreads();

    private final LoadSettings settings;
    private final Callable<LoadOperation> setup;
    private final OperationIds ids;
    private final Harness harness;
    private final HeldTime heldTime;
    private final Outcomes outcomes = new Outcomes();
    private final List<LoadCheck> checks = new ArrayList<>();

    /** The operations that an earlier process of an embedded store was retrying. */
    private final Queue<String> interrupted = new ArrayDeque<>();

    private @Nullable LoadOperation operation;
    private int openIncarnation;
    private boolean hasStarted;
    private boolean isRunning;
    private boolean isReopening;
    private int probeThreads;

    long startedAt;

    /** The factor by which the recovery has stretched the time between two rounds. */
    private int slowdown = 1;

    private @Nullable Failure lastFailure;

    private boolean isBroken;

    /** The pace outside the rounds of a dense run. */
    private Pace usualPace = new Pace.Steady(this);

    private Pace pace = usualPace;

    /** The progress of one thread. */
    static final class Worker {
        @Nullable
        Call call;

        /** The operation that this thread must repeat until it succeeds. */
        @Nullable
        String retriedId;

        /** The start and the end of the last operation that has ended. */
        long lastStart = -1;

        long lastEnd = -1;

        /** The end of the first of the latest failed turns, or -1 if the last turn has succeeded. */
        long failingSince = -1;
    }

    /** @param setup runs on the load's machine, whenever its process starts */
    public Load(LoadSettings settings, Callable<LoadOperation> setup, OperationIds ids, Harness harness) {
        this.settings = settings;
        this.setup = setup;
        this.ids = ids;
        this.harness = harness;
        heldTime = harness.schedule().sitesOf(machine().id()).heldTime;
    }

    /** Adds a check. The checks receive each event in the order in which they were added. */
    public void add(LoadCheck check) {
        checks.add(check);
    }

    public void notifyChecks(Consumer<LoadCheck> event) {
        checks.forEach(event);
    }

    public LoadSettings settings() {
        return settings;
    }

    public String name() {
        return settings.name();
    }

    public Machine machine() {
        return settings.machine();
    }

    public Harness harness() {
        return harness;
    }

    public OperationIds ids() {
        return ids;
    }

    public Outcomes outcomes() {
        return outcomes;
    }

    /** Returns the delays of the threads of the load's machine. */
    public HeldTime heldTime() {
        return heldTime;
    }

    public @Nullable Failure lastFailure() {
        return lastFailure;
    }

    /** Returns whether the load has missed its recovery. Its further failures are then only consequences. */
    public boolean isBroken() {
        return isBroken;
    }

    public void markBroken() {
        isBroken = true;
    }

    /** Returns the name of one of this load's measurements in the reference run. */
    public String measurement(String name) {
        return "workload" + Integer.toHexString(name().hashCode()) + "." + name;
    }

    public long now() {
        return harness.world().now();
    }

    /** Returns whether the machine's current process has completed the setup. */
    public boolean isOpen() {
        return operation != null && openIncarnation == Services.incarnation(machine());
    }

    /** Runs the setup, and starts the threads. This is the code of the machine, which runs again after each crash. */
    public void runOnMachine() throws Exception {
        SimThread.simulate(() -> {
            OperationFailures.declare(settings::expects);
            workers.stream()
                    .map(worker -> worker.retriedId)
                    .filter(Objects::nonNull)
                    .forEach(interrupted::add);
            workers.clear();
            pace.threadsReplaced();
            isReopening = false;
        });
        LoadOperation opened;
        try {
            opened = setup.call();
        } catch (Exception e) {
            if (!settings.isEmbedded() || SimThread.simulate(harness::isUndisturbed)) {
                throw e;
            }
            setupFailed(e);
            return;
        }
        for (int number = 1; number <= settings.threads(); number++) {
            Worker worker = new Worker();
            SimThread.simulate(() -> workers.add(worker));
            Services.startThread(machine(), name() + "-worker-" + number, () -> work(worker, opened));
        }
        operation = opened;
        openIncarnation = Services.incarnation(machine());
    }

    /** Lists a gap in the summary of the test, once for each topic. */
    public void reportGap(String topic, String text) {
        harness.alarms().remarks.add(new Gap(Gap.Kind.WORKLOAD, topic, text));
    }

    /** Returns whether a failure without a fault is left to further runs, because the pace of this dense run may have caused it. */
    public boolean mayBeDueToPace(String failure) {
        boolean isTolerated = harness.tolerateFailure();
        if (isTolerated) {
            String text = "At the pace of a dense run, operations of " + name() + " fail with "
                    + failure.lines().findFirst().orElse("")
                    + ". If that is common, only rounds with pauses report such a failure, and they can miss a race that needs a sustained load";
            harness.alarms().remarks.add(new Gap(Gap.Kind.LIMIT, "dense pace of " + name(), text));
        }
        return isTolerated;
    }

    public boolean isTestAssertion(AssertionError thrown) {
        return Objects.requireNonNull(operation).isTestAssertion(thrown);
    }

    /** A fault can make the setup of an embedded store fail. After the faults, the run fails if its server exits three times in a row. */
    private void setupFailed(Exception thrown) throws InterruptedException {
        check(thrown);
        Services.logAndSleep("setup failed: " + thrown, 0);
        if (harness.faultsAreActive()) {
            reopen();
            await(Long.MAX_VALUE);
        } else {
            RunningProcess.currentThread().exit(1, false);
        }
    }

    public void start() {
        hasStarted = true;
        startedAt = now();
        usualPace = LightLoad.suits(this) ? new LightLoad(this) : usualPace;
        pace = harness.schedule()
                .dense()
                .<Pace>map(dense -> new DenseRounds(dense, this))
                .orElse(usualPace);
        resume();
    }

    /** Returns whether no fault can explain a response, because the load has not started yet or no fault has begun. The hooks must be disabled. */
    public boolean isCalm() {
        return !hasStarted || harness.isUndisturbed();
    }

    /** Limits the turns that a load has during the faults. The load must have just started. */
    public void limitTurns(int turns) {
        pace = new Pace.Brief(this, pace, turns);
    }

    public Turns turns() {
        return new Turns(
                startedAt,
                usualPace instanceof LightLoad light
                        ? light.period()
                        : settings.interval().toNanos());
    }

    public boolean isLight() {
        return usualPace instanceof LightLoad;
    }

    public boolean hasDenseRoundsLeft() {
        return pace instanceof DenseRounds;
    }

    public void resume() {
        isRunning = true;
        slowdown = 1;
        if (harness.pausesRounds()) {
            startedAt = now(); // the second turn could otherwise follow at once, and exceed the service's limit
        }
        gate.wakeAll();
    }

    /** Stretches the time between two rounds by a factor, until the next {@link #resume}. */
    public void slowDown(int factor) {
        slowdown = factor;
    }

    /** Lets no further operation begin. The threads stay alive, so that the process and its background work do too. */
    public void pause() {
        isRunning = false;
        pace = usualPace;
    }

    /** Returns the operation that has been running longest. */
    public Optional<Call> oldestCall() {
        return workers.stream()
                .map(worker -> worker.call)
                .filter(Objects::nonNull)
                .filter(call -> call.thread().isAlive())
                .reduce((one, other) -> other.start() < one.start() ? other : one);
    }

    public boolean isInProgress(Call call) {
        return call.thread().isAlive() && workers.stream().anyMatch(worker -> call.equals(worker.call));
    }

    /** Returns whether every thread has ended an operation that began at or after the given time. */
    public boolean hasEveryThreadWorkedSince(long time) {
        return workers.stream().allMatch(worker -> worker.lastStart >= time);
    }

    /** Returns the latest time, up to the given one, that precedes the end of each thread's last operation. */
    public long beforeLastOperations(long latest) {
        return workers.stream().mapToLong(worker -> worker.lastEnd - 1).reduce(latest, Math::min);
    }

    private void work(Worker worker, LoadOperation opened) throws InterruptedException {
        while (true) {
            while (!isRunning || isReopening) {
                await(Long.MAX_VALUE);
            }
            boolean isSuccess = true;
            int operations = pace.operationsPerTurn();
            for (int i = 0; i < operations && isSuccess && isRunning && !isReopening; i++) {
                String id = worker.retriedId == null ? nextId() : worker.retriedId;
                worker.retriedId = settings.retries() ? id : null;
                isSuccess = call(worker, opened, id, true);
                worker.retriedId = isSuccess ? null : retriesAtOnce(opened, id) ? id : worker.retriedId;
            }
            worker.failingSince = isSuccess ? -1 : worker.failingSince < 0 ? now() : worker.failingSince;
            if (!isSuccess && settings.isEmbedded() && settings.reopens()) {
                SimThread.simulate(
                        () -> reportGap(
                                "reopening",
                                "The store of " + name()
                                        + " was reopened after each failed operation. Test its continued use with Workload.withoutReopening"));
                reopen();
            }
            pace.awaitTurn(worker);
        }
    }

    /** Returns the current time between two rounds of a thread. */
    long intervalOf(Worker worker) {
        long failing = worker.failingSince < 0 ? 0 : now() - worker.failingSince;
        return Math.max(Math.min(BACKOFF_MAX, 1 + failing / BACKOFF_PERIOD), slowdown)
                * settings.interval().toNanos();
    }

    private static boolean retriesAtOnce(LoadOperation opened, String id) {
        return SimThread.simulate(() -> opened.retriesAtOnce(id));
    }

    /** Most embedded stores must be opened again after an I/O error. */
    private void reopen() {
        if (!isReopening) {
            isReopening = true;
            await(PAUSE_AFTER_FAILURE);
            Services.restart(machine());
        }
    }

    void await(long nanos) {
        SimThread.simulate(() -> gate.await(RunningProcess.currentThread(), nanos, false));
    }

    private String nextId() {
        return SimThread.simulate(() -> interrupted.isEmpty() ? newId() : interrupted.remove());
    }

    /** Returns the ID for a new operation, which counts as attempted from now on. */
    public String newId() {
        return ids.begin(name(), settings.firstNumber());
    }

    /** Starts a further thread that runs the operation for as long as the condition holds. Its failures are expected, because it overloads the pool. */
    public void startProbeThread(BooleanSupplier isProbing) {
        LoadOperation opened = Objects.requireNonNull(operation);
        Worker worker = new Worker();
        workers.add(worker);
        Services.startThread(machine(), name() + "-probe-" + ++probeThreads, () -> {
            while (isProbing.getAsBoolean()) {
                call(worker, opened, nextId(), false);
                await(PROBE_PAUSE);
            }
            SimThread.simulate(() -> workers.remove(worker));
        });
    }

    /** Runs one operation, and returns false if it has failed with an exception. */
    private boolean call(Worker worker, LoadOperation opened, String id, boolean isMeasured)
            throws InterruptedException {
        Call call = new Call(id, now(), heldTime.nanos(), RunningProcess.currentThread());
        worker.call = call;
        if (isMeasured) {
            SimThread.simulate(() -> notifyChecks(check -> check.operationBegan(call)));
        }
        Throwable thrown = null;
        boolean isTestAssertion = false;
        try {
            RunningProcess.runOperation(id, () -> opened.run(id));
        } catch (Exception e) {
            thrown = e;
        } catch (AssertionError e) {
            isTestAssertion = opened.isTestAssertion(e);
            if (isTestAssertion) {
                OperationFailures.assertionFailed(e);
            }
            thrown = e;
        }
        RaceHooks.release(ids, RaceHooks.ANY);
        call.thread().clearInterrupt(); // as a thread pool does between two tasks

        Throwable result = thrown;
        boolean counts = isMeasured && !isTestAssertion;
        SimThread.simulate(() -> end(worker, call, result, counts));
        if (isTestAssertion) {
            await(1); // ends the event, so that a run which stops here shows no later operation
        } else if (thrown != null) {
            failed(call, thrown, isMeasured);
        }
        return thrown == null || isTestAssertion;
    }

    private void end(Worker worker, Call call, @Nullable Throwable thrown, boolean counts) {
        boolean isSuccess = thrown == null;
        worker.call = null;
        worker.lastStart = call.start();
        worker.lastEnd = now();
        if (counts) {
            outcomes.add(call.start(), now(), isSuccess);
        }
        notifyChecks(check -> check.operationEnded(call, thrown, counts));
        if (isSuccess) {
            ids.acknowledge(call.id());
            harness.operationSucceeded();
        }
    }

    private void failed(Call call, Throwable thrown, boolean isMeasured) throws InterruptedException {
        Failure failure = new Failure(call.id(), now(), thrown, thrown.toString());
        lastFailure = failure;
        boolean needsCause = check(thrown) && isMeasured;
        SimThread.simulate(() -> notifyChecks(check -> check.operationFailed(call, failure, needsCause)));
        Services.logAndSleep(call.id() + " failed: " + failure.text(), 0);
    }

    /** Checks an exception for programming errors, unless the test expects it. Returns whether it is an ordinary failure that the test does not expect. */
    private boolean check(Throwable thrown) {
        boolean isExpected = SimThread.simulate(() -> settings.expects(thrown));
        return OperationFailures.check(thrown, isExpected) && !isExpected;
    }
}
