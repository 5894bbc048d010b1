package postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.Patterns;
import dev.ariadne.sim.harness.Batch;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Runs a static method with a {@link Sim} parameter as {@code @SimTest} would, so that a test can compare runs and inspect failures. */
record Runs(Class<?> owner, String method) {
    Sim seed(long seed, Trace trace) {
        return Sim.play(simulation(), seed, Budget.USUAL, trace);
    }

    Sim plan(Plan plan, Trace trace) {
        return Sim.play(simulation(), plan, Budget.USUAL, trace);
    }

    /** Runs the seeds from 1 on in parallel, each with its own server. */
    SortedMap<Long, Sim> seeds(int count) {
        SortedMap<Long, Sim> runs = Collections.synchronizedSortedMap(new TreeMap<>());
        long[] seeds = LongStream.rangeClosed(1, count).toArray();
        Simulation recorded = sim -> {
            runs.putIfAbsent(sim.seed(), sim); // the batch repeats its first seed
            simulation().run(sim);
        };
        Batch.run(recorded, seeds, Budget.USUAL, 2, Duration.ofMinutes(5));
        return runs;
    }

    /** Traces the first seed, which must fail with the given text, and returns the causes that its report would show. */
    List<Cause> causes(String failure) {
        Chronicle chronicle = new Chronicle();
        assertThat(outcome(seed(1, new Trace(chronicle)))).contains(failure);
        return Patterns.of(chronicle);
    }

    /** Runs a simulation that has no client code. */
    static Sim play(long seed, Simulation simulation) {
        return Sim.play(simulation, seed, Budget.USUAL, new Trace());
    }

    /** Returns the name and the detail of the run's violation, or "passed". */
    static String outcome(Sim sim) {
        return sim.violation() == null
                ? "passed"
                : sim.violation().check() + ": " + sim.violation().detail();
    }

    static String hash(Sim sim) {
        return sim.world().trace().hashText();
    }

    private Simulation simulation() {
        return sim -> {
            TestClasses classes = TestClasses.of(owner);
            Simulator.of(sim).atEnd(classes::close);
            Method found = classes.find(owner).getDeclaredMethod(method, Sim.class);
            found.setAccessible(true);
            try {
                found.invoke(null, sim);
            } catch (InvocationTargetException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw (Exception) e.getCause();
            }
        };
    }
}
