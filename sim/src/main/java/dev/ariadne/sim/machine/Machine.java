package dev.ariadne.sim.machine;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Splitter;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.process.SimProcess;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A simulated machine: an address, a name, a disk and a clock, on which an unmodified program runs. Its threads, sockets and files are
 * those of the simulation, and whatever goes wrong there happens to it.
 *
 * <p>Its number is that of its process, by which faults name it.
 */
public final class Machine {
    private final Machines machines;
    private final int id;
    private final String name;
    private final Map<String, String> environment = new TreeMap<>();
    private final Map<String, String> properties = new TreeMap<>();
    private Consumer<String> reader = line -> {};
    private final List<String> allowedNativeCode = new ArrayList<>();
    private @Nullable Body body;

    /** The first failure of a process of this machine that has not ended the run yet. */
    private @Nullable MachineFailure unreported;

    Machine(Machines machines, int id, String name) {
        this.machines = machines;
        this.id = id;
        this.name = name;
    }

    /** The number of its process. */
    public int id() {
        return id;
    }

    /** The name by which programs find it, beside its address. */
    public String name() {
        return name;
    }

    /** Returns the IPv4 address at which other machines reach this machine. */
    public InetAddress address() {
        return machines.names().namedAddress(id);
    }

    // What runs on it.

    /** Sets a variable of the environment, from the next start on. */
    public Machine environment(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** Sets a system property, from the next start on. */
    public Machine property(String property, String value) {
        properties.put(property, value);
        return this;
    }

    /**
     * Allows native code from the next start on, in addition to zstd-jni, snappy-java and lz4-java. Allow only code that computes: native I/O,
     * clocks and threads bypass the simulation. The system property {@code sim.native} holds a comma-separated list for all machines.
     *
     * @param name a part of a library's file name, such as {@code brotli}, or the name of a function for foreign calls
     */
    public Machine allowNative(String name) {
        checkArgument(!name.isBlank(), "the name of a native library or function must not be blank");
        allowedNativeCode.add(name);
        return this;
    }

    /** Hears every line that its programs print from now on, as an operator reads their log. */
    public Machine onPrint(Consumer<String> reader) {
        this.reader = reader;
        return this;
    }

    /** Starts a program by the name of its class, now and after every restart. */
    public void main(String className, String... arguments) {
        start(new Body.Main(className, List.of(arguments)));
    }

    /**
     * Runs code of the test, now and after every restart. Whatever it or a thread of it does not catch is a violation. Faults that are drawn
     * leave the machine alone: it is the test's own hand.
     *
     * @throws IllegalStateException outside of a {@code @SimTest}, which alone loads its class in such a way that machines can run it
     */
    public void run(Task task) {
        run(Body.Code.of(task));
    }

    void run(Body.Code code) {
        machines.supervisor().spare(id);
        start(code);
    }

    private void start(Body runs) {
        checkState(body == null, "machine %s has something to run already; stop it and start it again", name);
        body = runs;
        machines.supervisor().start(id);
    }

    // What a test does to it, beside what faults do.

    /** Whether its process runs, or is on its way up. */
    public boolean isUp() {
        return process().state() != SimProcess.State.DOWN;
    }

    /** Starts its program again. Without effect if it runs. */
    public void start() {
        checkState(body != null, "machine %s has nothing to run", name);
        if (!isUp()) {
            machines.supervisor().start(id);
        }
    }

    /** Asks its program to end, as the operating system does at an orderly stop: shutdown hooks run. */
    public void stop() {
        machines.supervisor().stop(id);
    }

    /** Kills its process: nothing runs any more, but what was written is there. */
    public void kill() {
        machines.supervisor().crash(id, Crash.PROCESS_KILL);
    }

    /** Takes its power away, and with it what was not synced. */
    public void powerOff() {
        machines.supervisor().crash(id, Crash.POWER_FAILURE);
    }

    /** Cuts it off from another machine, both ways, until it is {@linkplain #reconnect reconnected}. */
    public void disconnect(Machine other) {
        machines.network().cut(id, other.id);
        machines.network().cut(other.id, id);
    }

    public void reconnect(Machine other) {
        machines.network().mend(id, other.id);
        machines.network().mend(other.id, id);
    }

    /** Stops its process for a while, as a long collection of garbage does. */
    public void pause(Duration time) {
        machines.supervisor().pause(id);
        machines.world()
                .schedule(
                        machines.world().now() + time.toNanos(),
                        () -> machines.supervisor().resume(id));
    }

    /**
     * Sets its wall clock forward, or back by a negative time, as an operator or a time server does. What it measures and waits for goes by the
     * monotonic clock, which does not notice.
     */
    public void setClock(Duration by) {
        machines.supervisor().setWallClock(id, by.toNanos());
    }

    /** Lets both its clocks run so many millionths too fast from now on, or too slow if negative; 0 sets their speed right. */
    public void drift(long ppm) {
        machines.supervisor().drift(id, ppm);
    }

    // Its files.

    /** Writes a file, with the directories on the way to it, durably and at once. */
    public void write(String path, String text) {
        machines.files(id).write(path, text);
    }

    /** Reads a file as the program would find it. */
    public String read(String path) {
        return machines.files(id).read(path);
    }

    /** As {@link #read}, for a file that is no text. */
    public byte[] readBytes(String path) {
        return machines.files(id).readBytes(path);
    }

    /** The names in a directory, in ascending order. */
    public List<String> list(String directory) {
        return machines.files(id).list(directory);
    }

    /** Deletes a file, or a directory with all that is in it, durably and at once. Without effect if there is none. */
    public void delete(String path) {
        machines.files(id).delete(path);
    }

    // What its processes ask.

    SimProcess process() {
        return machines.supervisor().process(id);
    }

    Machines machines() {
        return machines;
    }

    Body body() {
        Body runs = body;
        checkState(runs != null, "machine %s has nothing to run", name);
        return runs;
    }

    List<String> allowedNativeCode() {
        List<String> all = new ArrayList<>(allowedNativeCode);
        all.addAll(Splitter.on(',').trimResults().omitEmptyStrings().splitToList(System.getProperty("sim.native", "")));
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
            throw unreported;
        }
    }

    void printed(String line) {
        reader.accept(line);
    }

    Map<String, String> environment() {
        return environment;
    }

    Map<String, String> properties() {
        return properties;
    }
}
