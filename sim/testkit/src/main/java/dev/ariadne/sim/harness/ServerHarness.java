package dev.ariadne.sim.harness;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.effects.DataStore;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.RealInput;
import dev.ariadne.sim.machine.Task;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** The operations of a run that databases, brokers and stubs need in addition to {@link Sim}. Most of them are described in {@link Simulator}. */
@Internal
public final class ServerHarness {
    private final Simulator simulator;

    private ServerHarness(Simulator simulator) {
        this.simulator = simulator;
    }

    public static ServerHarness of(Sim sim) {
        return new ServerHarness(sim.simulator);
    }

    /** Returns a run that has no test method. It ends with {@link #close}. */
    public static Sim open(long seed) {
        return Simulator.open(seed);
    }

    public void close() {
        simulator.close();
    }

    public void atEnd(Runnable action) {
        simulator.atEnd(action);
    }

    public Machine machine(String name) {
        return simulator.machine(name);
    }

    public Machine machine(String name, ClassLoader programs) {
        return simulator.machine(name, programs);
    }

    /** Adds a server that runs code of Ariadne itself, such as a stub. */
    public Machine toolServer(String name, Task code) {
        return simulator.participants.toolServer(machine(name), code);
    }

    /** Runs an action once, on the test's thread, before the servers that have been added so far start. */
    public void beforeServersStart(Runnable action) {
        simulator.participants.beforeServersStart(action);
    }

    /**
     * Declares a database or a broker, which needs no other database to start.
     *
     * @param finishBoot makes the server ready in no simulated time, if it can. It runs once, before the program of any undeclared machine continues.
     */
    public void addInfrastructure(Machine machine, Runnable finishBoot) {
        simulator.participants.bootOrder.add(machine, finishBoot);
    }

    /** Declares a database or a broker that boots in simulated time. Its files do not add disk faults to the usual faults. */
    public void addDependency(Machine machine) {
        simulator.participants.dependencies.add(machine);
    }

    /** Keeps the seed from delaying a machine's first bind. */
    public void startPromptly(Machine machine) {
        simulator.schedule.sitesOf(machine.id()).startPromptly();
    }

    /** Declares a store that every check of effects observes. The name of its first host distinguishes its tables from those of other stores. */
    public void addStore(List<String> hosts, DataStore store) {
        simulator.effects.addStore(hosts, store);
    }

    /** Declares a file that has produced a disk image of this run, such as the program of a migration. The run need not have a machine yet. */
    public void addInputOfImage(RealInput input) {
        simulator.inputsOfImages.add(input);
    }

    /** Announces a request of the test that a server handles in no simulated time. */
    public void beforeInstantQuery() {
        if (simulator.checkedWait != null) {
            simulator.checkedWait.beforeInstantQuery();
        }
    }

    /** Announces a request of the test that takes simulated time. A condition that sends the request starts again outside the event loop. */
    public void beforeNetworkQuery() {
        if (simulator.checkedWait != null) {
            simulator.checkedWait.beforeNetworkQuery();
        }
    }

    public <T extends @Nullable Object> T onDriver(Supplier<T> code) {
        return simulator.onDriver(code);
    }

    public boolean runUntil(BooleanSupplier condition, Duration atMost) {
        return simulator.runUntil(condition, atMost);
    }

    public Error fail(String why) {
        throw simulator.fail(why);
    }

    /** Records a violation without unwinding the caller. */
    public void violated(FailureType type, String message, Throwable cause) {
        simulator.checks.violated(type.label, message, cause);
    }

    public void notChecked(String text) {
        simulator.notChecked(text);
    }
}
