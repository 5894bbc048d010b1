package dev.ariadne.sim.machine;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.disk.DiskTiming;
import dev.ariadne.sim.loading.ClassPath;
import dev.ariadne.sim.loading.ProgramSource;
import dev.ariadne.sim.loading.RewriteOptions;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.process.Supervisor;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.socket.HostNames;
import dev.ariadne.sim.thread.LoopingThreads;
import dev.ariadne.sim.thread.Monitors;
import dev.ariadne.sim.thread.Relay;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.World;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** The machines of one run, and their shared state. */
@Internal
public final class Machines {
    {
        Agent.install(); // must precede the field initializers, which load classes that refer to the hooks
    }

    final Inventory inventory = new Inventory();

    private final World world;
    private final Supervisor supervisor;
    private final SimNetwork network;
    private final TreeMap<Integer, MachineProgram> programs = new TreeMap<>();
    private final HostNames names;

    /** The monitors of objects that the JDK shares between machines. */
    private final Monitors monitors;

    private final Relay relay;
    final ScriptedFaults scriptedFaults;

    final RecordedOperations recorded = new RecordedOperations();

    private @Nullable MachineListener listener;
    private boolean interleavesFields;
    private @Nullable HttpProbe probe;

    public Machines(World world, Supervisor supervisor, SimNetwork network, Schedule schedule) {
        this.world = world;
        this.supervisor = supervisor;
        this.network = network;
        names = new HostNames(world.addresses());

        monitors = new Monitors(world.draws("thread.notify"), true);
        relay = new Relay(world, schedule);
        scriptedFaults = new ScriptedFaults(world);
        world.trace().watch(event -> {
            MachineProcess paused = event.is(EventKind.PAUSE) ? lastProcess((int) event.subject()) : null;
            if (paused != null) {
                paused.threads.recordInterruption();
            }
        });
        ClassPath.load();
    }

    /** Must be called before a machine is added. */
    public void reportTo(MachineListener ofRun) {
        listener = ofRun;
    }

    /** Returns whether the test has injected a fault itself, for example with {@link Machine#kill}. */
    public boolean hasScriptedFaults() {
        return scriptedFaults.hasAny();
    }

    MachineListener listener() {
        return Objects.requireNonNull(listener);
    }

    /** Sets the action that follows each success of an operation in a {@code Recorder}. */
    public void onRecordedSuccess(Runnable action) {
        recorded.onSuccess = action;
    }

    public RecordedCounts recordedCounts() {
        return recorded.counts();
    }

    /** Allows thread switches before field accesses on machines that are added from now on. */
    public void interleaveFields() {
        interleavesFields = true;
    }

    /**
     * Adds a machine, which stays off until it is given a program.
     *
     * @param classes finds the classes of its programs
     */
    public Machine add(String name, ClassLoader classes) {
        int id = nextId();
        names.add(id, name);
        world.trace().name(id, name);
        Machine machine = new Machine(this, id, name);
        MachineProgram program = new MachineProgram(
                machine,
                ProgramSource.of(classes, RewriteOptions.of(relay.schedule(), world.trace(), interleavesFields)));
        programs.put(id, program);
        supervisor.add(id, program, DiskTiming.SSD);
        inventory.addMachine(id, name);
        if (world.trace().keepsAllSteps()) {
            inventory.allSteps().record(each -> supervisor.process(each).disk().faults());
        }
        network.onRequest(sender -> {
            if (sender == id) {
                machine.startupEvent("request", "", world.now());
            }
        });
        return machine;
    }

    private int nextId() {
        return 1
                + supervisor.processes().stream().mapToInt(SimProcess::id).max().orElse(0);
    }

    /**
     * Must be called when the test method has returned.
     *
     * @throws DeadlockError if test code on a machine can never continue
     */
    public void testIsOver() {
        Agent.checkAllClassesRewritten();
        lastProcesses().forEach(MachineProcess::testIsOver);
    }

    /** Keeps the processes from halting in which threads wait for each other in a cycle, and returns whether there are any. */
    public boolean keepProcessesWithCycles() {
        return !lastProcesses().filter(MachineProcess::keepIfInCycle).toList().isEmpty();
    }

    /** Throws a {@link DeadlockError} if threads have waited for each other in a cycle for at least the given time. */
    public void throwIfInCycle(Duration age) {
        lastProcesses().forEach(process -> process.throwIfInCycle(age));
    }

    /** Throws a {@code DeadlockError} if all threads of a machine's process wait for each other. */
    public void throwIfStuck(Machine machine) {
        lastProcesses().filter(process -> process.machine == machine).forEach(MachineProcess::throwIfStuck);
    }

    /** Returns the end of the message of a run that has not ended in time. It names the threads in long loops, and is empty if there are none. */
    public String describeLoops() {
        return lastProcesses()
                .flatMap(process -> LoopingThreads.describe(process.threads).stream())
                .map(text -> "; " + text)
                .collect(Collectors.joining());
    }

    /** Ends the processes of all machines, and releases their threads. */
    public void close() {
        lastProcesses().forEach(MachineProcess::ended);
        relay.end();
    }

    /** See {@link Relay#mostInitializers}. */
    public int mostInitializers() {
        return relay.mostInitializers();
    }

    /** See {@link Relay#describeRunning}. */
    public Optional<String> runningThread() {
        return relay.describeRunning();
    }

    @Nullable
    MachineProcess lastProcess(int id) {
        MachineProgram program = programs.get(id);
        return program == null ? null : program.last();
    }

    private Stream<MachineProcess> lastProcesses() {
        return programs.values().stream().map(MachineProgram::last).filter(Objects::nonNull);
    }

    MachineProgram program(int id) {
        return Objects.requireNonNull(programs.get(id));
    }

    HttpProbe probe() {
        if (probe == null) {
            probe = new HttpProbe(world, supervisor, nextId());
        }
        return probe;
    }

    World world() {
        return world;
    }

    Supervisor supervisor() {
        return supervisor;
    }

    SimNetwork network() {
        return network;
    }

    HostNames names() {
        return names;
    }

    Monitors monitors() {
        return monitors;
    }

    Relay relay() {
        return relay;
    }

    /** Returns the machines and programs of the run so far. */
    public Inventory inventory() {
        inventory.addServers(supervisor.exposed());
        return inventory;
    }
}
