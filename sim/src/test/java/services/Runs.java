package services;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.engine.finding.Occurrence;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.References;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.harness.UnfinishedWork;
import dev.ariadne.sim.loading.OwnPackages;
import dev.ariadne.sim.loading.RewriteOptions;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Frames;
import dev.ariadne.sim.world.Trace;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;

/** Runs a method with a {@link Sim} parameter as {@code @SimTest} would, and returns the run, so that a test can inspect a failure. */
public record Runs(Class<?> owner) {
    private static final Budget BUDGET = new Budget(10_000_000, 3_600_000_000_000L);

    public Sim seed(String method, long seed) {
        return seed(method, seed, new Trace());
    }

    public Sim seed(String method, long seed, Trace trace) {
        return Sim.play(simulation(method), seed, BUDGET, trace);
    }

    public Sim plan(String method, Plan plan) {
        return plan(method, plan, new Trace());
    }

    public Sim plan(String method, Plan plan, Trace trace) {
        return Sim.play(simulation(method), plan, BUDGET, trace);
    }

    /** Runs a seed with all optional checks, and continues past every failure that it can survive. */
    public Sim whole(String method, long seed) {
        return whole(method, RunSpec.ofSeed(seed));
    }

    public Sim whole(String method, Plan plan) {
        return whole(method, RunSpec.replaying(plan));
    }

    private Sim whole(String method, RunSpec spec) {
        Simulation strict = sim -> {
            Simulator.of(sim).alarms().settings.beStrict();
            simulation(method).run(sim);
        };
        return Simulator.play(strict, spec, BUDGET, new Trace(), new References(), (run, seen) -> false);
    }

    /** Returns the check, the detail and the line of each finding of a run. */
    public static List<String> findings(Sim run) {
        return Occurrence.allOf(RunResult.of(run, null)).stream()
                .map(Occurrence::failure)
                .map(failure -> Stream.of(GenericCheck.values())
                                .filter(check ->
                                        check.title.equals(failure.violation().check()))
                                .map(GenericCheck::name)
                                .findFirst()
                                .orElse(failure.violation().check())
                        + ": " + failure.violation().detail()
                        + Frames.firstOfUser(failure.where())
                                .map(frame -> "\nat " + frame)
                                .orElse(""))
                .toList();
    }

    /** Returns the name and the detail of the violation of seed 1. */
    public String failure(String method) {
        return describe(seed(method, 1));
    }

    public static String describe(Sim sim) {
        return sim.violation() == null
                ? "passed"
                : sim.violation().check() + ": " + sim.violation().detail();
    }

    public Simulation simulation(String name) {
        return sim -> {
            TestClasses classes = TestClasses.of(
                    owner,
                    new RewriteOptions(
                            false, false, OwnPackages.NONE, sim.world().trace().probes()));
            Simulator.of(sim).atEnd(classes::close);
            Method method = classes.find(owner).getDeclaredMethod(name, Sim.class);
            Constructor<?> constructor = method.getDeclaringClass().getDeclaredConstructor();
            method.setAccessible(true);
            constructor.setAccessible(true);
            Object test = Modifier.isStatic(method.getModifiers()) ? null : constructor.newInstance();
            try {
                UnfinishedWork.checkAfter(sim, () -> method.invoke(test, sim));
            } catch (InvocationTargetException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw (Exception) e.getCause();
            }
        };
    }
}
