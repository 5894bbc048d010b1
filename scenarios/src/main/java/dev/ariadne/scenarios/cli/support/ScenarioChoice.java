package dev.ariadne.scenarios.cli.support;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.run.Launcher;
import dev.ariadne.scenarios.run.UsageException;
import dev.ariadne.scenarios.zookeeper.Release;
import dev.ariadne.scenarios.zookeeper.ZooKeeper;
import dev.ariadne.sim.nemesis.Plan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that select a scenario, which tests either the key-value store or ZooKeeper. */
public final class ScenarioChoice {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help message and exit.")
    @SuppressWarnings("UnusedVariable") // picocli reads it
    private boolean help;

    @Option(
            names = {"-V", "--version"},
            arity = "0..1",
            fallbackValue = Launcher.VERSION,
            paramLabel = "VERSION",
            description = "ZooKeeper version for the scenario zookeeper (default: " + ZooKeeper.USUAL_VERSION
                    + "). Without" + " a value, print Ariadne's version and exit.")
    private @Nullable String version;

    @Option(
            names = "--known",
            paramLabel = "TEXT",
            description = "Ignore violations whose message contains TEXT (scenario zookeeper only). May be repeated.")
    private List<String> known = new ArrayList<>();

    /**
     * Finds a scenario by name, and downloads its libraries if necessary.
     *
     * @throws UsageException if the scenario is unknown or its libraries are unavailable
     */
    public PlanSource find(String name) {
        if (!name.equals(ZooKeeper.NAME)) {
            Arguments.require(version == null, "--version applies only to the scenario " + ZooKeeper.NAME);
            Arguments.require(known.isEmpty(), "--known applies only to the scenario " + ZooKeeper.NAME);
            return Arguments.scenario(name);
        }
        return fetched(version == null ? ZooKeeper.USUAL_VERSION : version, known);
    }

    /** Finds a scenario without downloading anything, for reports about runs that happened elsewhere. */
    public static PlanSource named(String name) {
        return name.startsWith(ZooKeeper.NAME) ? new ZooKeeper(ZooKeeper.USUAL_VERSION) : Arguments.scenario(name);
    }

    /** Downloads the libraries that a saved plan needs. */
    public static Plan prepare(Plan plan) {
        String needed = plan.knobs().get("version");
        if (plan.scenario().equals(ZooKeeper.NAME) && needed != null) {
            fetched(needed, List.of());
        }
        return plan;
    }

    private static ZooKeeper fetched(String version, List<String> known) {
        try {
            ZooKeeper chosen = new ZooKeeper(version, known);
            Release.of(version);
            return chosen;
        } catch (IOException | IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the arguments that select the same scenario in another process. */
    public List<String> words(String name) {
        List<String> words = new ArrayList<>(List.of(name));
        if (version != null) {
            words.addAll(List.of("--version", version));
        }
        known.forEach(text -> words.addAll(List.of("--known", text)));
        return words;
    }
}
