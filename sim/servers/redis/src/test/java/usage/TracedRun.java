package usage;

import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.Patterns;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;

/** A finished run with its trace, for the tests of failures and of reports. */
record TracedRun(Sim sim, List<String> lines, Chronicle chronicle) {
    /** Runs a simulation that has no client code. */
    static TracedRun of(Simulation simulation, long seed) {
        List<String> lines = new ArrayList<>();
        Chronicle chronicle = new Chronicle();
        return new TracedRun(
                Sim.play(simulation, seed, Budget.USUAL, new Trace(lines::add, chronicle)), lines, chronicle);
    }

    static TracedRun of(Class<? extends Simulation> type, long seed) {
        try (TestClasses classes = TestClasses.of(type)) {
            return of(instantiate(classes, type), seed);
        }
    }

    /** Returns the hash of a run without a trace. */
    static String untracedHash(Class<? extends Simulation> type, long seed) {
        try (TestClasses classes = TestClasses.of(type)) {
            return Sim.play(instantiate(classes, type), seed, Budget.USUAL, new Trace())
                    .world()
                    .trace()
                    .hashText();
        }
    }

    private static Simulation instantiate(TestClasses classes, Class<?> type) {
        try {
            Constructor<?> constructor = classes.find(type).getDeclaredConstructor();
            constructor.setAccessible(true);
            return (Simulation) constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    String hash() {
        return sim.world().trace().hashText();
    }

    /** Returns the violation's name and detail, or an empty string if the run passed. */
    String failure() {
        return sim.violation() == null
                ? ""
                : sim.violation().check() + ": " + sim.violation().detail();
    }

    List<Cause> causes() {
        return Patterns.of(chronicle);
    }

    List<String> linesWith(String text) {
        return lines.stream().filter(line -> line.contains(text)).toList();
    }
}
