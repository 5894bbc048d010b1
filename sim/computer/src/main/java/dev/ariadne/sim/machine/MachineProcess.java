package dev.ariadne.sim.machine;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.file.SimFiles;
import dev.ariadne.sim.hook.FileCalls;
import dev.ariadne.sim.hook.NetCalls;
import dev.ariadne.sim.hook.memory.GarbageHooks;
import dev.ariadne.sim.hook.process.SignalHooks;
import dev.ariadne.sim.hook.thread.ThreadGroupHooks;
import dev.ariadne.sim.loading.ProgramSpace;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.observe.HistoryLog;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.process.Booted;
import dev.ariadne.sim.process.Deputy;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.schedule.Steps;
import dev.ariadne.sim.socket.Sockets;
import dev.ariadne.sim.stack.NetworkStack;
import dev.ariadne.sim.thread.ActivityRecorder;
import dev.ariadne.sim.thread.Denial;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Threads;
import dev.ariadne.sim.thread.WaitCycle;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.Origin;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A process of a machine: one incarnation of its program, from {@code main} to its exit or crash. */
final class MachineProcess extends JdkState implements Booted {
    final ThreadedHost host;
    final Threads threads;
    private final ActivityRecorder activities;
    final Sockets sockets;
    private final MachineProgram program;
    final Machine machine;
    final Body body;
    final ProgramSpace space;
    final UserClasses userClasses;
    private final ProcessExit shutdown;
    private final ThreadGroup group;

    private final ProcessListener listener;
    final Failures failures;

    private final long startEpochMillis;
    private final long startNanos;
    private final List<String> allowedNativeCode;
    private final MachineFiles files;
    private final UnflushedBuffers buffers;

    /** Shared by all processes of the machine; null unless the run is traced. */
    private final @Nullable PowerLossComparison powerLosses;

    private final Map<String, String> environment;
    private Properties properties;
    private PrintStream out;
    private PrintStream err;
    private final PrintStream firstErr;

    private boolean wasAskedToStop;
    private boolean isOver;

    private @Nullable SimThread main;

    /** The exit status if the process ends without a call of {@code exit}. */
    private int status;

    /** Describes the exception that has ended the main thread. Other threads can keep the process alive. */
    @Nullable
    String mainFailure;

    MachineProcess(MachineProgram program, Machine machine, ThreadedHost host) {
        super(
                host.draws("machine.hashes").nextLong(),
                Draws.of(machine.machines().world().seed(), "machine.salt").nextLong());
        this.program = program;
        this.machine = machine;
        this.host = host;
        threads = new Threads(
                host, this, machine.machines().monitors(), machine.machines().relay());
        body = machine.body();
        space = body.takeSpace(program.source());
        userClasses = new UserClasses(space, body);
        machine.machines()
                .inventory
                .addProcess(entryClass(), space.program(), machine.properties().get(SimOption.LINUX_PROGRAM.property));
        activities = threads.activities();
        SimNetwork network = machine.machines().network();
        sockets = new Sockets(host, machine.machines().names(), activities, () -> network.requestSent(host.id()));
        sockets.limitBusyLoops(machine.loopsPerSecond());
        sockets.route(machine.routing);
        failures = new Failures(host, machine.name(), activities);
        if (body instanceof Body.Installed installed && installed.installation().jar() != null) {
            OutdatedJar.describe(installed.installation().jar())
                    .ifPresent(machine.machines().listener()::differs);
        }
        listener = machine.machines().listener().started(new RunningProcess(this));
        statics().put(HistoryLog.KEY, machine.machines().recorded.listenerOf(host.id()));
        group = ThreadGroupHooks.createMainGroup();
        allowedNativeCode = machine.allowedNativeCode();
        startNanos = host.worldNow();
        startEpochMillis = program.epochNanos(host.now()) / 1_000_000;
        properties = SystemProperties.of(body, space.program().classPath(), machine.properties());
        environment =
                Collections.unmodifiableMap(SystemProperties.environment(body, machine.name(), machine.environment()));
        Output standard = new Output(host, "out", line -> printed("out", line));
        Output errors = new Output(host, "err", line -> printed("err", line));
        out = standard.print();
        err = errors.print();
        firstErr = err;
        files = new MachineFiles(machine, host, space, standard, errors, activities);
        buffers = new UnflushedBuffers(host, files);
        MachineProcess previous = program.last();
        if (previous != null) {
            powerLosses = previous.powerLosses;
        } else {
            powerLosses = activities.isOn()
                    ? PowerLossComparison.start(machine.machines().world(), host.id(), host.disk())
                    : null;
        }
        shutdown = new ProcessExit(host, threads, sockets, this::beforeHalt);
    }

    @Override
    public String name() {
        return machine.name();
    }

    /** Returns the exit status, once the process has begun to exit. */
    OptionalInt exitStatus() {
        return shutdown.exitStatus();
    }

    boolean wasAskedToStop() {
        return wasAskedToStop;
    }

    /** Returns the simulated time since the process started, regardless of its machine's clock. */
    long ageNanos() {
        return host.worldNow() - startNanos;
    }

    NetworkStack stack() {
        return sockets.stack();
    }

    @Override
    public boolean isUserClass(String name) {
        return userClasses.contain(name);
    }

    @Override
    public boolean isBesideEntryClass(String name) {
        return userClasses.isBesideEntryClass(name);
    }

    @Override
    public Optional<byte[]> userClassFile(String className) {
        return userClasses.fileOf(className);
    }

    @Override
    public long checksumOf(String className) {
        return userClasses.checksumOf(className);
    }

    String entryClass() {
        return body.entryClass();
    }

    @Override
    public Steps allSteps() {
        return machine.machines().inventory.allSteps();
    }

    @Override
    public boolean runsTestCode() {
        return body instanceof Body.Code || body instanceof TestProcess;
    }

    @Override
    public boolean isUnderTest() {
        return !entryClass().startsWith("dev.ariadne.sim.") || entryClass().startsWith("dev.ariadne.sim.junit.");
    }

    /** Reports the static state that this process inherits from the previous one. */
    void reportSharedState() {
        space.inheritSharedState().forEach((type, field) -> {
            if (type.isEnum()) {
                listener.inheritsEnum(type.getName(), field);
            } else {
                notChecked(type.getName() + "." + field + " keeps its value in a restart, which can hide data loss."
                        + " If it belongs to the code under test, use sim.server.");
            }
        });
    }

    List<String> openFiles() {
        return files.openFiles();
    }

    List<SimFiles.Opened> openedFiles() {
        return files.opened();
    }

    @Override
    public void bufferCreated(Object stream, Supplier<Origin> origin) {
        buffers.add(stream, origin);
    }

    void printed(String stream, String line) {
        activities.record(Activity.Kind.LOG, stream, line);
        machine.printed(line);
    }

    // Lifecycle.

    @Override
    public void started() {
        main = start("main", this::runMain);
    }

    void startTask(String name, Task task) {
        start(name, () -> {
            try {
                task.run();
            } catch (Exception e) {
                throw sneak(e);
            }
        });
    }

    @SuppressWarnings("ThreadPriorityCheck") // nothing relies on the priority, but programs can query it
    private SimThread start(String name, Runnable code) {
        Thread thread = new Thread(group, code, name, 0, false);
        thread.setDaemon(false); // regardless of the driver thread's daemon status
        thread.setPriority(Thread.NORM_PRIORITY);
        thread.setContextClassLoader(space);
        return threads.start(thread);
    }

    private void runMain() {
        try {
            body.run(space);
        } catch (Throwable e) {
            throw sneak(e);
        }
    }

    /** Rethrows an exception of the program without wrapping it. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <E extends Throwable> RuntimeException sneak(Throwable thrown) throws E {
        throw (E) thrown;
    }

    @Override
    public void receive(int from, byte[] message) {
        sockets.stack().receive(from, message);
    }

    @Override
    public void disconnected(int peer) {
        sockets.stack().disconnected(peer);
    }

    @Override
    public Runnable delayNextMessage(int peer, Runnable onHold) {
        return sockets.stack().delayNextMessage(peer, onHold);
    }

    @Override
    public Runnable loseNextConnection(int peer, Runnable onLoss) {
        return sockets.stack().loseNextConnection(peer, onLoss);
    }

    @Override
    public Runnable stallNextConnection(int peer, long patienceNanos, Runnable onLoss) {
        return sockets.stack().stallNextConnection(peer, patienceNanos, onLoss);
    }

    @Override
    public boolean isConnectedTo(int peer) {
        return sockets.stack().isConnectedTo(peer);
    }

    @Override
    public boolean runsOnAnyThread() {
        return true;
    }

    @Override
    public Deputy leaves() {
        return sockets.stack().retire();
    }

    @Override
    public void ended() {
        if (!isOver) {
            isOver = true;
            listener.processEnded();
            loseBuffers();
            threads.recordInterruption();
            threads.end();
            GarbageHooks.processEnded(statics());
            machine.keep(failures.unreported());
            files.writeBackMappings(host.disk());
            if (powerLosses != null) {
                powerLosses.processEnded();
            }
            space.reuseObstacle().ifPresent(machine.machines().listener()::differs);
            body.giveBack(space);
            releaseObjects();
        }
    }

    private void beforeHalt() {
        if (threads.isStuck()) { // no thread is left that could interrupt the daemons
            cycle(Duration.ZERO).ifPresent(failures::deadlock);
        }
        files.deleteOnExit();
        loseBuffers();
    }

    private void loseBuffers() {
        if (powerLosses != null) {
            powerLosses.processEnds(buffers);
        }
        buffers.recordLosses();
    }

    /** Drops the references to the program's objects, because pending events and the run's result keep this object alive. */
    private void releaseObjects() {
        releaseJdkState();
        shutdown.releaseHooks();
        main = null;
    }

    @Override
    public void ended(SimThread thread, boolean isAnyoneLeft) {
        listener.threadEnded(thread);
        if (!isAnyoneLeft) {
            exit(status, true);
        }
    }

    @Override
    public void exit(int status, boolean runsHooks) {
        if (!shutdown.hasBegun()) {
            activities.record(Activity.Kind.EXIT, Integer.toString(status), wasAskedToStop ? "asked to stop" : "");
        }
        shutdown.exit(status, runsHooks);
    }

    @Override
    public boolean stop() {
        wasAskedToStop = true;
        Thread handler = shutdown.hasBegun() ? null : SignalHooks.terminationHandler(statics(), group);
        if (handler != null) {
            handler.setContextClassLoader(space);
            threads.start(handler);
        } else if (!SignalHooks.ignoresTermination(statics())) {
            exit(143, true);
        }
        return true;
    }

    @Override
    public void addShutdownHook(Thread hook) {
        shutdown.addShutdownHook(hook);
    }

    @Override
    public boolean removeShutdownHook(Thread hook) {
        return shutdown.removeShutdownHook(hook);
    }

    // Failures.

    @Override
    public boolean uncaught(SimThread thread, Throwable thrown) {
        if (activities.isOn()) {
            activities.uncaught(thread, Failures.chain(thrown), Failures.describe(thrown));
        }
        if (thrown instanceof MainMethod.LaunchError) {
            failures.cannotLaunch(thrown);
            return false;
        }
        if (listener.threadDied(thread, thrown, thread == main, body.failsRun(thrown, thread == main))) {
            if (thread == main || !(body instanceof TestProcess)) {
                failures.uncaught(thread, thrown);
                return false;
            }
            failures.survive(thread, thrown);
        }
        failures.reportedAsDeadThread(thrown);
        if (thread == main) {
            status = 1;
            mainFailure = Failures.describe(thrown);
        }
        host.trace().record(host.worldNow(), EventKind.UNCAUGHT, host.id(), host.id(), 0, thread + ": " + thrown);
        Throwable innermost = Objects.requireNonNull(Iterables.getLast(Failures.chain(thrown)));
        if (innermost != thrown) {
            host.trace().tell(host.worldNow(), "cause", host.id(), host.id(), innermost.toString());
        }

        return true;
    }

    @Override
    public void captured(SimThread thread, Throwable thrown) {
        Throwable assertion = Failures.assertion(thrown);
        if (assertion != null && body.failsRun(assertion, false)) {
            listener.captured(assertion);
            failures.captured(thread, assertion);
        }
    }

    @Override
    public ProcessListener listener() {
        return listener;
    }

    @Override
    public void retrieved(Throwable thrown) {
        failures.retrieved(thrown);
        listener.retrieved(thrown);
    }

    @Override
    public void deadlock(WaitCycle cycle) {
        failures.deadlock(cycle);
    }

    /** Returns a cycle of waits that an interrupt could still end, in which every thread has waited for at least the given time. */
    Optional<WaitCycle> cycle(Duration age) {
        return isOver ? Optional.empty() : WaitCycle.in(threads, age);
    }

    /** Keeps the process from halting if it has a cycle of waits, and returns whether it has one. */
    boolean keepIfInCycle() {
        boolean hasCycle = cycle(Duration.ZERO).isPresent();
        if (hasCycle) {
            shutdown.cancelHalt();
        }
        return hasCycle;
    }

    void throwIfInCycle(Duration age) {
        cycle(age).ifPresent(cycle -> {
            throw failures.deadlockError(cycle);
        });
    }

    @Override
    public void stuck() {
        List<SimThread> waiting = body.isAlone() ? blockedThreads() : List.of();
        if (!waiting.isEmpty()) {
            cycle(Duration.ZERO).ifPresentOrElse(failures::deadlock, () -> failures.stuck(waiting));
        }
    }

    private List<SimThread> blockedThreads() {
        return (shutdown.hasBegun() || isOver) ? List.of() : BlockedThreads.of(threads);
    }

    /** Is called when the test has ended. From then on, the test cannot wake the test code that runs in this process. */
    void testIsOver() {
        listener.testEnded();
        machine.keep(failures.unreported());
        machine.throwUnreported();
        throwIfStuck();
    }

    /** The caller must know that nothing outside the process will wake its threads. */
    void throwIfStuck() {
        List<SimThread> waiting = blockedThreads();
        if (main != null && waiting.contains(main)) {
            throwIfInCycle(Duration.ZERO);
            throw failures.stuckError(waiting);
        }
    }

    @Override
    public void refuse(String call) {
        refuse(call, WayOutError.USUAL_REMEDY);
    }

    @Override
    public void refuse(String call, String remedy) {
        failures.refuse(call, remedy, space);
    }

    @Override
    public void notChecked(String text) {
        machine.machines().listener().differs(machine.name() + ": " + text);
    }

    @Override
    public void denied(Denial denial, String program) {
        machine.denials.add(denial, program);
    }

    @Override
    public ClassLoader systemLoader() {
        return space;
    }

    // Services for threads.

    @Override
    public long epochNanos(long nanoTime) {
        return program.epochNanos(nanoTime);
    }

    @Override
    public int processors() {
        return body.processors();
    }

    @Override
    public boolean hasChosenProcessors() {
        return body instanceof TestProcess;
    }

    @Override
    public ThreadGroup mainGroup() {
        return group;
    }

    @Override
    public List<String> command() {
        return body.command();
    }

    @Override
    public List<String> allowedNativeCode() {
        return allowedNativeCode;
    }

    @Override
    public long startEpochMillis() {
        return startEpochMillis;
    }

    @Override
    public NetCalls net() {
        return sockets;
    }

    @Override
    public FileCalls files() {
        return files;
    }

    @Override
    public Properties properties() {
        return properties;
    }

    @Override
    public void properties(@Nullable Properties replaced) {
        properties = replaced == null
                ? SystemProperties.of(body, space.program().classPath(), machine.properties())
                : replaced;
    }

    @Override
    public Map<String, String> environment() {
        return environment;
    }

    @SuppressWarnings("ReferenceEquality") // the program can override equals
    boolean capturesErrorOutput() {
        return err != firstErr;
    }

    @Override
    public PrintStream output(boolean isError) {
        return isError ? err : out;
    }

    @Override
    public void output(boolean isError, PrintStream replaced) {
        if (isError) {
            err = replaced;
        } else {
            out = replaced;
        }
    }
}
