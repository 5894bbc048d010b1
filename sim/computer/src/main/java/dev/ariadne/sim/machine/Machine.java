package dev.ariadne.sim.machine;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Splitter;
import com.google.common.base.Throwables;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.file.UsedFiles;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.socket.Routing;
import dev.ariadne.sim.stack.NetworkStack;
import dev.ariadne.sim.text.Secrets;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.world.EventKind;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A simulated computer that runs an unmodified program. It has a name, an address, a disk and a clock, and the program's threads, sockets and
 * files are simulated.
 */
public final class Machine {
    /** The status of a process that was killed by SIGKILL. */
    private static final int KILLED = 137;

    private final Machines machines;
    private final int id;
    private final String name;
    private final Map<String, String> environment = new TreeMap<>();
    private final Map<String, String> properties = new TreeMap<>();
    private final MachineLog log = new MachineLog();
    final Denials denials = new Denials();
    private Consumer<String> reader = line -> {};
    private final List<String> allowedNativeCode = new ArrayList<>();
    private int loopsPerSecond;
    Routing routing = Routing.DIRECT;
    private @Nullable Body body;

    /** The arguments with which the machine was added. A later program inherits them unless it has its own. */
    private List<String> arguments = List.of();

    private final Restart restart = new Restart(this);

    /** Null unless the test has declared this machine a server. */
    private @Nullable Server server;

    /** The incarnation that the test has stopped. Only the test may restart the machine after that. */
    private int heldIncarnation = -1;

    /** The first failure of a process of this machine that has not ended the run yet. */
    private @Nullable MachineFailure unreported;

    /** Null unless the machine runs a {@link Launch}. */
    @Nullable
    UsedFiles usedFiles;

    Machine(Machines machines, int id, String name) {
        this.machines = machines;
        this.id = id;
        this.name = name;
    }

    /** Returns the number by which plans refer to this machine. */
    public int id() {
        return id;
    }

    /** Returns the host name. */
    public String name() {
        return name;
    }

    /** Returns the IPv4 address at which other machines reach this machine. */
    public InetAddress address() {
        return machines.names().namedAddress(id);
    }

    // The program.

    /** Sets an environment variable. It takes effect at the next start. */
    public Machine environment(String variable, String value) {
        SimThread.simulate(() -> Secrets.learn(variable, value));
        environment.put(variable, value);
        return this;
    }

    /** Sets a system property. It takes effect at the next start. */
    public Machine property(String property, String value) {
        SimThread.simulate(() -> Secrets.learn(property, value));
        properties.put(property, value);
        return this;
    }

    /**
     * Allows native code from the next start on, in addition to zstd-jni, snappy-java and lz4-java. Allow only code that performs pure computation,
     * because native I/O, clocks and threads bypass the simulation. The system property {@code sim.native} holds a comma-separated list for all
     * machines. Known storage engines, such as SQLite and RocksDB, cannot be allowed.
     *
     * @param name a part of a library's file name, such as {@code brotli}, or the name of a function for foreign calls
     */
    public Machine allowNative(String name) {
        checkArgument(!name.isBlank(), "the name of a native library or function must not be blank");
        allowedNativeCode.add(name);
        return this;
    }

    /**
     * Slows down the program's busy network loops, from the next start on. Computation takes no simulated time, so a program that retries without
     * a backoff repeats thousands of times in each simulated second, which makes a run very slow. The limit applies to two kinds of loops:
     *
     * <ul>
     *   <li>The requests on each TCP connection that the program opens. A request is a write that follows a read. After a burst of the given
     *       size, the writing thread waits.
     *   <li>A selector that keeps returning at once although no channel is ready, for example because its own thread wakes it.
     * </ul>
     *
     * @param perSecond the limit, or 0 for none, which is the default
     */
    public Machine limitBusyLoops(int perSecond) {
        checkArgument(perSecond >= 0, "The limit must not be negative, but is %s.", perSecond);
        loopsPerSecond = perSecond;
        return this;
    }

    int loopsPerSecond() {
        return loopsPerSecond;
    }

    /** Passes each line that the program prints from now on to the given reader, which replaces any earlier one. */
    public Machine onPrint(Consumer<String> reader) {
        this.reader = reader;
        return this;
    }

    /** Starts a program on an idle machine, now and after every restart. Tests use {@code Sim.server} instead. */
    @Internal
    public void main(String className, String... arguments) {
        install(new Body.Main(className, List.of(arguments)));
        start();
    }

    /**
     * Runs test code on an idle machine, now and after every restart. An uncaught exception in any of its threads fails the run, and random
     * faults never target this machine. Tests use {@code Sim.client} instead.
     *
     * @throws IllegalStateException outside a {@code @SimTest}, which loads the test's classes so that machines can run them
     */
    @Internal
    public void run(Task task) {
        run(Body.Code.of(task));
    }

    void run(Body.Code code) {
        machines.supervisor().spare(id);
        install(code);
        start();
    }

    /** Sets the program without starting it. */
    void install(Body program) {
        checkState(body == null, "machine %s has something to run already; stop it and start it again", name);
        body = program;
        if (program instanceof Body.Main main) {
            arguments = main.arguments();
        }
    }

    void install(JavaProgram program, List<String> defaultArguments) {
        Body.Installed installed = program.install(defaultArguments);
        // A program from the test's own class path needs no wrapper, whose name would appear in its stack traces.
        boolean isPlain = installed.installation().loader() == TestClasses.defaultOrigin()
                && installed.installation().files() == Installation.NO_FILES
                && installed.properties().isEmpty()
                && installed.environment().isEmpty();
        install(isPlain ? installed.main() : installed);
        arguments = defaultArguments;
    }

    /**
     * Restarts the machine with another program. The machine keeps its name, address, disk, settings and readiness conditions. A running process
     * gets SIGTERM, and is killed if it has not exited after 30 seconds. This call does not wait; {@code Sim.awaitReady} does.
     */
    public void restartWith(JavaProgram program) {
        checkState(!(body instanceof Body.Code), "%s runs test code, so it cannot restart with a program.", name);
        Body next = program.install(arguments);
        ProcessControl.run(machines.world(), () -> {
            heldIncarnation = -1;
            replaceProgram(next);
            restart.begin(0);
        });
    }

    void replaceProgram(Body next) {
        body = next;
        if (server != null) {
            server.isFirstStart = true;
        }
    }

    // Servers.

    /** Declares that the server is ready when other machines can reach it on a TCP or UDP port. All declared conditions must hold. */
    public Machine readyOnPort(int port) {
        return readyWhen(new Readiness.Port(checkPort(port)));
    }

    /** Declares that the server is ready when its current process has printed a line that contains the text. */
    public Machine readyOnLog(String text) {
        return readyWhen(new Readiness.Log(Pattern.compile(text, Pattern.LITERAL)));
    }

    /** Declares that the server is ready when its current process has printed a line in which the pattern is found. */
    public Machine readyOnLog(Pattern pattern) {
        return readyWhen(new Readiness.Log(pattern));
    }

    /** Declares that the server is ready when a plain HTTP GET request for the path returns a status from 200 to 299. */
    public Machine readyOnHttp(int port, String path) {
        checkArgument(path.matches("/[!-~]*"), "The path '%s' must start with '/' and must be URL-encoded.", path);
        return readyWhen(new Readiness.Http(checkPort(port), path));
    }

    Machine readyWhen(Readiness condition) {
        asServer().conditions.add(condition);
        return this;
    }

    private static int checkPort(int port) {
        checkArgument(port > 0 && port <= 65_535, "A port must be between 1 and 65535, but is %s.", port);
        return port;
    }

    /**
     * Runs a program once on this machine before the server first starts, for example to format its storage. The run fails unless the program
     * exits with status 0. Everything that it wrote is then made durable.
     */
    public Machine setup(Class<?> mainClass, String... arguments) {
        return Installation.separateLoader(mainClass) == null
                ? setup(new Body.Main(mainClass.getName(), List.of(arguments)))
                : setup(JavaProgram.of(mainClass), arguments);
    }

    /** Runs a jar or another program once before the server first starts; see {@link #setup(Class, String...)}. */
    public Machine setup(JavaProgram program, String... arguments) {
        return setup(program.install(List.of(arguments)));
    }

    /** Runs test code once on this machine before the server first starts; see {@link #setup(Class, String...)}. */
    public Machine setup(Task code) {
        return setup(Body.Code.of(code));
    }

    private Machine setup(Body step) {
        checkState(incarnation() == 0, "The machine %s has already started. Call setup() before it starts.", name);
        asServer().setup.add(step);
        return this;
    }

    /** Fails the run if the program exits by itself. Without this call, a server that exits is restarted after a second, and only an exit
     * before the first fault is a finding. */
    public Machine mustStayUp() {
        asServer().mustStayUp = true;
        return this;
    }

    // Scripted faults.

    /** Returns whether the process is running or starting. */
    public boolean isUp() {
        return process().state() != SimProcess.State.DOWN;
    }

    /** Starts the program, unless it is running. */
    public void start() {
        checkState(body != null, "machine %s has nothing to run", name);
        ProcessControl.run(machines.world(), () -> {
            if (!isUp()) {
                machines.supervisor().start(id);
            }
        });
    }

    /** Begins a graceful shutdown, as SIGTERM does: shutdown hooks run. */
    public void stop() {
        script(
                "graceful stop of " + name,
                () -> holdDown(() -> machines.supervisor().stop(id)));
    }

    /** Kills the process, as SIGKILL does. Everything that it has written survives. */
    public void kill() {
        script("crash (kill -9) of " + name, this::killProcess);
    }

    void killProcess() {
        holdDown(() -> machines.supervisor().crash(id, Crash.PROCESS_KILL));
    }

    /** Cuts the power: the process ends, and unsynced data may be lost. */
    public void powerOff() {
        script(
                "power loss on " + name,
                () -> holdDown(() -> machines.supervisor().crash(id, Crash.POWER_FAILURE)));
    }

    private void script(String description, Runnable fault) {
        machines.scriptedFaults.inject(this, description, fault);
    }

    private void holdDown(Runnable end) {
        ProcessControl.run(machines.world(), () -> {
            heldIncarnation = incarnation();
            end.run();
        });
    }

    /** Drops all traffic to and from another machine until {@link #reconnect} is called. */
    public void disconnect(Machine other) {
        script("partition between " + name + " and " + other.name, () -> {
            machines.network().cut(id, other.id);
            machines.network().cut(other.id, id);
        });
    }

    public void reconnect(Machine other) {
        machines.network().mend(id, other.id);
        machines.network().mend(other.id, id);
    }

    /**
     * Holds everything that arrives on this machine's existing TCP connections until {@link #resumeConnections} is called. New connections work,
     * as they do when one proxy or one of several network paths hangs. A request that a client has abandoned can then arrive after its retry.
     */
    public void stallConnections() {
        script("the connections of " + name + " stall", () -> withStack(NetworkStack::stallConnections));
    }

    /** Applies {@link NetworkStack#firewall} to the current process. */
    @Internal
    public void firewall(BiPredicate<Integer, Integer> drops) {
        withStack(stack -> stack.firewall(drops));
    }

    /** Ends all stalls of {@link #stallConnections}, and delivers the held data. */
    public void resumeConnections() {
        withStack(NetworkStack::resumeConnections);
    }

    private void withStack(Consumer<NetworkStack> action) {
        ProcessControl.run(machines.world(), () -> {
            MachineProcess last = lastProcess();
            if (last != null && process().booted() != null) {
                action.accept(last.stack());
            }
        });
    }

    /** Suspends the process for the given time, as a long garbage collection does. */
    public void pause(Duration time) {
        script(
                name + " is paused for " + time.toMillis() + " ms",
                () -> machines.supervisor().pause(id));
        machines.world()
                .schedule(
                        machines.world().now() + time.toNanos(),
                        () -> machines.supervisor().resume(id));
    }

    /** Moves the wall clock forward, or backward if the duration is negative. The monotonic clock and timeouts are not affected. */
    public void setClock(Duration by) {
        script(
                "the wall clock of " + name + " is moved by " + by.toMillis() + " ms",
                () -> machines.supervisor().setWallClock(id, by.toNanos()));
    }

    /**
     * Makes the wall clock and the monotonic clock run faster by the given parts per million, or slower if the value is negative. Zero restores their
     * normal speed.
     */
    public void drift(long ppm) {
        script(
                "the clock of " + name + " drifts by " + ppm + " ppm",
                () -> machines.supervisor().drift(id, ppm));
    }

    // Results.

    /** Returns what all processes of this machine have printed to standard output and standard error, up to the last 8 MB. */
    public String log() {
        return log.text();
    }

    /** Returns the exit status of the last process, or 137 if it was killed. It is empty while the process runs, and before the first start. */
    public OptionalInt exitStatus() {
        MachineProcess last = lastProcess();
        return last == null || isUp()
                ? OptionalInt.empty()
                : OptionalInt.of(last.exitStatus().orElse(KILLED));
    }

    // Files. These calls take no simulated time.

    /** Writes a file durably, and creates its parent directories. */
    public void write(String path, String text) {
        files().write(path, text);
    }

    /** Writes a binary file durably, and creates its parent directories. */
    @Internal
    public void writeBytes(String path, byte[] bytes) {
        files().write(path, ByteBuffer.wrap(bytes), 0644);
    }

    /** Reads a UTF-8 file as the program would see it. */
    public String read(String path) {
        return inspect(path).read(path);
    }

    /** Reads a binary file as the program would see it. */
    public byte[] readBytes(String path) {
        return inspect(path).readBytes(path);
    }

    /** Returns the names in a directory, in ascending order. */
    public List<String> list(String directory) {
        return inspect(directory).list(directory);
    }

    /** Records in the trace that the test has accessed a path. The failure report uses this to rank lost writes. */
    private TestFiles inspect(String path) {
        machines.world().trace().tell(machines.world().now(), EventKind.INSPECT, id, id, path);
        return files();
    }

    /** Durably deletes a file or a whole directory, if it exists. */
    public void delete(String path) {
        files().delete(path);
    }

    @Override
    public String toString() {
        return name;
    }

    // For the rest of this package.

    SimProcess process() {
        return machines.supervisor().process(id);
    }

    /** Returns the latest process, whether or not it still runs. */
    @Nullable
    MachineProcess lastProcess() {
        return machines.lastProcess(id);
    }

    TestFiles files() {
        return new TestFiles(process().disk());
    }

    /** Runs an action after a delay, unless the machine has started again or the test has stopped it by then. */
    void laterInThisIncarnation(long nanos, Runnable action) {
        int scheduledIn = incarnation();
        machines.world().schedule(machines.world().now() + nanos, () -> {
            if (incarnation() == scheduledIn && !isHeldDown()) {
                action.run();
            }
        });
    }

    int incarnation() {
        return process().incarnations();
    }

    /** Returns whether the test has stopped the machine and has not started it again. */
    boolean isHeldDown() {
        return heldIncarnation == incarnation();
    }

    Machines machines() {
        return machines;
    }

    Server asServer() {
        if (server == null) {
            server = new Server(this);
        }
        return server;
    }

    @Nullable
    Server server() {
        return server;
    }

    List<String> lastLogLines(int count) {
        return log.tail(count);
    }

    /** Returns what the next or current process runs: a setup step, or else the program. */
    Body body() {
        if (server != null && !server.setup.isEmpty()) {
            return server.setup.element();
        }
        return program();
    }

    Restart restart() {
        return restart;
    }

    List<String> arguments() {
        return arguments;
    }

    /** Reports a change to a file or a request, which ends at the given time. The path of a request is empty. */
    void startupEvent(String kind, String path, long nanos) {
        if (server != null) {
            server.startupEvent(kind, path, nanos);
        }
    }

    Body program() {
        Body runs = body;
        checkState(runs != null, "machine %s has nothing to run", name);
        return runs;
    }

    List<String> allowedNativeCode() {
        List<String> all = new ArrayList<>(allowedNativeCode);
        all.addAll(Splitter.on(',')
                .trimResults()
                .omitEmptyStrings()
                .splitToList(SimOption.NATIVE.value().orElse("")));
        return all;
    }

    /** Keeps a failure beyond the end of its process, so that a crash does not hide it. */
    void keep(@Nullable MachineFailure failure) {
        if (unreported == null) {
            unreported = failure;
        }
    }

    void throwUnreported() {
        if (unreported != null) {
            Throwables.throwIfInstanceOf(Objects.requireNonNull(unreported.getCause()), DeadlockError.class);
            throw unreported;
        }
    }

    void printed(String line) {
        log.add(line);
        if (server != null) {
            server.conditions.forEach(condition -> condition.printed(this, line));
        }
        reader.accept(line);
    }

    Map<String, String> environment() {
        return body != null && body() instanceof Body.Installed installed
                ? merged(environment, installed.environment())
                : environment;
    }

    Map<String, String> properties() {
        return body != null && body() instanceof Body.Installed installed
                ? merged(properties, installed.properties())
                : properties;
    }

    private static Map<String, String> merged(Map<String, String> defaults, Map<String, String> overrides) {
        Map<String, String> all = new TreeMap<>(defaults);
        all.putAll(overrides);
        return all;
    }
}
