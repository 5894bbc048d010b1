package services;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.UnfinishedWork;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/** Runs a static method with a {@link Sim} parameter as {@code @SimTest} would, and returns the run, so that a test can inspect a failure. */
record Runs(Class<?> owner) {
    private static final Budget BUDGET = new Budget(10_000_000, 3_600_000_000_000L);

    Sim seed(String method, long seed) {
        return Sim.play(simulation(method), seed, BUDGET, new Trace());
    }

    Sim plan(String method, Plan plan) {
        return Sim.play(simulation(method), plan, BUDGET, new Trace());
    }

    /** Returns the name and the detail of the violation of seed 1. */
    String failure(String method) {
        return describe(seed(method, 1));
    }

    static String describe(Sim sim) {
        return sim.violation() == null
                ? "passed"
                : sim.violation().check() + ": " + sim.violation().detail();
    }

    private Simulation simulation(String name) {
        return sim -> {
            TestClasses classes = TestClasses.of(owner);
            sim.atEnd(classes::close);
            Method method = classes.find(owner).getDeclaredMethod(name, Sim.class);
            method.setAccessible(true);
            try {
                UnfinishedWork.checkAfter(sim, () -> method.invoke(null, sim));
            } catch (InvocationTargetException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw (Exception) e.getCause();
            }
        };
    }
}
