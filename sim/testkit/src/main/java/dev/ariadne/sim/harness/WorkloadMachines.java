package dev.ariadne.sim.harness;

import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.workload.HttpScript;
import dev.ariadne.sim.workload.Workload;
import dev.ariadne.sim.workload.Workloads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/** Installs the workloads of a run on their machines, and runs their setups. */
final class WorkloadMachines {
    private final Sim sim;
    private final Workloads workloads;

    /** The actions that start the setups of the next run's workloads. */
    private final Queue<Runnable> setups = new ArrayDeque<>();

    WorkloadMachines(Sim sim, Workloads workloads) {
        this.sim = sim;
        this.workloads = workloads;
    }

    /** @param testCode the object that the test passed, whose classes the workload uses */
    Workload addClient(String name, Workload.Setup setup, Object testCode) {
        TestMachine test = sim.simulator.testMachine;
        if (test != null) { // the test's objects, such as a connection pool, work only in the process that created them
            return workloads.add(name, test.machine(), setup, false, code -> {
                setups.add(() -> Services.startThread(test.machine(), name, code));
            });
        }
        Machine machine = sim.simulator.machine(name);
        setups.add(() -> Services.startFirstTime(machine));
        return workloads.add(name, machine, setup, false, code -> {
            if (testCode instanceof HttpScript) {
                Services.installTool(machine, code);
            } else {
                Services.installClient(machine, code, testCode);
            }
        });
    }

    /** The machine runs the setup whenever it starts, like the program of any other server. */
    Workload addServer(String name, Workload.Setup setup) {
        Machine machine = sim.simulator.machine(name);
        return workloads.add(name, machine, setup, true, code -> Services.installServer(machine, code, setup));
    }

    /** Waits until all setups have returned their operations. */
    void open(Duration timeout) {
        while (!setups.isEmpty()) {
            setups.remove().run();
        }
        if (!Waits.poll(sim, timeout, workloads::areOpen)) {
            throw sim.simulator.stop(
                    "Workload did not start",
                    "The setup of " + String.join(", ", workloads.names()) + " did not return its operation within "
                            + Waits.seconds(timeout) + "." + Waits.states(workloads.clients())
                            + Participants.TIMEOUT_REMEDY);
        }
    }
}
