package dev.ariadne.sim.harness;

/** Code that builds a system in a {@link Sim}, runs it and checks it. It must keep no state between runs. */
@FunctionalInterface
public interface Simulation {
    void run(Sim sim) throws Exception;
}
