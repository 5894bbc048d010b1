package dev.ariadne.sim.histories;

import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.report.Linearizability;
import dev.ariadne.host.Booted;
import dev.ariadne.host.Program;
import dev.ariadne.sim.harness.Client;
import dev.ariadne.sim.harness.HistoryHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs generated operations under faults, and checks that their history is linearizable. The operations are part of the run's plan, so a failure
 * shrinks them along with the faults.
 *
 * <pre>{@code
 * HistoryWorkload.of(sim, Models.register(), (random, unique) -> random.nextBoolean() ? Call.read("x") : Call.write("x", unique))
 *         .clients(3, call -> call.isRead() ? get(call.key()) : put(call.key(), call.input()))
 *         .run(Faults.usual());
 * }</pre>
 *
 * <p>An operation that ends with an exception is indeterminate: it may take effect at any later time, or never. After the faults, every client must
 * be able to read every key, and every other function must succeed once. Like any workload, clients on machines also get dense runs.
 */
public final class HistoryWorkload {
    /** The number of operations of a fast client in one fault window. A machine gets fewer, because its operations cost much more CPU time. */
    private static final int HOST_OPERATIONS = 300;

    private static final int MACHINE_OPERATIONS = 60;

    /** The number of generated calls from which the final operations are chosen. */
    private static final int SAMPLES = 100;

    /** Generates the operations. It runs before the faults begin, so it cannot depend on their results. */
    @FunctionalInterface
    public interface Generator {
        /** @param unique differs in every call. Write it as the value, which makes the check fast and its report precise. */
        Call next(RandomGenerator random, long unique);
    }

    /** Blocking code that performs one operation on a client's machine. */
    @FunctionalInterface
    public interface Operation {
        /** Returns the operation's output, or null if it has none. */
        @Nullable
        Object perform(Call call) throws Exception;
    }

    /** Runs once on a client's machine, for example to create a connection. */
    @FunctionalInterface
    public interface Setup {
        Operation open() throws Exception;
    }

    private final Sim sim;
    private final HistoryHarness harness;
    private final Model<?> model;
    private final Generator generator;
    private final Recorder history;
    private final List<HostClient<?>> hostClients = new ArrayList<>();

    /** The scripts of the clients on machines, by their names. */
    private final Map<String, @Nullable Script> machineClients = new TreeMap<>();

    /** Null unless the clients on machines run densely. */
    private @Nullable Rounds rounds;

    private long generated;
    private boolean hasRun;

    private HistoryWorkload(Sim sim, Model<?> model, Generator generator) {
        this.sim = sim;
        this.model = model;
        this.generator = generator;
        harness = HistoryHarness.of(sim);
        history = new Recorder(sim.world()::now);
    }

    /** Creates a workload. Add its clients, and then call {@link #run}. */
    public static HistoryWorkload of(Sim sim, Model<?> model, Generator generator) {
        return new HistoryWorkload(sim, model, generator);
    }

    /**
     * Adds event-driven clients, as {@link Sim#startClient} does. Each client has one operation in flight at a time.
     *
     * @param ids the IDs of the new processes
     * @param perform starts an operation on the client's event loop. The client completes the future with the output, or fails it when it gives up.
     */
    public <C extends Booted> HistoryWorkload hostClients(
            List<Integer> ids, Program<C> program, BiFunction<? super C, Call, ? extends CompletionStage<?>> perform) {
        checkNotRun();
        for (int id : ids) {
            hostClients.add(new HostClient<>(sim, id, program, perform, history));
        }
        return this;
    }

    /** Adds client machines that run blocking code. */
    public HistoryWorkload clients(int count, Operation operation) {
        return addMachines(count, () -> operation, operation);
    }

    /** Adds client machines that each create their own objects first. */
    public HistoryWorkload clients(int count, Setup setup) {
        return addMachines(count, setup, setup);
    }

    private HistoryWorkload addMachines(int count, Setup setup, Object testCode) {
        checkNotRun();
        for (int i = 0; i < count; i++) {
            machineClients.put(harness.addClient(client -> work(client, setup.open()), testCode), null);
        }
        return this;
    }

    /** Declares that an operation that ends with this exception has had no effect, and never will. */
    public HistoryWorkload treatAsFailed(Class<? extends Exception> type) {
        history.treatAsFailed(type);
        return this;
    }

    /** Turns the test's dense runs off. Call this method if an operation can wait for a later one. */
    public HistoryWorkload withoutDenseRuns() {
        harness.forbidDenseRuns();
        return this;
    }

    /** Returns the history, to which a test can add its own operations and checks. */
    public Recorder history() {
        return history;
    }

    /**
     * Runs the clients during {@link Sim#run(Faults)}, waits for the final operations, and checks the history.
     *
     * @throws AssertionError if the history is not linearizable
     */
    public void run(Faults faults) {
        runDuring(() -> sim.run(faults));
    }

    /** Like {@link #run(Faults)}, but runs the clients for ten seconds without faults. */
    public void run() {
        runDuring(sim::run);
    }

    private void runDuring(Runnable load) {
        checkNotRun();
        if (hostClients.isEmpty() && machineClients.isEmpty()) {
            throw new IllegalStateException("The history has no clients. Call clients() or hostClients() first.");
        }
        hasRun = true;
        harness.whenLoadBegins(this::start);
        load.run();
        harness.awaitRecovery(
                () -> hostClients.stream().noneMatch(HostClient::isWorking),
                () -> hostClients.stream()
                        .filter(HostClient::isWorking)
                        .map(HostClient::describe)
                        .collect(Collectors.joining()));
        hostClients.forEach(HostClient::reportIfDown);
        Linearizability.assertHolds(model, history, this::reportHardHistory);
    }

    /** The test has not chosen the pace of a dense run, so a history that is too hard for the checker does not fail such a run. */
    private void reportHardHistory(AssertionError error) {
        if (rounds == null) {
            throw error;
        }
        harness.notChecked(
                "The history of a dense run exceeded the checker's budget. Write unique values, or use more keys.");
    }

    private void checkNotRun() {
        if (hasRun) {
            throw new IllegalStateException("This history has already run.");
        }
    }

    /** Generates all operations before any runs, so that the generator has no effect on the schedule of a machine. */
    private void start(long windowNanos) {
        Draws draws = sim.draws("history", sim.world().now());
        FinalCalls finalCalls = new FinalCalls(
                model, Stream.generate(() -> generate(draws)).limit(SAMPLES).toList());
        if (finalCalls.read == null) {
            harness.notChecked("The history has no final reads. Generate Call.read, or override Model.readOnly.");
        }
        // A client that writes learns of a new configuration when its write fails. Only a pure reader shows the lease
        // bug of the chain example.
        boolean hasReader = hostClients.size() + machineClients.size() > 1 && draws.nextBoolean();
        List<Script> scripts = new ArrayList<>();
        hostClients.forEach(client -> scripts.add(new Script(sim, client.name(), finalCalls)));
        machineClients.keySet().forEach(name -> scripts.add(new Script(sim, name, finalCalls)));
        List<Script> onMachines = scripts.subList(hostClients.size(), scripts.size());
        onMachines.forEach(script -> machineClients.put(script.client, script));
        rounds = harness.denseSchedule()
                .filter(any -> !onMachines.isEmpty())
                .map(schedule -> new Rounds(sim, schedule, onMachines, draws, windowNanos / MACHINE_OPERATIONS))
                .orElse(null);
        for (int index = 0; index < scripts.size(); index++) {
            Script script = scripts.get(index);
            Call onlyRead = hasReader && index == scripts.size() - 1 ? finalCalls.read : null;
            if (index < hostClients.size()) {
                fill(script, draws, windowNanos, HOST_OPERATIONS, onlyRead);
                hostClients.get(index).start(script);
            } else if (rounds == null) {
                fill(script, draws, windowNanos, MACHINE_OPERATIONS, onlyRead);
            } else {
                Stream.generate(() -> generate(draws))
                        .limit(rounds.operationsPerClient())
                        .forEach(call -> script.add(0, call));
            }
        }
        if (rounds != null) {
            harness.addRounds(rounds);
        }
    }

    /** @param onlyRead null unless the client only reads */
    private void fill(Script script, Draws draws, long windowNanos, int operations, @Nullable Call onlyRead) {
        long meanPause = 100 + windowNanos / operations;
        for (long total = 0; total < windowNanos; ) {
            // Half of the operations follow their predecessor closely, so that they see a write that is still
            // spreading.
            long pause = 1 + draws.nextLong(draws.nextBoolean() ? meanPause / 50 : 4 * meanPause);
            Call call = generate(draws);
            script.add(pause, onlyRead == null ? call : onlyRead.withKey(call.key()));
            total += pause;
        }
    }

    private Call generate(RandomGenerator random) {
        return Objects.requireNonNull(generator.next(random, ++generated), "the generator has returned null");
    }

    private void work(Client client, Operation operation) throws InterruptedException {
        Script script = machineClients.get(client.name());
        if (script == null) {
            throw new IllegalStateException("The clients of a history need HistoryWorkload.run instead of sim.run.");
        }
        if (rounds != null) {
            while (rounds.hasRoundsLeft()) {
                rounds.awaitNext();
                for (Script.Step step = script.nextOfRound(); step != null; step = script.nextOfRound()) {
                    perform(client, operation, script, step);
                }
            }
            script.endRounds();
        }
        for (Script.Step step = script.next(); step != null; step = script.next()) {
            perform(client, operation, script, step);
        }
    }

    private void perform(Client client, Operation operation, Script script, Script.Step step)
            throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(step.at() - sim.world().now());
        Call call = step.call();
        if (call == null) {
            return;
        }
        harness.operationStarts(step.at());
        client.attempt(() -> {
            Recorder.Result<?> result = history.call(
                    client.id(),
                    call.key(),
                    call.function(),
                    call.input(),
                    () -> Values.normalize(operation.perform(call)));
            if (rounds != null && result.outcome() == Outcome.UNKNOWN && !call.isRead()) {
                rounds.countIndeterminateWrite();
            }
            Exception failure = result.exception();
            script.completed(failure);
            if (failure != null) {
                throw failure;
            }
        });
    }
}
