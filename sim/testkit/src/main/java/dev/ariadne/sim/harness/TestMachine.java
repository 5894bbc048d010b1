package dev.ariadne.sim.harness;

import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.Observation;
import dev.ariadne.sim.check.TestBoundary;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.classes.ProgramLoaders;
import dev.ariadne.sim.hook.process.ProcessHooks;
import dev.ariadne.sim.machine.DriverCalls;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.socket.Routing;
import dev.ariadne.sim.thread.SimThread;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The machine on which a whole test runs, with its framework and its fixtures. The test can still add servers and advance the simulation, because
 * {@link Sim} passes those calls to the driver.
 */
@Internal
public final class TestMachine {
    /** The name of the check that a test ends within its time. */
    public static final String ENDS = "the test ends";

    private static final String KEY = "test machine";
    private static final long POLL_NANOS = 10_000_000;

    /** A service of an optional artifact, which prepares the machine before the test starts. */
    public interface Customizer {
        void customize(TestMachine test);
    }

    private final Sim sim;
    private final Machine machine;
    private final DriverCalls calls = new DriverCalls();
    private final Map<Integer, InetSocketAddress> forwardedPorts = new TreeMap<>();
    private final Map<String, Function<List<String>, Process>> commands = new TreeMap<>();
    private final List<String> differences = Collections.synchronizedList(new ArrayList<>());
    private int threadsAwaitingServers;
    private volatile boolean usesDocker;

    /** Adds the machine "localhost" to a run. The caller starts the test on it, and the test calls {@link #enter} first. */
    public TestMachine(Sim sim, ClassLoader classes) {
        this.sim = sim;
        machine = sim.simulator.machine("localhost", classes);
        sim.simulator.testMachine = this;
        if (sim.simulator.spec.isOn(Knob.STALLS)) {
            sim.simulator.schedule.permitStalls(machine.id());
        }
        Services.route(machine, new Routing() {
            @Override
            public void beforeUse() {
                awaitNewServers();
            }

            @Override
            public @Nullable InetSocketAddress forwarded(int port) {
                return forwardedPorts.get(port);
            }
        });
        Customizers.of(classes).providers.forEach(provider -> provider.get().customize(this));
    }

    /** A loader keeps this list, because searching the class path would take a twentieth of a short run. */
    private record Customizers(List<ServiceLoader.Provider<Customizer>> providers) {
        static Customizers of(ClassLoader loader) {
            Map<Object, Object> attachments = ProgramLoaders.attachments(loader);
            if (!attachments.containsKey(Customizers.class)) {
                attachments.put(
                        Customizers.class,
                        new Customizers(ServiceLoader.load(Customizer.class, loader).stream()
                                .toList()));
            }
            return (Customizers) Objects.requireNonNull(attachments.get(Customizers.class));
        }
    }

    /** Marks the current process as the test's. */
    public void enter() {
        Guest thread = Objects.requireNonNull(Guest.current());
        SimThread.simulate(() -> {
            thread.statics().put(KEY, this);
            thread.statics().put(ProcessHooks.COMMANDS, commands);
        });
    }

    /** Returns the test machine on which the current thread runs. The agent must be installed. */
    public static Optional<TestMachine> current() {
        Guest thread = Guest.current();
        return Optional.ofNullable(
                thread == null ? null : (TestMachine) thread.statics().get(KEY));
    }

    public Sim sim() {
        return sim;
    }

    public Machine machine() {
        return machine;
    }

    /** Lets the lines of the run's plan or script inject faults into the running test. The seed generates none. */
    public void permit(Faults faults) {
        sim.simulator.faults.openWindow(faults.on(machine), List.of(), () -> false);
    }

    /** Runs the simulation and the test's calls until a condition holds or the time is up. Returns whether the condition holds. */
    public boolean runUntil(BooleanSupplier isOver, Duration atMost) {
        long end = sim.world().now() + atMost.toNanos();
        while (sim.simulator.runEvents(
                () -> calls.arePending() || isOver.getAsBoolean(),
                Duration.ofNanos(Math.max(0, end - sim.world().now())))) {
            if (isOver.getAsBoolean()) {
                UnfinishedWork.checkClients(sim);
                return true;
            }
            calls.runPending();
        }
        return false;
    }

    /**
     * Applies the checks that wait for the end of a test, in a process that runs several tests. Removes and returns all observations since the previous
     * call that the run has survived.
     */
    public List<Observation> takeObservations() {
        sim.simulator.participants.workloads.testEnded();
        sim.simulator.races().reportNewRaces();
        return TestBoundary.takeObservations(machine);
    }

    /** Throws a {@code DeadlockError} if a cycle of waits, or a process whose threads are all blocked, explains why the test has not ended within its time. */
    public void throwIfDeadlocked(Duration time) {
        sim.simulator.machines().throwIfInCycle(time.dividedBy(2));
        sim.simulator.machines().throwIfStuck(machine);
    }

    /** Explains that the test has not ended within its time. */
    public String describeTimeout(Duration time) {
        return "not within " + time + sim.simulator.machines().describeLoops();
    }

    boolean isCaller() {
        return current().equals(Optional.of(this));
    }

    <T extends @Nullable Object> T onDriver(Supplier<T> code) {
        checkState(
                !sim.simulator.participants.isRunning(),
                "sim.run has not returned yet, so this thread cannot add servers or call sim.run. Do that in the test method.");
        return calls.call(code);
    }

    /** Waits on the test's own thread, so that the condition can use the test's objects and connections. */
    boolean poll(@Nullable BooleanSupplier condition, Duration timeout) {
        long end = Math.addExact(sim.world().now(), timeout.toNanos());
        if (sim.simulator.participants.hasUnstartedServers() && !sim.simulator.participants.isRunning()) {
            calls.call(() -> {
                sim.simulator.participants.startServers();
                return true;
            });
        }
        while (condition == null || !condition.getAsBoolean()) {
            long left = end - sim.world().now();
            if (left <= 0) {
                return false;
            }
            DriverCalls.sleep(condition == null ? left : Math.min(left, POLL_NANOS));
        }
        return true;
    }

    /** Time passes all the while for this test, so a new server starts only when the test needs it. Until then, the test can configure it. */
    private void awaitNewServers() {
        if ((sim.simulator.participants.hasUnstartedServers() || threadsAwaitingServers > 0)
                && !sim.simulator.participants.isRunning()) {
            threadsAwaitingServers++;
            calls.call(() -> {
                sim.awaitReady();
                return threadsAwaitingServers--;
            });
        }
    }

    /** Forwards the connections to a loopback port of this machine to a server, as a container's published port does. */
    public void forward(int port, Machine server, int serverPort) {
        forwardedPorts.put(port, new InetSocketAddress(server.address(), serverPort));
    }

    /** Records that the test has used the simulated Docker. Such a test must not run outside the simulation. */
    public void noteUseOfDocker() {
        usesDocker = true;
    }

    public boolean usesDocker() {
        return usesDocker;
    }

    /** Records that a simulated server differs from the container that it replaces. The summary of a build lists these sentences. */
    public void noteDifference(String sentence) {
        SimThread.simulate(() -> {
            if (!differences.contains(sentence)) {
                differences.add(sentence);
                sim.simulator.notChecked(sentence);
            }
        });
    }

    public List<String> differences() {
        return differences;
    }

    /** Makes {@code ProcessBuilder} call a function instead of a program. The function receives the name and the arguments, on the calling thread. */
    public void addCommand(String name, Function<List<String>, Process> command) {
        commands.put(name, command);
    }

    /**
     * Ends the run because the test needs something that is not simulated.
     *
     * @param reason full sentences, which name the remedy if there is one
     */
    public Error reject(String reason) {
        return SimThread.simulate(() -> stop(FailureType.NOT_SIMULATED, reason));
    }

    /** Ends the run with a violation. The driver must throw the result. */
    public Error stop(FailureType type, String detail) {
        return sim.simulator.stop(type.label, detail);
    }
}
