package dev.ariadne.scenarios.cli.fuzz;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.sim.batch.Corpus;
import dev.ariadne.sim.batch.EveryDiskCall;
import dev.ariadne.sim.batch.GuidedSearch;
import dev.ariadne.sim.batch.Strategy;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.search.Branch;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code fuzz} that choose the runs. */
final class StrategyOptions {
    private static final int RUNS_MAX = 10_000_000;

    @Option(
            names = "--guided",
            description = "Guide the search: when a run reaches a rare situation, try further runs that continue from"
                    + " there with different random choices. For zookeeper, also use short runs, and inject faults at"
                    + " specific places in the code. --seeds is then the number of runs.")
    private boolean guided;

    @Option(
            names = "--corpus",
            paramLabel = "DIR",
            description = "Implies --guided. Start from the plans that earlier guided searches saved in DIR, and update"
                    + " the saved plans.")
    private @Nullable Path folder;

    @Option(
            names = "--crash-at-every-disk-call",
            description = "Run each seed without faults, and then again for each disk call of that run, with one kill"
                    + " or power loss at that call. One seed takes thousands of runs. Not available for zookeeper.")
    private boolean crashes;

    /** Returns whether the batch simply runs its seeds, so that a seed identifies each run. */
    boolean isOrdinary() {
        return !crashes && !isGuided();
    }

    private boolean isGuided() {
        return guided || folder != null;
    }

    Strategy strategy(PlanSource scenario, List<Long> seeds) {
        if (crashes) {
            Arguments.require(!isGuided(), "--crash-at-every-disk-call excludes --guided and --corpus; remove one");
            Arguments.require(
                    scenario instanceof Scenario,
                    "--crash-at-every-disk-call applies only to the scenarios of the store");
            return new EveryDiskCall("--crash-at-every-disk-call", seeds);
        } else if (isOrdinary()) {
            return Strategy.ofSeeds(seeds);
        }
        Arguments.require(
                seeds.size() <= RUNS_MAX, "a guided batch can have at most " + RUNS_MAX + " runs; use --shard");
        Corpus corpus = folder == null ? null : new Corpus("--corpus", folder.resolve(scenario.text()));
        for (Plan plan : corpus == null ? List.<Plan>of() : corpus.read()) {
            Arguments.require(
                    plan.scenario().equals(scenario.text()),
                    "--corpus: the folder of " + scenario.text() + " has a plan of " + plan.scenario() + "; remove it");
        }
        return new GuidedSearch(seeds, 0, corpus);
    }

    /** Returns the complete plan of a run that the strategy has chosen. */
    Plan plan(PlanSource scenario, Branch branch) {
        if (isGuided()) {
            return scenario.plan(branch);
        }
        Plan ofSeed = scenario.plan(branch.given().seed());
        return crashes ? ofSeed.withFaults(branch.given().faults()) : ofSeed;
    }
}
