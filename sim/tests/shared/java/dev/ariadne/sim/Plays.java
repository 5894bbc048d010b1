package dev.ariadne.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;

/** Runs a simulation without JUnit's extension, for tests that inspect or compare finished runs. */
public final class Plays {
    private Plays() {}

    public static Sim play(long seed, Simulation simulation) {
        return play(seed, new Trace(), simulation);
    }

    public static Sim play(long seed, Trace trace, Simulation simulation) {
        return Sim.play(simulation, seed, Budget.USUAL, trace);
    }

    public static Sim replay(Plan plan, Simulation simulation) {
        return Sim.play(simulation, plan, Budget.USUAL, new Trace());
    }

    /** Runs a seed that must pass. */
    public static Sim pass(long seed, Simulation simulation) {
        Sim sim = play(seed, simulation);
        assertThat(sim.violation()).as("seed %s", seed).isNull();
        return sim;
    }

    public static String hash(Sim sim) {
        return sim.world().trace().hashText();
    }
}
