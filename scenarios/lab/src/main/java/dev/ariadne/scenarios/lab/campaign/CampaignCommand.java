package dev.ariadne.scenarios.lab.campaign;

import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.FileUse;
import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.cli.support.Batches;
import dev.ariadne.scenarios.oracle.Situation;
import dev.ariadne.scenarios.run.Reproduction;
import dev.ariadne.sim.engine.run.ProgressLine;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.Search;
import dev.ariadne.sim.engine.run.Statistics;
import dev.ariadne.sim.engine.settings.Seeds;
import dev.ariadne.sim.harness.Shard;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs many seeds of all scenarios, and resumes after an interruption. */
@Command(
        name = "campaign",
        mixinStandardHelpOptions = true,
        description = {
            "Runs many seeds of all scenarios, and resumes after an interruption.",
            "",
            "The seeds are divided evenly among the scenarios and split into batches. Each batch holds seeds of one"
                    + " scenario, and the scenarios take turns. The result of each finished batch is saved as one row"
                    + " in a file named after the current Git commit, so running the command again resumes after the"
                    + " last saved batch. Nothing is saved if the working tree has uncommitted changes. The table"
                    + " printed at the end covers all batches that have finished so far.",
            "",
            "Each shard writes its own file. To combine the results, copy the files into one directory and run the same"
                    + " command without --shard. The command then runs the missing batches and prints the combined"
                    + " table.",
            ""
        })
public final class CampaignCommand extends BaseCommand implements Callable<Integer> {
    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "30000",
            description = "Total number of seeds (default: ${DEFAULT-VALUE}).")
    private long seeds;

    @Option(
            names = "--row",
            paramLabel = "N",
            defaultValue = "100",
            description = "Number of seeds in each batch, which becomes one row of the results file (default:"
                    + " ${DEFAULT-VALUE}).")
    private long row;

    @Mixin
    private Batches batches = new Batches();

    @Option(
            names = "--results",
            paramLabel = "DIR",
            defaultValue = "scenarios/target/campaign",
            description = "Directory for the results of finished batches (default: ${DEFAULT-VALUE}).")
    @FileUse(Role.WRITES_FOLDER)
    private Path results = Path.of("scenarios", "target", "campaign");

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            description =
                    "Split the batches into N shards and run shard I, or with 'auto' the shard that the job scheduler has assigned (default: from SIM_SHARD, SIM_SHARDS or a Slurm array).")
    @SuppressWarnings("UnusedVariable") // read through Options
    private @Nullable String shardAsked;

    @Option(
            names = "--no-run",
            description = "Run nothing. Print the saved results, and report the batches that are still missing.")
    private boolean noRun;

    @Override
    public Integer call() throws IOException {
        Arguments.require(seeds > 0, "--seeds must be at least 1, not " + seeds);
        Arguments.require(row > 0, "--row must be at least 1, not " + row);
        PrintWriter out = out();
        String commit = Reproduction.commit();
        boolean isChanged = commit.endsWith("-dirty") || commit.equals("unknown");
        Arguments.require(
                !noRun || !isChanged,
                "--no-run needs a clean git checkout, because results are saved by commit; commit your changes first");
        Shard shard = batches.options().shard();
        String part = shard.equals(Shard.ALL) ? "" : "." + shard.index() + "-of-" + shard.count();
        Path file = isChanged ? null : results.resolve(commit + part + ".tsv");
        List<CampaignChunk> done = isChanged ? new ArrayList<>() : read(commit);
        List<Row> missing = missing(done, shard);
        if (!noRun) {
            run(missing, done, file, out);
        }
        print(done, out);
        if (noRun) {
            missing.forEach(row -> out.println("MISSING " + row));
        }
        out.flush();
        boolean foundNothing = done.stream().allMatch(chunk -> chunk.failures().isEmpty());
        return !foundNothing ? 1 : noRun && !missing.isEmpty() ? 3 : 0;
    }

    /** Seeds of one scenario that are run together. */
    private record Row(Scenario scenario, long from, long count) {
        @Override
        public String toString() {
            return scenario.text() + ", " + count + " seeds from " + from;
        }
    }

    /** Returns the rows of this shard that have no saved result. */
    private List<Row> missing(List<CampaignChunk> done, Shard shard) {
        Scenario[] scenarios = Scenario.values();
        long each = (seeds + scenarios.length - 1) / scenarios.length;
        List<Row> missing = new ArrayList<>();
        long number = 0;
        for (long begun = 0; begun < each; begun += row) {
            for (Scenario scenario : scenarios) {
                Row next = new Row(scenario, 1 + begun, Math.min(row, each - begun));
                boolean isOwn = number++ % shard.count() == shard.index() - 1;
                if (isOwn
                        && done.stream()
                                .noneMatch(chunk -> chunk.scenario() == scenario && chunk.from() == next.from())) {
                    missing.add(next);
                }
            }
        }
        return missing;
    }

    /** Reads the saved rows of a commit from the files of all shards. A row that ran twice counts once. */
    private List<CampaignChunk> read(String commit) throws IOException {
        Map<String, CampaignChunk> done = new LinkedHashMap<>();
        for (Path file : files(commit)) {
            for (String line : Files.readAllLines(file)) {
                try {
                    CampaignChunk chunk = CampaignChunk.parse(line);
                    done.putIfAbsent(chunk.scenario() + " " + chunk.from(), chunk);
                } catch (IllegalArgumentException e) {
                    throw new UsageException(file + ": '" + line + "' is not a valid row: " + e.getMessage());
                }
            }
        }
        return new ArrayList<>(done.values());
    }

    private List<Path> files(String commit) throws IOException {
        if (!Files.isDirectory(results)) {
            return List.of();
        }
        Pattern name = Pattern.compile(Pattern.quote(commit) + "(\\.\\d+-of-\\d+)?\\.tsv");
        try (Stream<Path> all = Files.list(results)) {
            return all.filter(
                            file -> name.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        }
    }

    private void run(List<Row> missing, List<CampaignChunk> done, @Nullable Path file, PrintWriter out)
            throws IOException {
        long left = missing.stream().mapToLong(Row::count).sum();
        ProgressLine progress = new ProgressLine(Math.max(1, left), err());
        for (Row next : missing) {
            CampaignChunk chunk = run(next.scenario(), next.from(), next.count(), progress, out);
            done.add(chunk);
            keep(chunk, file);
        }
        progress.clear();
    }

    private CampaignChunk run(Scenario scenario, long from, long count, ProgressLine progress, PrintWriter out) {
        int threads = batches.options().threads();
        Runner runner = batches.runner(scenario, List.of(scenario.text()));
        Statistics totals = new Statistics();
        List<String> failures = new ArrayList<>();
        Search.ofSeeds(runner, Seeds.range(from, count), threads, run -> {
            totals.add(run);
            if (run.failure() != null) {
                failures.add(run.seed() + ":" + run.violation().check());
                progress.clear();
                out.println(runner.describe(run, null));
                out.flush();
            }
            progress.done(failures.size());
            return true;
        });
        return CampaignChunk.of(scenario, from, totals, failures);
    }

    private static void keep(CampaignChunk chunk, @Nullable Path file) throws IOException {
        if (file != null) {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.writeString(file, chunk.toLine() + '\n', StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    private static void print(List<CampaignChunk> done, PrintWriter out) {
        out.printf(
                Locale.ROOT,
                "%n  %-18s %10s %10s %14s %16s%n",
                "scenario",
                "seeds",
                "failed",
                "CPU seconds",
                "simulated s");
        TreeSet<String> met = new TreeSet<>();
        TreeSet<String> felt = new TreeSet<>();
        for (Scenario scenario : Scenario.values()) {
            List<CampaignChunk> own =
                    done.stream().filter(chunk -> chunk.scenario() == scenario).toList();
            printRow(scenario.text(), own, out);
            own.forEach(chunk -> {
                met.addAll(chunk.met());
                felt.addAll(chunk.felt());
            });
        }
        printRow("all", done, out);
        List<String> never = new ArrayList<>();
        for (Situation situation : Situation.values()) {
            if (!met.contains(situation.text())) {
                never.add(situation.text());
            }
        }
        out.printf("%n  faults that had an effect: %s%n", String.join(", ", felt));
        out.printf("  situations never reached: %s%n%n", never.isEmpty() ? "none" : String.join(", ", never));
        List<String> failures = done.stream()
                .flatMap(chunk -> chunk.failures().stream()
                        .map(failure -> chunk.scenario().text() + " " + failure))
                .toList();
        out.println(failures.isEmpty() ? "nothing found" : "found: " + String.join(", ", failures));
    }

    private static void printRow(String name, List<CampaignChunk> chunks, PrintWriter out) {
        out.printf(
                Locale.ROOT,
                "  %-18s %,10d %,10d %,14.0f %,16.0f%n",
                name,
                chunks.stream().mapToLong(CampaignChunk::count).sum(),
                chunks.stream().mapToLong(chunk -> chunk.failures().size()).sum(),
                chunks.stream().mapToDouble(CampaignChunk::cpuSeconds).sum(),
                chunks.stream().mapToDouble(CampaignChunk::simulatedSeconds).sum());
    }
}
