package dev.ariadne.scenarios.cli.fuzz;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.cli.support.UsageException;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.search.Corpus;
import dev.ariadne.sim.search.GuidedSearch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code fuzz} for a guided search. */
final class GuidanceOptions {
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

    /** Returns the search over the given seeds, or null if the batch is not guided. */
    @Nullable
    GuidedSearch search(PlanSource scenario, long first, long count) {
        if (!guided && folder == null) {
            return null;
        }
        Arguments.require(count <= RUNS_MAX, "a guided batch can have at most " + RUNS_MAX + " runs; use --shard");
        List<Plan> saved;
        try {
            saved = folder == null ? List.of() : corpus(folder, scenario).read();
        } catch (IOException e) {
            throw new UsageException("--corpus: " + e.getMessage());
        }
        saved.forEach(plan -> Arguments.require(
                plan.scenario().equals(scenario.text()),
                "--corpus: the folder of " + scenario.text() + " has a plan of " + plan.scenario() + "; remove it"));
        return new GuidedSearch(LongStream.range(first, first + count).boxed().toList(), 0, saved);
    }

    void save(PlanSource scenario, GuidedSearch search) throws IOException {
        if (folder != null) {
            search.saveTo(corpus(folder, scenario));
        }
    }

    private static Corpus corpus(Path folder, PlanSource scenario) {
        return new Corpus(folder.resolve(scenario.text()));
    }
}
