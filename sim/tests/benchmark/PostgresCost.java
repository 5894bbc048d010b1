import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Compares the cost of PostgreSQL on a machine with that of the fallback mode. The cache must be empty at the start. */
public final class PostgresCost {
    private static final String FALLBACK = "sim.servers.fallback";
    private static final int WARM_UP_SEEDS = 10;
    private static final int MEASURED_SEEDS = 20;

    private record Child(double cpuSeconds, String output) {}

    private PostgresCost() {}

    /** Runs one seed in a new JVM, and prints its hash. */
    public static void main(String[] arguments) {
        Sim run = Sim.play(PostgresCost::runStatements, 1, Budget.USUAL, new Trace());
        System.out.println(run.violation() == null ? run.world().trace().hashText() : run.violation().detail());
        System.exit(run.violation() == null ? 0 : 1);
    }

    static void print() throws IOException, InterruptedException {
        System.out.printf("%-28s %10s %10s %7s%n", "CPU time of PostgreSQL", "fallback", "machine", "ratio");
        if (!compareFirstSeeds("first seed, empty cache").equals(compareFirstSeeds("first seed, filled cache"))) {
            throw new IllegalStateException("The cache has changed the hash of a run.");
        }
        compare("mean of seeds 1 to " + WARM_UP_SEEDS, PostgresCost::runStatements, 1, WARM_UP_SEEDS);
        compare("a later seed", PostgresCost::runStatements, WARM_UP_SEEDS + 1, MEASURED_SEEDS);
        compare("30 idle minutes", PostgresCost::idle, 1, 2);
        System.out.println(inNewJvm("-Xmx512m", PostgresHeap.class).output);
    }

    /** Returns the hash of the run on a machine. The times include the start of the JVM. */
    private static String compareFirstSeeds(String subject) throws IOException, InterruptedException {
        Child fallback = inNewJvm("-D" + FALLBACK + "=true", PostgresCost.class);
        Child machine = inNewJvm("-D" + FALLBACK + "=false", PostgresCost.class);
        KernelCost.print(subject, "s", fallback.cpuSeconds, machine.cpuSeconds);
        return machine.output;
    }

    /** Runs each seed in both modes in turn, so that a change in the computer's load affects both. */
    private static void compare(String subject, Simulation simulation, int firstSeed, int seeds) throws IOException {
        double[] millis = new double[2];
        for (int seed = firstSeed; seed < firstSeed + seeds; seed++) {
            for (int mode = 0; mode < millis.length; mode++) {
                System.setProperty(FALLBACK, Boolean.toString(mode == 0));
                millis[mode] += 1e3 * KernelCost.cpuSecondsOf(simulation, seed) / seeds;
            }
        }
        KernelCost.print(subject, "ms", millis[0], millis[1]);
    }

    /** Machines run only test code that was loaded for the simulation. */
    private static void runStatements(Sim sim) throws Exception {
        TestClasses classes = TestClasses.of(Statements.class);
        Simulator.of(sim).atEnd(classes::close);
        ((Simulation) classes.find(Statements.class).getConstructor().newInstance()).run(sim);
    }

    private static void idle(Sim sim) {
        Postgres.on(sim, "db");
        sim.runFor(Duration.ofMinutes(30));
    }

    private static Child inNewJvm(String option, Class<?> mainClass) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of(option, "-cp", System.getProperty("java.class.path"), mainClass.getName()));
        double before = KernelCost.cpuSeconds();
        Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException(mainClass.getName() + " has failed with " + option + ": " + output);
        }
        return new Child(KernelCost.cpuSeconds() - before, output);
    }
}
