package dev.ariadne.scenarios.cli.support;

import dev.ariadne.kvstore.cli.CommandLines;
import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.run.TestedSystem;
import dev.ariadne.scenarios.zookeeper.ZooKeeper;
import dev.ariadne.sim.nemesis.Plan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that select a scenario, which tests the key-value store, ZooKeeper or etcd. */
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
            fallbackValue = CommandLines.VERSION,
            paramLabel = "VERSION",
            description = "ZooKeeper version for the scenario zookeeper (default: " + ZooKeeper.USUAL_VERSION
                    + "). Without a value, print Ariadne's version and exit.")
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
        PlanSource scenario = scenario(name, version, known);
        prepare(scenario.plan(1));
        return scenario;
    }

    /**
     * Finds a scenario without downloading its libraries. That is enough for reporting on runs that happened elsewhere.
     */
    public static PlanSource named(String name) {
        return scenario(name, null, List.of());
    }

    /** Returns the scenario that generates plans like the given one. A plan for the store may have any name, and then counts as one of swarm. */
    public static PlanSource of(Plan plan) {
        return switch (TestedSystem.of(plan.scenario())) {
            case ZOOKEEPER -> scenario(plan.scenario(), plan.knobs().get("version"), ZooKeeper.known(plan));
            case STEPS, NODE, PRODUCTION, ETCD -> named(plan.scenario());
            case STORE ->
                Stream.of(Scenario.values())
                        .filter(one -> one.text().equals(plan.scenario()))
                        .findFirst()
                        .orElse(Scenario.SWARM);
        };
    }

    private static PlanSource scenario(String name, @Nullable String version, List<String> known) {
        return Arguments.valid(() -> TestedSystem.of(name).scenario(name, version, known));
    }

    /** Downloads the libraries that a plan needs, and returns the plan. */
    public static Plan prepare(Plan plan) {
        try {
            TestedSystem.of(plan.scenario()).prepare(plan);
            return plan;
        } catch (IOException | IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the command-line arguments that select the same scenario in another process. */
    public List<String> words(String name) {
        List<String> words = new ArrayList<>(List.of(name));
        if (version != null) {
            words.addAll(List.of("--version", version));
        }
        known.forEach(text -> words.addAll(List.of("--known", text)));
        return words;
    }
}
