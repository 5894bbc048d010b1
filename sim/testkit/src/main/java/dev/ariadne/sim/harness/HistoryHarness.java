package dev.ariadne.sim.harness;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.schedule.DenseSchedule;
import dev.ariadne.sim.schedule.Switch;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.workload.load.ClientRounds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Keeps the operations of a history in the plan of a run, and gives their workload access to the run. The first word of an operation names its client. */
@Internal
public final class HistoryHarness {
    private final Simulator simulator;
    private final Set<String> clients = new TreeSet<>();
    private final Set<String> programs = new TreeSet<>();
    private final List<TimedOperation> operations = new ArrayList<>();
    private final List<LongConsumer> starts = new ArrayList<>();
    private final SortedMap<Long, SwitchPasses> switchPasses = new TreeMap<>();

    /** The dense rounds of the current load. */
    final List<ClientRounds> rounds = new ArrayList<>();

    private boolean hasLoadWithoutFaults;
    private boolean hasMachineClients;
    private boolean allowsDenseRuns = true;

    HistoryHarness(Simulator simulator) {
        this.simulator = simulator;
    }

    public static HistoryHarness of(Sim sim) {
        return sim.simulator.histories;
    }

    /** Adds a client machine with a numbered name, and returns that name. */
    public String addClient(Client.Code code, Object testCode) {
        String name = simulator.participants.nextClientName();
        simulator.participants.client(name, code, testCode);
        hasMachineClients = true;
        return name;
    }

    /** Declares an event-driven client, whose history must run before the test ends. */
    public void addProgram(String client) {
        programs.add(client);
    }

    void checkProgramsHaveRun() {
        if (!clients.containsAll(programs)) {
            simulator.violated(
                    "Client never started",
                    "The history never ran. Call HistoryWorkload.run after adding its clients.");
        }
    }

    /** Reports an event-driven client that was down before its last operation. Only the test may stop a client. */
    public void clientIsDown(String client, SimProcess process) {
        if (simulator.participants.programExits.hasHalted(process)) {
            throw simulator.stop(Waits.UNFINISHED_CLIENT, client + " has halted before the end of its operations.");
        }
        notChecked("The history lacks some final operations, because " + client + " was down after the faults.");
    }

    /** Returns whether a history has clients on machines. Only such a history can run densely. */
    boolean hasMachineClients() {
        return hasMachineClients;
    }

    boolean allowDenseRuns() {
        return allowsDenseRuns;
    }

    public void forbidDenseRuns() {
        allowsDenseRuns = false;
    }

    /** Returns nothing unless the run is dense. */
    public Optional<DenseSchedule> denseSchedule() {
        return simulator.schedule.dense();
    }

    public boolean pausesRounds() {
        return simulator.spec.pausesRounds();
    }

    /** Makes the run wait for dense rounds. Call this method when the load begins. */
    public void addRounds(ClientRounds added) {
        rounds.add(added);
    }

    /**
     * Runs an action when the next load begins, before the clients on machines start. The load lasts as long as the fault window, if there is one.
     *
     * @param action receives the length of the load in nanoseconds
     */
    public void whenLoadBegins(LongConsumer action) {
        starts.add(action);
    }

    /** Returns whether a history waits for the next load. */
    boolean isDue() {
        return !starts.isEmpty();
    }

    void beginLoad(long nanos) {
        hasLoadWithoutFaults = isDue() && !simulator.participants.faultsAreActive();
        if (!starts.isEmpty() && !simulator.hasMachines()) { // the threads of machines never keep their exact times
            simulator.world.keyLatenciesByTime();
        }
        starts.forEach(action -> action.accept(nanos));
        starts.clear();
    }

    void endLoad() {
        hasLoadWithoutFaults = false;
        rounds.clear();
    }

    /** Returns whether the final operations are not due yet. */
    public boolean isUnderLoad() {
        return hasLoadWithoutFaults || simulator.participants.faultsAreActive();
    }

    /** Must be called when a client on a machine starts an operation that has the given time in the plan. */
    public void operationStarts(long time) {
        SimThread.simulate(() -> {
            List<TimedFault> lines = Switches.of(simulator.spec.given());
            if (!lines.isEmpty() && lines.size() <= SwitchPasses.SWITCHES_MAX && !switchPasses.containsKey(time)) {
                List<Switch> planned = lines.stream()
                        .map(line -> Switches.fromLine(line.fault()))
                        .toList();
                switchPasses.put(time, SwitchPasses.of(simulator.schedule, planned));
            }
        });
    }

    /** Returns the passes at each {@link #operationStarts start}, by its time in the plan. The result is empty unless the plan has a few switches. */
    public SortedMap<Long, SwitchPasses> switchPasses() {
        return switchPasses;
    }

    /** Returns the time from which the run generates its operations. The given plan lists the earlier ones. */
    public long generatesFrom() {
        Plan given = simulator.faults.given;
        return given.listsOperations() || !given.operations().isEmpty() ? simulator.spec.generatesFrom() : 0;
    }

    /** Declares a client, and returns the operations that the given plan lists for it. */
    public List<TimedOperation> listedFor(String client) {
        clients.add(client);
        return simulator.faults.given.operations().stream()
                .filter(line -> line.at() < generatesFrom() && clientOf(line).equals(client))
                .toList();
    }

    private static String clientOf(TimedOperation line) {
        int end = line.operation().indexOf(' ');
        return end < 0 ? line.operation() : line.operation().substring(0, end);
    }

    public void addToPlan(TimedOperation line) {
        operations.add(line);
    }

    /** Returns the plan of the run with its operations. */
    Plan complete(Plan plan) {
        operations.sort(Comparator.comparingLong(TimedOperation::at));
        return clients.isEmpty()
                ? plan
                : plan.withKnob(Knob.LISTED_OPERATIONS, "true").withOperations(operations);
    }

    /** Describes an operation of the given plan whose client the test does not have. */
    Optional<String> findUnusableLine() {
        return simulator.faults.given.operations().stream()
                .filter(line -> !clients.isEmpty() && !clients.contains(clientOf(line)))
                .findFirst()
                .map(line -> "The plan has an operation of " + clientOf(line) + ", but the clients are "
                        + String.join(", ", clients) + ".");
    }

    public Error rejectPlan(String reason) {
        return simulator.stop(Simulator.UNUSABLE_PLAN, reason);
    }

    /** Waits for the end of the final operations, and raises an alarm if the run's timeout passes first. */
    public void awaitRecovery(BooleanSupplier isOver, Supplier<String> openOperations) {
        Duration timeout = simulator.participants.timeout();
        if (Waits.poll(simulator.sim, timeout, isOver)) {
            return;
        }
        simulator.alarms.raiseFatal(
                GenericCheck.RECOVERY,
                "The system has not recovered within " + Waits.seconds(timeout) + " of the end of all faults."
                        + openOperations.get() + Participants.TIMEOUT_REMEDY);
        simulator.stopIfViolated();
    }

    /** Fails the run because of a programming error in a client. */
    public void uncaught(String client, Throwable error) {
        simulator.checks.violated(FailureType.UNCAUGHT.label, client + ": " + error, error);
    }

    public void notChecked(String text) {
        simulator.notChecked(text);
    }
}
