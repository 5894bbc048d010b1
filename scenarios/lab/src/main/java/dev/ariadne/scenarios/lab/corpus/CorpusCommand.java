package dev.ariadne.scenarios.lab.corpus;

import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.FileUse;
import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.lab.corpus.FeatureTable.Kind;
import dev.ariadne.scenarios.run.SeedCorpus;
import dev.ariadne.sim.engine.run.ProgressLine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Selects the seeds that {@code mvn test} runs, and writes the corpus file. */
@Command(
        name = "corpus",
        mixinStandardHelpOptions = true,
        description = {
            "Selects the seeds of the store's scenarios that 'mvn test' runs.",
            "",
            "The command runs many seeds, and keeps those that reach the most code, states and rare conditions for"
                    + " their cost. A seed that fails is reported with its replay command, and is not selected.",
            "",
            "Exit codes: 0 all seeds passed, 1 some failed, 2 usage error.",
            ""
        })
public final class CorpusCommand extends BaseCommand implements Callable<Integer> {
    private static final String ROW = "%-18s %10s %10s %12s%n";

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "Number of event-driven seeds to select from (default: ${DEFAULT-VALUE}).")
    private int seeds = 2_400;

    @Option(
            names = "--budget",
            paramLabel = "EVENTS",
            description =
                    "Total cost of the selected event-driven seeds, in simulated events, where a disk call counts as several events (default: ${DEFAULT-VALUE}).")
    private long budget = 7_000_000;

    @Option(
            names = "--machines",
            paramLabel = "N",
            arity = "0..1",
            fallbackValue = "30",
            description =
                    "Select the seeds of node, production and production-replica instead, from N seeds (default: ${FALLBACK-VALUE}). Each selection keeps the other seeds of the file.")
    private @Nullable Integer machineSeeds;

    @Option(
            names = "--machine-budget",
            paramLabel = "EVENTS",
            description = "Total cost of the selected seeds on machines (default: ${DEFAULT-VALUE}).")
    private long machineBudget = 12_000_000;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "File to write (default: scenarios/src/test/resources/corpus.tsv).")
    @FileUse(Role.WRITES_FILE)
    private @Nullable Path out;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description =
                    "Number of seeds to run in parallel (default: 1). Each further job compiles its own copy of the code.")
    private int jobs = 1;

    @Override
    public Integer call() throws IOException {
        Pool pool = machineSeeds == null ? Pool.EVENTS : Pool.MACHINES;
        int count = machineSeeds == null ? seeds : machineSeeds;
        Arguments.require(
                count >= pool.seedsMin(),
                (pool == Pool.EVENTS ? "--seeds" : "--machines") + " must be at least " + pool.seedsMin()
                        + ", so that every scenario runs, not " + count);
        Arguments.require(machineBudget > 0, "--machine-budget must be at least 1, not " + machineBudget);
        Arguments.require(budget > 0, "--budget must be at least 1, not " + budget);
        Arguments.require(jobs > 0, "--jobs must be at least 1, not " + jobs);
        Path file = out == null ? SeedCorpus.fileOfCheckout() : out;
        Survey survey = new Survey(pool, pool == Pool.EVENTS ? budget : machineBudget, jobs);
        ProgressLine progress = new ProgressLine(count, err());
        List<String> failures = new ArrayList<>();
        survey.run(count, run -> {
            if (run.failure() != null) {
                failures.add(run.failure());
                progress.clear();
                out().println(run.failure());
                out().flush();
            }
            progress.done(failures.size());
        });
        progress.clear();
        SeedCorpus corpus = survey.corpus();
        corpus.replace(file, pool.other().turn());
        out().printf(Locale.ROOT, ROW, "reached by", "all seeds", "corpus", "first seeds");
        printReach("goals", survey.reach(Kind.GOAL));
        printReach("protocol features", survey.reach(Kind.PROTOCOL));
        printReach("code outcomes", survey.reach(Kind.CODE));
        out().println("Wrote " + corpus.entries().size() + " of " + count + " seeds to " + file + "."
                + (failures.isEmpty() ? "" : " Failed seeds: " + failures.size() + "."));
        return failures.isEmpty() ? 0 : 1;
    }

    private void printReach(String name, Survey.Reach reach) {
        out().printf(Locale.ROOT, ROW, name, reach.all(), reach.corpus(), reach.unselected());
    }
}
