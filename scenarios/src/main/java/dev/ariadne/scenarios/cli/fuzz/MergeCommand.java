package dev.ariadne.scenarios.cli.fuzz;

import com.google.common.io.MoreFiles;
import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.FileUse;
import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.cli.support.ScenarioChoice;
import dev.ariadne.scenarios.run.ScenarioStatistics;
import dev.ariadne.sim.engine.batch.ShardResult;
import dev.ariadne.sim.engine.run.Statistics;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Combines the results of shards into one report, and lists the missing shards. */
@Command(
        name = "merge",
        mixinStandardHelpOptions = true,
        description = {
            "Combines the results of shards into one report, and lists the missing shards.",
            "",
            "Write the results with 'fuzz --shard I/N --results DIR', or with -Dsim.shard and -Dsim.results in a test.",
            ""
        })
public final class MergeCommand extends BaseCommand implements Callable<Integer> {
    private static final int FAILURES_SHOWN = 10;
    private static final int INCOMPLETE = 3;

    @Parameters(arity = "1..*", paramLabel = "PATH", description = "Result files, or directories that contain them.")
    @FileUse(Role.READS)
    private List<Path> paths = List.of();

    @Option(
            names = "--stats",
            description = "Print statistics of all runs, including the faults that had no effect and the tracked"
                    + " situations that no run reached.")
    private boolean stats;

    @Override
    public Integer call() throws IOException {
        SortedMap<String, SortedMap<Integer, ShardResult>> batches = new TreeMap<>();
        for (Path file : files()) {
            ShardResult result = ShardResult.read(file);
            ShardResult twin = batches.computeIfAbsent(result.batch().text(), batch -> new TreeMap<>())
                    .merge(result.shard().index(), result, MergeCommand::longer);
            Arguments.require(
                    twin.runs() != result.runs() || twin.hash().equals(result.hash()),
                    file + ": shard " + result.shard()
                            + " ran twice with different results; see docs/plans.md#determinism");
        }
        int code = 0;
        for (SortedMap<Integer, ShardResult> shards : batches.values()) {
            if (!report(List.copyOf(shards.values()))) {
                code = 1; // a failure takes precedence over a missing shard of any batch
            } else if (code == 0 && !missing(List.copyOf(shards.values())).isEmpty()) {
                code = INCOMPLETE;
            }
        }
        return code;
    }

    private List<Path> files() throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path path : paths) {
            if (Files.isDirectory(path)) {
                MoreFiles.listFiles(path).stream()
                        .filter(file -> file.toString().endsWith(".tsv"))
                        .sorted()
                        .forEach(files::add);
            } else {
                files.add(path);
            }
        }
        Arguments.require(!files.isEmpty(), paths.get(0) + ": the directory contains no shard results (*.tsv)");
        return files;
    }

    private static ShardResult longer(ShardResult one, ShardResult other) {
        return other.runs() > one.runs() ? other : one;
    }

    /** Prints the combined result, and returns true if the batch passed. */
    private boolean report(List<ShardResult> shards) {
        PrintWriter out = out();
        ShardResult.BatchId id = shards.get(0).batch();
        String name = id.test().split(" ", 2)[0];
        // The name of a test is CLASS.METHOD. A test checks for itself that its runs did useful work.
        PlanSource scenario = name.contains(".") ? null : ScenarioChoice.named(name);
        Statistics totals = scenario == null ? new Statistics() : ScenarioStatistics.empty(scenario);
        shards.forEach(shard -> shard.totals().forEach(totals::add));
        ScenarioStatistics batch = new ScenarioStatistics(totals);
        List<String> vacuous = scenario == null ? List.of() : batch.missing(scenario);
        List<String> failures =
                shards.stream().flatMap(shard -> shard.failures().stream()).toList();
        failures.stream().limit(FAILURES_SHOWN).forEach(out::println);
        if (failures.size() > FAILURES_SHOWN) {
            out.println("and " + (failures.size() - FAILURES_SHOWN) + " more");
        }
        if (stats) {
            batch.printTables(out);
        }
        out.println("commit " + id.commit() + ", " + shards.size() + " of " + id.shards() + " shards");
        missing(shards).forEach(line -> out.println("MISSING " + line));
        batch.print(
                out,
                name,
                shards.stream().mapToDouble(ShardResult::seconds).max().orElse(0),
                vacuous);
        return failures.isEmpty() && vacuous.isEmpty();
    }

    /** Lists the shards and seeds that have not run. */
    private static List<String> missing(List<ShardResult> shards) {
        List<String> missing = new ArrayList<>();
        int count = shards.get(0).shard().count();
        IntStream.rangeClosed(1, count)
                .filter(index ->
                        shards.stream().noneMatch(shard -> shard.shard().index() == index))
                .forEach(index ->
                        missing.add("shard " + index + "/" + count + "; run it with --shard " + index + "/" + count));
        shards.stream()
                .filter(shard -> shard.missing() > 0)
                .forEach(shard -> missing.add(shard.missing() + " seeds of shard " + shard.shard()));
        return missing;
    }
}
