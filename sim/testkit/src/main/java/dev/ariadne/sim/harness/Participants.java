package dev.ariadne.sim.harness;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.Resources;
import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Machines;
import dev.ariadne.sim.machine.RecordedCounts;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.nemesis.FaultWindow;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.schedule.DenseSchedule;
import dev.ariadne.sim.schedule.HeldTime;
import dev.ariadne.sim.thread.AwaitedTasks;
import dev.ariadne.sim.workload.Workload;
import dev.ariadne.sim.workload.Workloads;
import dev.ariadne.sim.workload.load.Phase;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The servers and clients of a run. It starts them in order, injects faults while the clients work, and waits for the servers and the clients. */
final class Participants {
    static final String TIMEOUT_REMEDY = "\nIf it only needs more time, raise the limit with sim.timeout.";

    /** The time for which workloads and histories run if the test requests no faults. */
    private static final Duration LOAD_WITHOUT_FAULTS = Duration.ofSeconds(10);

    /** Every process has its three standard streams open. */
    private static final int STANDARD_STREAMS = 3;

    final BootOrder bootOrder = new BootOrder();
    /** The databases and brokers that are not in the boot order. */
    final List<Machine> dependencies = new ArrayList<>();

    private final Sim sim;
    private final List<Machine> unstartedServers = new ArrayList<>();
    private final Queue<Runnable> preparations = new ArrayDeque<>();
    private final List<Client> clients = new ArrayList<>();
    final ProgramExits programExits;
    final Workloads workloads;
    private final WorkloadMachines workloadMachines;

    /** The clients that the next run starts, each with the action that starts it. */
    private final Map<Client, Runnable> unstartedClients = new LinkedHashMap<>();

    private Duration timeout = Duration.ofMinutes(2);
    private @Nullable FaultWindow window;
    private boolean isRunning;
    private boolean clientsAreRunning;
    private boolean awaitsServers;
    private boolean requiresFaults;
    private boolean hasServerExited;
    private long requests;

    /** Whether the last call of {@link #run} is in progress or has thrown. */
    boolean hasIncompleteRun;

    Participants(Sim sim) {
        this.sim = sim;
        programExits = new ProgramExits(sim);
        workloads = new Workloads(new WorkloadHarness(sim));
        workloadMachines = new WorkloadMachines(sim, workloads);
    }

    void timeout(Duration time) {
        checkArgument(!time.isNegative() && !time.isZero(), "The timeout must be positive, but is %s.", time);
        timeout = time;
    }

    Duration timeout() {
        return timeout;
    }

    List<Machine> servers() {
        return sim.simulator.added.stream()
                .filter(machine -> Services.isServer(machine) && !Services.isHeldDown(machine))
                .toList();
    }

    Machine server(Machine machine, JavaProgram program, List<String> arguments) {
        Services.installServer(machine, program, arguments);
        unstartedServers.add(machine);
        return machine;
    }

    Machine server(Machine machine, Task code) {
        Services.installServer(machine, code);
        unstartedServers.add(machine);
        return machine;
    }

    Machine toolServer(Machine machine, Task code) {
        Services.installToolServer(machine, code);
        unstartedServers.add(machine);
        return machine;
    }

    Cluster cluster(String name, int size, JavaProgram program, Function<Cluster.Node, List<String>> arguments) {
        checkArgument(size >= 1, "The cluster %s needs at least one node, but its size is %s.", name, size);
        List<Machine> machines = new ArrayList<>();
        for (int index = 1; index <= size; index++) {
            machines.add(sim.simulator.machine(name + index));
        }
        return new Cluster(machines).forEach(node -> server(node.machine(), program, arguments.apply(node)));
    }

    /**
     * Adds a client.
     *
     * @param name null for a numbered name
     * @param testCode the object that the test passed, whose classes the client uses
     */
    Machine client(@Nullable String name, Client.Code code, Object testCode) {
        int id = clients.size() + 1;
        String own = name == null ? nextClientName() : name;
        TestMachine test = sim.simulator.testMachine;
        Machine machine = test == null ? sim.simulator.machine(own) : test.machine();
        Client client = new Client(id, own, machine, new WorkloadHarness(sim));
        Runnable start;
        if (test == null) {
            Services.installClient(machine, () -> client.run(code), testCode);
            start = () -> Services.startFirstTime(machine);
        } else { // the test's objects, such as a connection pool, work only in the process that created them
            start = () -> Services.startThread(machine, own, () -> client.run(code));
        }
        clients.add(client);
        if (clientsAreRunning) {
            start.run();
        } else {
            unstartedClients.put(client, start);
        }
        return machine;
    }

    String nextClientName() {
        return "client" + (clients.size() + 1);
    }

    /** @param testCode the object that the test passed, whose classes the workload uses */
    Workload workload(String name, Workload.Setup setup, Object testCode) {
        checkNotRunning(name);
        return workloadMachines.addClient(name, setup, testCode);
    }

    Workload embeddedWorkload(String name, Workload.Setup setup) {
        checkNotRunning(name);
        Workload workload = workloadMachines.addServer(name, setup);
        unstartedServers.add(workload.machine());
        return workload;
    }

    private void checkNotRunning(String name) {
        checkState(!isRunning, "sim.run has already begun, so it cannot run the workload %s. Add it earlier.", name);
    }

    <T extends @Nullable Object> T call(Client.Query<T> query, Object testCode) {
        ServerHarness.of(sim).beforeNetworkQuery();
        List<T> result = new ArrayList<>();
        client(null, client -> result.add(query.call(client)), testCode);
        run(null, false); // a call between adding a workload and running it prepares the data
        return result.get(0);
    }

    void beforeServersStart(Runnable action) {
        preparations.add(action);
    }

    /** Starts the servers that were added since simulated time last passed. */
    void startServers() {
        while (!preparations.isEmpty()) {
            preparations.remove().run();
        }
        unstartedServers.forEach(Services::startFirstTime);
        unstartedServers.clear();
        TestMachine test = sim.simulator.testMachine; // its connections wait for new servers
        bootOrder.enforce(
                sim.simulator.added.stream().filter(machine -> test == null || !machine.equals(test.machine())));
    }

    boolean faultsAreActive() {
        return window != null;
    }

    /** Returns whether {@link #startServers} may have work to do. */
    boolean hasPendingStarts() {
        return hasUnstartedServers() || !preparations.isEmpty() || bootOrder.hasUnfinishedBoots();
    }

    boolean hasUnstartedServers() {
        return !unstartedServers.isEmpty();
    }

    /** Returns whether a call of {@link #run} is in progress. */
    boolean isRunning() {
        return isRunning;
    }

    void run(@Nullable Faults faults) {
        run(faults, !workloads.names().isEmpty());
        sim.simulator.added.forEach(Resources::checkSockets);
        sim.simulator.stopIfViolated();
    }

    private void run(@Nullable Faults faults, boolean hasWorkloads) {
        isRunning = true;
        try {
            hasIncompleteRun = true;
            runClients(faults, hasWorkloads);
            hasIncompleteRun = false;
        } finally {
            isRunning = false;
        }
    }

    private void runClients(@Nullable Faults requested, boolean hasWorkloads) {
        RunProgress progress = sim.simulator.progress;
        boolean learnsEffects = hasWorkloads && workloads.learnEffects();
        progress.beginSetup();
        if (requested != null && !learnsEffects && FaultWindow.coversStartup(requested)) {
            startUnderFaults(resolve(requested));
        } else {
            awaitReady();
        }
        sim.simulator.meter.booted(servers());
        if (hasWorkloads) {
            workloadMachines.open(timeout);
        }
        boolean hasRaced = hasWorkloads && workloads.prepareEffects(restartableBy(requested));
        Faults faults = requested == null || hasRaced ? null : resolve(requested);
        List<Machine> starting = machinesOfUnstartedClients();
        List<Runnable> starts = List.copyOf(unstartedClients.values());
        boolean hasClients = !starting.isEmpty();
        BooleanSupplier isActive =
                () -> !hasClients || hasWorkloads || !unfinished().isEmpty();
        window = faults == null ? null : sim.simulator.faults.openWindow(faults, starting, isActive);
        HistoryHarness histories = sim.simulator.histories;
        boolean hasHistory = histories.isDue();
        if (hasWorkloads || hasHistory || (hasClients && clients.size() == starts.size())) {
            sim.simulator.schedule().restart(); // the servers' startup has used up the initial rate of holds
        }
        unstartedClients.clear();
        clientsAreRunning = true;
        histories.beginLoad(
                window == null
                        ? LOAD_WITHOUT_FAULTS.toNanos()
                        : window.endNanos() - sim.world().now());
        starts.forEach(Runnable::run);
        progress.endSetup();
        progress.enter(() -> Phase.of("clients"));
        if (hasWorkloads) {
            workloads.start();
        }
        if (hasWorkloads || !histories.rounds.isEmpty()) {
            sim.simulator.schedule.dense().ifPresent(this::awaitDenseRounds);
        }
        if (window != null) {
            FaultWindow open = window;
            sim.simulator.meter.measureWindow(() -> runUnderFaults(open, isActive));
            histories.endLoad();
            awaitReady();
        } else if (hasWorkloads || hasHistory) {
            sim.runFor(hasRaced && !hasHistory ? Duration.ZERO : LOAD_WITHOUT_FAULTS);
            histories.endLoad();
            sim.simulator.schedule().calm();
        }
        if (hasWorkloads) {
            workloads.finish(
                    sim.simulator.schedule.dense().isPresent()
                            ? "the dense rounds ended"
                            : hasRaced
                                    ? "the races ended"
                                    : faults == null ? "the first ten seconds of the load" : "the faults ended");
        }
        awaitClients(faults == null ? "" : " of the end of all faults");
        clientsAreRunning = false;
        awaitReady();
    }

    /** Returns the user's servers that the faults can restart. */
    private List<Machine> restartableBy(@Nullable Faults faults) {
        return servers().stream()
                .filter(server -> faults != null && FaultWindow.canRestart(resolve(faults), server))
                .filter(server -> RunningProcess.of(server)
                        .filter(RunningProcess::isInfrastructure)
                        .isEmpty())
                .toList();
    }

    private void awaitDenseRounds(DenseSchedule dense) {
        sim.nemesis()
                .history()
                .windows()
                .forEach(each -> dense.limitStalls(each.space().timing().outageLimit()));
        // The recovery and the rest of the test get most of the budget.
        Budget budget = sim.simulator.budget;
        workloads.awaitDenseRounds(
                dense,
                sim.simulator.histories.rounds,
                (budget.events() - sim.world().steps()) / 4,
                (budget.nanos() - sim.world().now()) / 4);
        // The last stall of a background thread can outlast all operations.
        HeldTime held = sim.simulator.schedule.heldTime();
        while (dense.isCalm() && held.hasStalledSince(sim.world().now())) {
            sim.runFor(Duration.ofMillis(100));
        }
    }

    private List<Machine> machinesOfUnstartedClients() {
        return Stream.concat(unstartedClients.keySet().stream().map(Client::machine), workloads.clients().stream())
                .distinct()
                .toList();
    }

    /** Returns whether a server or an event-driven program has written a file. A database does not count, because it is not under test. */
    boolean hasWrittenFiles() {
        for (SimProcess process : sim.supervisor().processes()) {
            if (process.disk().faults().hasWritten()
                    && !sim.supervisor().isSpared(process.id())
                    && !isDependency(process.id())) {
                return true;
            }
        }
        return false;
    }

    private boolean isDependency(int id) {
        return sim.simulator.added.stream()
                .anyMatch(machine ->
                        machine.id() == id && (bootOrder.isInfrastructure(machine) || dependencies.contains(machine)));
    }

    /** Chooses the usual faults for the parts that the test has used so far. */
    private Faults resolve(Faults faults) {
        List<SimProcess> programs = sim.supervisor().processes().stream()
                .filter(process -> sim.simulator.added.stream().noneMatch(machine -> machine.id() == process.id()))
                .filter(process -> process.isEventDriven() || !sim.supervisor().isSpared(process.id()))
                .toList();
        List<SimProcess> exposed = programs.stream()
                .filter(process -> !sim.supervisor().isSpared(process.id()))
                .toList();
        boolean usesDisk = workloads.hasEmbedded()
                || hasWrittenFiles()
                || exposed.stream()
                        .anyMatch(process -> Stream.of(DiskCall.values())
                                .anyMatch(call -> process.disk().faults().calls(call) > 0))
                || servers().stream()
                        .flatMap(server -> RunningProcess.of(server).stream())
                        .anyMatch(process -> !process.isInfrastructure()
                                && process.openFiles().size() > STANDARD_STREAMS);
        return FaultWindow.resolve(
                sim.simulator.hasMachines()
                        ? faults
                        : FaultWindow.forDatagrams(
                                faults, programs.size() > 1 && !sim.nemesis().hasOrderedLinks()),
                servers().size()
                                + machinesOfUnstartedClients().size()
                                + exposed.size()
                                + sim.nemesis().clientPrograms().size()
                        > 1,
                usesDisk);
    }

    /** Injects faults until the servers are ready. They end early if a server exits, because a server that cannot start would only repeat that. */
    private void startUnderFaults(Faults faults) {
        startServers();
        if (notReady().isEmpty()) {
            return;
        }
        FaultWindow startup = sim.simulator.faults.openStartupWindow(faults, machinesOfUnstartedClients());
        hasServerExited = false;
        Waits.poll(sim, timeout, () -> notReady().isEmpty() || hasServerExited);
        sim.simulator.faults.closeStartupWindow(startup);
        sim.simulator.added.forEach(Services::restartIfStopping);
        awaitReady();
        sim.simulator.faults.awaitPlannedEndOfStartup();
    }

    private void runUnderFaults(FaultWindow open, BooleanSupplier isActive) {
        requiresFaults = true;
        long start = sim.world().now();
        double length = Math.max(1, open.endNanos() - start);
        sim.simulator.progress.enter(() -> new Phase("faults", (sim.world().now() - start) / length));
        Waits.pollAnywhere(
                sim,
                Duration.ofNanos(open.endNanos() - sim.world().now()),
                () -> !isActive.getAsBoolean() && !open.isRollingOut());
        Overrun.await(sim, open, sim.simulator.budget, isActive);
        window = open.isRollingOut() ? open : null;
        sim.simulator.faults.closeWindow(open);
        sim.simulator.added.forEach(Services::restartIfStopping);
        while (open.isRollingOut()) {
            awaitReady();
            sim.runFor(Duration.ofMillis(10));
        }
        window = null;
    }

    void awaitReady() {
        startServers();
        for (Machine machine : sim.simulator.added) {
            String reason = Services.failedStart(machine);
            if (reason != null) {
                throw sim.simulator.stop(FailureType.SERVER_EXITED.label, reason);
            }
        }
        awaitsServers = true;
        boolean isReady = Waits.poll(sim, timeout, () -> notReady().isEmpty());
        awaitsServers = false;
        if (!isReady) {
            List<Machine> late = notReady();
            String reasons = late.stream()
                    .map(machine -> machine.name() + " was not ready within " + Waits.seconds(timeout) + ": "
                            + Services.whyNotReady(machine) + ".")
                    .collect(Collectors.joining("\n"));
            String explanation = late.stream()
                    .flatMap(machine -> Services.mainFailure(machine).stream())
                    .findFirst()
                    .map(sentence -> "\n" + sentence)
                    .orElse(TIMEOUT_REMEDY);
            throw sim.simulator.stop(
                    Waits.SERVER_NOT_READY,
                    reasons + explanation + Services.lastLogLines(late.get(0)) + Services.denials(late));
        }
    }

    private List<Machine> notReady() {
        return sim.simulator.added.stream()
                .filter(machine -> Services.whyNotReady(machine) != null)
                .toList();
    }

    private void awaitClients(String since) {
        if (Waits.pollAnywhere(sim, timeout, () -> unfinished().isEmpty())) {
            return;
        }
        List<Client> late = unfinished();
        List<Machine> machines = late.stream().map(Client::machine).distinct().toList();
        Exception failure = late.get(0).lastFailure();
        Optional<AwaitedTasks> tasks = late.stream()
                .flatMap(client -> client.unfinishedTasks().stream())
                .findFirst();
        String detail = names(late) + " did not finish within " + Waits.seconds(timeout) + since + "."
                + Waits.states(machines)
                + tasks.map(AwaitedTasks::describe).orElse("")
                + (failure == null
                        ? Waits.noteOnReads(machines)
                        : "\nThe last operation of " + late.get(0).name() + " failed with " + failure)
                + (Waits.areDeadlocked(machines) ? "" : TIMEOUT_REMEDY) + sim.simulator.denials();
        AssertionError ofClient = new AssertionError(detail);
        late.get(0).stack().ifPresent(ofClient::addSuppressed);
        sim.simulator.checks.violated(
                Waits.UNFINISHED_CLIENT,
                detail,
                tasks.isPresent() ? new Alarm(detail, tasks.get().decisiveStack(), null) : ofClient);
        throw new Stopped(detail);
    }

    private List<Client> unfinished() {
        return clients.stream()
                .filter(client -> !client.isFinished() && !unstartedClients.containsKey(client))
                .filter(client -> !Services.isHeldDown(client.machine()))
                .toList();
    }

    /** Must be called when a process has exited. */
    void exited(int id) {
        if (requiresFaults && sim.simulator.added.stream().noneMatch(machine -> machine.id() == id)) {
            programExits.exited(sim.supervisor().process(id));
        }
        for (Machine machine : sim.simulator.added) {
            hasServerExited |= machine.id() == id && Services.hasFailed(machine);
            String reason = machine.id() == id ? Services.exited(machine, awaitsServers, hasFaults()) : null;
            if (reason != null) {
                sim.simulator.violated(FailureType.SERVER_EXITED.label, reason + Services.lastLogLines(machine));
            }
        }
        for (Machine machine : workloads.clients()) {
            if (machine.id() == id) {
                sim.simulator.violated(Waits.UNFINISHED_CLIENT, machine.name() + " exited during its workload.");
            }
        }
        for (Client client : unfinished()) {
            if (client.machine().id() == id) {
                sim.simulator.violated(Waits.UNFINISHED_CLIENT, client.name() + " exited before its code returned.");
            }
        }
    }

    /** Must be called when the test has returned. */
    void testIsOver() {
        if (requiresFaults) {
            programExits.testIsOver(timeout);
        }
    }

    /** Returns whether faults may be active. Before a run starts its clients, they are the faults of the startup. */
    private boolean hasFaults() {
        return window != null || (isRunning && !clientsAreRunning) || sim.simulator.faults.hasUnhealedFaults();
    }

    /** Must be called when test code on a machine sends a request. */
    void requestSent(int sender) {
        requests++;
        if (window != null) {
            window.requestSent(sender);
        }
    }

    void operationSucceeded() {
        if (window != null) {
            window.operationSucceeded();
        }
    }

    /** Returns a message if the test has added clients and has not run them, or else null. */
    @Nullable
    String unstartedClients() {
        if (!workloads.names().isEmpty()) {
            return "The workload " + String.join(", ", workloads.names()) + " never ran. Call sim.run after adding it.";
        }
        return unstartedClients.isEmpty()
                ? null
                : "The code of " + names(unstartedClients.keySet()) + " never ran. Call sim.run after adding clients.";
    }

    boolean requiresFaults() {
        return requiresFaults;
    }

    OperationCounts operationCounts(@Nullable Machines machines) {
        long completed = workloads.count(true)
                + clients.stream().mapToLong(Client::succeeded).sum();
        long failed = workloads.count(false)
                + clients.stream().mapToLong(Client::failed).sum();
        RecordedCounts recorded = machines == null ? RecordedCounts.NONE : machines.recordedCounts();
        return new OperationCounts(requests, completed, failed, recorded);
    }

    private static String names(Collection<Client> some) {
        return some.stream().map(Client::name).collect(Collectors.joining(", "));
    }
}
