package dev.ariadne.sim.harness;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.sim.check.Gap;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.disk.DiskTiming;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.Nemesis;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.process.Program;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.process.Supervisor;
import dev.ariadne.sim.workload.Workload;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.Trace;
import dev.ariadne.sim.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One simulated run. A test adds servers and clients, runs them under faults, and checks the result with ordinary assertions.
 *
 * <pre>{@code
 * Machine server = sim.server("notes", NoteServer.class).readyOnPort(7000);
 * sim.client("writer", () -> writeNotes("notes", 7000));
 * sim.run(Faults.of(CRASH, POWER_LOSS));
 * assertThat(server.read("notes.txt").lines()).containsAll(acknowledged);
 * }</pre>
 *
 * <p>The seed and the code determine everything that happens. The run ends at its first violation: a failed assertion or {@link #always}, an
 * uncaught exception, or an exhausted {@link Budget}. The test is then unwound by an {@code Error}, which it must not catch.
 */
public final class Sim {
    final Simulator simulator;

    Sim(Simulator simulator) {
        this.simulator = simulator;
    }

    /**
     * Runs a simulation to its end.
     *
     * @param trace computes the hash, and passes the events to its sink if it has one
     * @return the finished run; see {@link #violation}
     * @throws IllegalStateException if the simulation adds a machine, but the agent does not support this JDK or operating system
     */
    public static Sim play(Simulation simulation, long seed, Budget budget, Trace trace) {
        return Simulator.play(simulation, RunSpec.ofSeed(seed), budget, trace);
    }

    /** Runs a simulation with the picks and faults of a plan, instead of generating them from the seed. */
    public static Sim play(Simulation simulation, Plan plan, Budget budget, Trace trace) {
        return Simulator.play(simulation, RunSpec.replaying(plan), budget, trace);
    }

    // Servers and clients.

    /**
     * Adds a machine that runs a program's {@code main} method. The program starts when simulated time next passes, so the test can first
     * configure the machine and declare when it is {@linkplain Machine#readyOnPort ready}. By default, a server is ready when it listens on any
     * port or has run for a second.
     *
     * @param name the machine's host name
     */
    public Machine server(String name, Class<?> mainClass, String... arguments) {
        return simulator.onDriver(() -> server(name, JavaProgram.of(mainClass), arguments));
    }

    /** Adds a {@linkplain #server(String, Class, String...) server} that runs a jar or another program with its own class path. */
    public Machine server(String name, JavaProgram program, String... arguments) {
        return simulator.onDriver(
                () -> simulator.participants.server(simulator.machine(name), program, List.of(arguments)));
    }

    /** Adds a {@linkplain #server(String, Class, String...) server} that runs test code, such as a stub. An uncaught exception fails the run. */
    public Machine server(String name, Task code) {
        return simulator.onDriver(() -> simulator.participants.server(simulator.machine(name), code));
    }

    /** Adds {@linkplain #server servers} with the same arguments. Their host names are {@code name} followed by 1, 2 and so on. */
    public Cluster cluster(String name, int size, Class<?> mainClass, String... arguments) {
        return cluster(name, size, mainClass, node -> List.of(arguments));
    }

    /** Adds {@linkplain #server servers} with arguments that depend on the node. */
    public Cluster cluster(String name, int size, Class<?> mainClass, Function<Cluster.Node, List<String>> arguments) {
        return simulator.onDriver(() -> cluster(name, size, JavaProgram.of(mainClass), arguments));
    }

    /** Adds servers that run a jar or another program with the same arguments. */
    public Cluster cluster(String name, int size, JavaProgram program, String... arguments) {
        return cluster(name, size, program, node -> List.of(arguments));
    }

    /** Adds servers that run a jar or another program, with arguments that depend on the node. */
    public Cluster cluster(String name, int size, JavaProgram program, Function<Cluster.Node, List<String>> arguments) {
        return simulator.onDriver(() -> simulator.participants.cluster(name, size, program, arguments));
    }

    /**
     * Adds a machine that runs blocking test code during the next {@link #run(Faults) run}. The client has finished when the code returns. An
     * uncaught exception fails the run.
     */
    public Machine client(String name, Task code) {
        return simulator.participants.client(name, client -> code.run(), code);
    }

    /** Adds a {@linkplain #client(String, Task) client} whose code uses {@link Client} to attempt or retry operations. */
    public Machine client(String name, Client.Code code) {
        return simulator.participants.client(name, code, code);
    }

    /** Adds several {@linkplain #client(String, Task) clients} that run the same code concurrently. */
    public List<Machine> clients(int count, Client.Code code) {
        checkArgument(count >= 1, "The number of clients must be at least 1, but is %s.", count);
        return IntStream.range(0, count)
                .mapToObj(any -> simulator.participants.client(null, code, code))
                .toList();
    }

    /**
     * Adds a client machine that repeats an operation in several threads during the next {@link #run(Faults) run}. The load continues after the
     * faults, and the run fails unless the operation works again.
     *
     * @param setup runs once on the machine before the faults begin, and returns the operation
     */
    public Workload workload(String name, Workload.Setup setup) {
        return simulator.participants.workload(name, setup, setup);
    }

    /** Adds a {@linkplain #workload(String, Workload.Setup) workload} whose threads share no objects. */
    public Workload workload(String name, Workload.Operation operation) {
        return simulator.participants.workload(name, () -> operation, operation);
    }

    /**
     * Adds a {@linkplain #workload(String, Workload.Setup) workload} for a library that stores data in its own process. Its machine is a server, which
     * the faults crash. The setup opens the store and checks its contents. It runs again after each crash, after each failed operation, and at the end
     * of the run.
     */
    public Workload embeddedWorkload(String name, Workload.Setup setup) {
        return simulator.onDriver(() -> simulator.participants.embeddedWorkload(name, setup));
    }

    /**
     * Waits until the servers are ready, and runs the clients under faults. When the clients have finished or the
     * {@linkplain Faults#during fault window} is over, it ends all faults. It returns when the clients have finished and the servers are ready again.
     * The run fails if any of these waits exceeds the {@link #timeout}.
     *
     * @throws IllegalArgumentException if one of the fault kinds cannot occur on this run's machines
     */
    public void run(Faults faults) {
        simulator.runOnDriver(() -> simulator.participants.run(faults));
    }

    /** Waits until the servers are ready, and runs the clients to their end without faults. A workload runs for ten seconds. */
    public void run() {
        simulator.runOnDriver(() -> simulator.participants.run(null));
    }

    /** Adds a client, {@linkplain #run() runs} it without faults, and returns its result. Use it to prepare or read the servers' data. */
    public <T extends @Nullable Object> T call(Callable<T> code) {
        return simulator.onDriver(() -> simulator.participants.call(client -> code.call(), code));
    }

    /** {@linkplain #call(Callable) Calls} code that uses {@link Client} to retry operations. */
    public <T extends @Nullable Object> T call(Client.Query<T> code) {
        return simulator.onDriver(() -> simulator.participants.call(code, code));
    }

    /** Waits until all servers are ready, except those that the test has stopped. Call it between servers that must start in order. */
    public void awaitReady() {
        simulator.runOnDriver(simulator.participants::awaitReady);
    }

    /**
     * Lets PostgreSQL and Redis boot at the same time as the other servers, whose first connections may then be refused. By default, these
     * databases are ready before other servers start. Call this method before simulated time passes.
     */
    public void bootDatabasesConcurrently() {
        simulator.participants.bootOrder.disable();
    }

    /**
     * Waits until the system is quiet: its servers have been ready, and its backlog has been zero, for the given period. The test defines the
     * backlog, because a system that polls or sends heartbeats is never idle, and work that waits for a timer causes no I/O.
     *
     * @param period at least 100 ms; choose it longer than the time that work needs to appear in the backlog
     * @param backlog returns the amount of unfinished background work, such as the rows in an outbox. It is called ten times in each period.
     * @throws AssertionError if the system is not quiet within the {@link #timeout}
     */
    public void awaitQuiet(Duration period, LongSupplier backlog) {
        QuietWait.await(this, period, backlog);
    }

    /** Sets how long servers may take to become ready or quiet, and how long clients may take once faults have ended. The default is two minutes. */
    public void timeout(Duration time) {
        simulator.participants.timeout(time);
    }

    // The simulated world.

    public long seed() {
        return simulator.world.seed();
    }

    public World world() {
        return simulator.world;
    }

    public SimNetwork network() {
        return simulator.network;
    }

    public Supervisor supervisor() {
        return simulator.supervisor;
    }

    public Nemesis nemesis() {
        return simulator.nemesis;
    }

    /** Returns a new stream of random numbers; see {@link World#draws}. */
    public Draws draws(String label, long... entity) {
        return simulator.world.draws(label, entity);
    }

    /**
     * Returns a random setting between two inclusive bounds. The plan and the failure report include it.
     *
     * @param name consists of letters, digits, '.', '_' and '-'; the same name gives the same value
     */
    public long pick(String name, long from, long to) {
        checkArgument(from <= to, "nothing to pick for %s from %s to %s", name, from, to);
        String planned = simulator.faults.given.knobs().get(name);
        long drawn = Draws.of(seed(), "pick." + name).nextLong(from, Math.addExact(to, 1));
        long picked = planned == null ? drawn : Math.min(to, Math.max(from, Long.parseLong(planned)));
        simulator.faults.saveKnob(name, Long.toString(picked));
        simulator.faults.addPick(name, Long.toString(picked));
        return picked;
    }

    /** Adds and starts an event-driven program, which is written against {@code Host}. For an ordinary program, use {@link #server}. */
    public SimProcess start(int id, Program program) {
        SimProcess process = simulator.supervisor.add(id, program, DiskTiming.SSD);
        simulator.nemesis.watchProgram(id);
        simulator.supervisor.start(id);
        return process;
    }

    /**
     * Adds and starts an event-driven program that has no address in production. A server can reach this client only after its current incarnation
     * has sent that server a message, and other clients never can. Random faults hit its links. If they can crash servers, some runs also restart
     * the client, usually with an empty disk.
     */
    public SimProcess startClient(int id, Program program) {
        SimProcess process = start(id, program);
        simulator.nemesis.addClientProgram(id); // the messages of the boot leave later
        return process;
    }

    /**
     * Chooses the file system of all machines. Without this call, each seed chooses ext4 or XFS. Programs written against {@code Host} always
     * use the strict model.
     *
     * @throws IllegalStateException if the run already has a machine
     */
    public void diskModel(DiskModel model) {
        checkState(
                simulator.added.isEmpty(),
                "The run already has a machine. Call diskModel() before you add the first one.");
        simulator.diskModel = model;
    }

    /**
     * Lets the scheduler switch threads before every field access, which is slower and finds races in code without locks. It applies to machines
     * that are added later. For test code on machines, use {@link dev.ariadne.sim.junit.SimTest#interleaveFields}.
     */
    public void interleaveFields() {
        simulator.machines().interleaveFields();
    }

    /**
     * Sets the longest time for which the scheduler holds a thread at a line of code. The default is 16 ms. Raise it for races with slow
     * operations. Zero turns holds and spurious wake-ups off, for a test that measures exact times. The time also limits the stalls of dense runs.
     */
    public void holdThreads(Duration atMost) {
        checkArgument(
                !atMost.isNegative() && atMost.toDays() == 0,
                "holdThreads needs a time from zero to less than a day, but got %s.",
                atMost);
        simulator.schedule.longestHold(atMost);
    }

    /**
     * Searches the thread schedules of a library as intensively as those of your own code. Call it before the machines run. A small package gets
     * more holds at each line than a large one. {@link dev.ariadne.sim.junit.SimTest#ownCode} also makes reports name the library's lines.
     *
     * @param packageName a package, which includes its subpackages
     */
    public void focusOn(String packageName) {
        checkArgument(
                !packageName.isEmpty() && !packageName.endsWith(".") && !packageName.contains("*"),
                "focusOn needs a package name such as com.acme.pool, but got \"%s\".",
                packageName);
        String prefix = packageName + ".";
        simulator.schedule.focusOn(prefix);
        simulator.atEnd(() -> {
            if (simulator.schedule.coverage().stream()
                    .noneMatch(site -> site.isOwn() && site.site().startsWith(prefix))) {
                simulator.notChecked(
                        "focusOn(\"" + packageName + "\") had no effect, because no machine reached a new switch point"
                                + " in that package after the call.");
            }
        });
    }

    // Faults.

    /**
     * Runs an action, such as a scripted fault, just before the first send or disk call that a source line makes from now on. The line may make it
     * directly or through the methods that it calls. The test fails if no seed reaches such a step.
     *
     * <pre>{@code
     * sim.at("Invoicing.java:88", machine -> machine.pause(Duration.ofSeconds(5)));
     * }</pre>
     *
     * @param line a line of your own code
     * @param action receives the machine that has reached the line. It runs outside the machines and must not block.
     */
    public void at(String line, Consumer<Machine> action) {
        at(line, 1, action);
    }

    /** Like {@link #at(String, Consumer)}, but waits for the nth send or disk call of the line, counted over all machines. */
    public void at(String line, int nth, Consumer<Machine> action) {
        simulator.runOnDriver(() -> simulator.lineScripts.add(line, nth, action));
    }

    // Checks.

    /** Declares the names of checks that some seed should reach, so that the summary also lists checks that were never called. */
    public void declare(String... names) {
        simulator.checks.declare(names);
    }

    /** Fails the run unless the condition holds now. */
    public void always(String name, boolean condition, Supplier<String> detail) {
        simulator.checks.always(name, condition, detail);
        simulator.stopIfViolated();
    }

    /** Declares that the condition should hold at least once in some seed. The summary lists conditions that never held. */
    public void sometimes(String name, boolean condition) {
        simulator.checks.sometimes(name, condition);
    }

    /** Fails the run as soon as the condition is false after any event. The condition runs outside the machines and must not block. */
    public void invariant(String name, BooleanSupplier condition) {
        afterEveryEvent(() -> always(name, condition.getAsBoolean(), () -> "the invariant does not hold"));
    }

    /**
     * Ignores violations whose name or detail contains the text, so that a known bug does not hide others. An ignored failure of the test method
     * still ends the run.
     */
    public void ignoreViolation(String text) {
        simulator.checks.passOver(text);
    }

    /** Turns an optional check on, or makes a check that samples the runs examine all of them. */
    public void failOn(GenericCheck check) {
        simulator.alarms.settings.turnOn(check);
    }

    /**
     * Turns a generic check off.
     *
     * @param reason documents why the behaviour is acceptable
     */
    public void accept(GenericCheck check, String reason) {
        checkArgument(!reason.isBlank(), "sim.accept(%s) needs a reason, but got an empty one.", check);
        simulator.alarms.settings.turnOff(check);
        simulator.alarms.remarks.add(new Gap(Gap.Kind.TURNED_OFF, "The test has turned " + check + " off: " + reason));
    }

    /** Runs an action after every event from now on. It runs outside the machines and must not block. */
    public void afterEveryEvent(Runnable action) {
        simulator.world.afterEveryEvent(action);
    }

    // Time.

    /** Advances simulated time. */
    public void runFor(Duration time) {
        simulator.advance(null, time);
    }

    /**
     * Advances simulated time until a condition holds. The condition is checked after every event, and must not block. It may query a
     * server through a class such as {@code Postgres}, or through {@link #call(Callable)}. After its first query, it is checked at intervals
     * that grow to 100 ms, so it can miss a shorter state.
     *
     * @param description completes the phrase "waiting until"
     * @throws AssertionError after the timeout, with a message that shows the state of each machine
     */
    public void await(String description, Duration timeout, BooleanSupplier condition) {
        Waits.await(this, description, timeout, condition);
    }

    /** Schedules an action, such as a scripted fault, after the given simulated time. */
    public void after(Duration time, Runnable step) {
        simulator.world.schedule(Math.addExact(simulator.world.now(), time.toNanos()), step);
    }

    // Results.

    /** Adds a line to the trace and to the failure report. */
    public void note(String text) {
        simulator.notes.add(String.format(
                Locale.ROOT,
                "%,d.%03d ms  %s",
                simulator.world.now() / 1_000_000,
                simulator.world.now() / 1_000 % 1_000,
                text));
        simulator.world.trace().record(simulator.world.now(), EventKind.NOTE, 0, 0, 0, text);
    }

    /**
     * Saves a text, such as a history of operations, in a file next to the failure report.
     *
     * @param name the suffix of the file's name
     * @param text is called at the end of the run, and only if the file is written
     */
    public void attach(String name, Supplier<String> text) {
        simulator.attachments.put(name, text);
    }

    /** Returns the first violation, or null if there is none. */
    public @Nullable Violation violation() {
        return simulator.checks.violation();
    }

    /** Returns the notes that the report of a failure would show, such as the restart of a server. They never fail a test. */
    public List<String> warnings() {
        return simulator.alarms.remarks.notes();
    }
}
