package dev.ariadne.scenarios.embedded;

import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Repeatedly cuts the power of a machine while a store writes, and checks after each restart that the store has kept
 * all acknowledged data.
 */
public final class PowerLoss {
    private static final Budget BUDGET = new Budget(50_000_000, 3_600_000_000_000L);

    /** The number of power losses in a run. */
    public static final int FAILURES = 10;

    /**
     * The base duration of a period in which the store works. For each period, it is multiplied by a random power of
     * two. The next two constants limit the exponent.
     */
    private static final long WORKS_NANOS = 10_000_000;

    private static final int WORKS_LOG = 8;

    /**
     * The limit of the exponent in long runs, which exercise work that a store starts only after a while. A long run
     * costs ten times as much, so only one run in {@link #LONG_ONE_IN} is long.
     */
    private static final int WORKS_LONG_LOG = 12;

    private static final int LONG_ONE_IN = 16;

    /** The minimum downtime, so that a store does not mistake its previous process for one that is still running. */
    private static final Duration DOWN = Duration.ofSeconds(2);

    /** The time limit for opening a store. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final String title;
    private final String main;
    private final Duration mayLose;
    private final ClassLoader programs;
    private boolean isWarm;

    /** @throws IOException with a one-line reason, if the store is not cached and cannot be downloaded */
    public PowerLoss(EmbeddedStore store) throws IOException {
        this(store.title(), store.main(), store.mayLose(), store.guest().load());
    }

    /** Tests the store of the given class. The loader must provide both that class and the program that uses it. */
    PowerLoss(String title, String main, Duration mayLose, ClassLoader programs) {
        this.title = title;
        this.main = main;
        this.mayLose = mayLose;
        this.programs = programs;
    }

    /**
     * The result of one seed.
     *
     * @param violation describes the loss, or is null if nothing was lost. A loss that the store's documentation
     *     permits does not end the run, and is reported only if no other loss occurred
     */
    public record Result(DiskModel diskModel, @Nullable Violation violation) {}

    /** Runs a seed on the given file system, or on the one that the seed chooses if the model is null. */
    public Result play(long seed, @Nullable DiskModel model, Trace trace) {
        Simulation simulation = sim -> {
            if (model != null) {
                sim.diskModel(model);
            }
            new Run(sim).play();
        };
        if (!isWarm) { // the first run in a JVM may differ from later ones
            isWarm = true;
            Sim.play(simulation, 0, BUDGET, new Trace());
        }
        Sim sim = Sim.play(simulation, seed, BUDGET, trace);
        return new Result(Simulator.of(sim).diskModel(), sim.violation());
    }

    private final class Run {
        private final Sim sim;
        private final Machine machine;

        /** The time at which each text was acknowledged, indexed by the text's number. */
        private final List<Long> promised = new ArrayList<>();

        /** The time of the last power loss while the store was open. */
        private long failedAt;

        /** The number of texts that have survived a power loss. A later power loss must not discard them. */
        private int safe;

        private boolean isOpen;
        private String said = "nothing";
        private @Nullable String announced;

        Run(Sim sim) {
            this.sim = sim;
            machine = Simulator.of(sim)
                    .machine("host", programs)
                    .property("promised", "0")
                    .onPrint(this::heard);
        }

        void play() {
            Draws draws = sim.draws("power");
            int longest = draws.nextInt(LONG_ONE_IN) == 0 ? WORKS_LONG_LOG : WORKS_LOG;
            machine.write("/data/host", "for there has to be a directory");
            machine.main("stores.Keeper", main);
            for (int failure = 0; failure < FAILURES; failure++) {
                if (failure == 0 || draws.nextInt(4) > 0) { // otherwise the power may fail during the opening
                    opens();
                }
                sim.runFor(Duration.ofNanos(draws.nextLong(WORKS_NANOS << draws.nextInt(longest))));
                failedAt = isOpen ? sim.world().now() : failedAt;
                machine.powerOff();
                isOpen = false;
                sim.runFor(DOWN);
                machine.start();
            }
            opens();
            sim.always("Keeps", announced == null, () -> title + " " + announced);
        }

        private void opens() {
            sim.always(
                    "Opens",
                    Simulator.of(sim).runUntil(() -> isOpen, PATIENCE),
                    () -> title + " does not open; its last output was: " + said);
        }

        private void heard(String line) {
            String[] words = line.split(" ", 5);
            switch (words[0]) {
                case "open" -> {
                    isOpen = true;
                    safe = promised.size();
                }
                case "kept" -> {
                    promised.add(sim.world().now());
                    machine.property("promised", Integer.toString(promised.size()));
                }
                case "damaged" -> sim.always("Keeps", false, () -> title + " corrupted commit " + words[1]);
                case "lost" -> lost(Integer.parseInt(words[1]), Integer.parseInt(words[3]));
                case "failed" -> {
                    String what = isOpen ? " fails while writing" : " does not open";
                    String with = safe == 0
                            ? ": "
                            : " with " + safe + " commits that had survived an earlier power failure: ";
                    sim.always(isOpen ? "Works" : "Opens", false, () -> title + what + with + line.substring(7));
                }
                default -> said = line;
            }
        }

        /** Handles the loss of texts that were all acknowledged before the power loss. */
        private void lost(int count, int first) {
            List<Long> last = promised.subList(first - 1, promised.size());
            long millis = (failedAt - last.get(0)) / 1_000_000;
            String what = "lost " + count + " of " + promised.size() + " commits";
            String when = ", the first " + millis + " ms before the power failed";
            sim.always("Keeps", count == last.size(), () -> title + " " + what + " and kept later ones" + when);
            sim.always("Keeps", millis < mayLose.toMillis(), () -> title + " " + what + when);
            announced = what + ", which its documentation permits" + when;
            last.clear();
            machine.property("promised", Integer.toString(promised.size()));
        }
    }
}
