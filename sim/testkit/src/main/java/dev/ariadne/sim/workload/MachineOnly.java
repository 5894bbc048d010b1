package dev.ariadne.sim.workload;

import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.hook.Guest;

/** Guards the methods that a test can reach without a {@code Sim}, but that work only on a machine. */
final class MachineOnly {
    private MachineOnly() {}

    /** A hook that is loaded before the agent would stay unusable, and would break all later simulations of the JVM. */
    static void check(String subject) {
        checkState(
                Agent.isInstalled() && Guest.of(Thread.currentThread()) != null,
                "%s needs a simulated machine. Annotate the test with @OnMachine. In a @SimTest, use it in a client or a workload.",
                subject);
    }
}
