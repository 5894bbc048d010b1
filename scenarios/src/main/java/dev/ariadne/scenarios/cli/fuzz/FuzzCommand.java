package dev.ariadne.scenarios.cli.fuzz;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.cli.support.ScenarioChoice;
import dev.ariadne.scenarios.run.Reproduction;
import dev.ariadne.scenarios.run.RunReport;
import dev.ariadne.scenarios.run.ScenarioRun;
import dev.ariadne.sim.batch.FailureGroups.Group;
import dev.ariadne.sim.batch.Options;
import dev.ariadne.sim.batch.ProgressLine;
import dev.ariadne.sim.batch.Search;
import dev.ariadne.sim.batch.Seeds;
import dev.ariadne.sim.batch.Strategy;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.nemesis.Plan;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs seeds of a scenario and reports the failures. */
@Command(
        name = "fuzz",
        description = {
            "Runs a scenario with many seeds, and reports the failures.",
            "",
            "For each seed, the command generates a plan of faults and client operations, and runs that plan. The"
                    + " oracles check every event, and the recorded history is checked at the end. The command groups"
                    + " similar failures and lists the seeds of each group. It also shrinks the first failing plan, and"
                    + " shows the events that led to the failure.",
            "",
            "Scenarios: calm, lossy, partitions, crashes, members, leases, slow, operators, swarm, "
                    + "catastrophe, disk-and-crash, reconfiguration, long-partition, short-reigns, overload, "
                    + "unrestricted and rewrites test the key-value store. The scenario zookeeper runs unmodified "
                    + "Apache ZooKeeper servers, which Maven downloads on first use.",
            ""
        })
public final class FuzzCommand implements Callable<Integer> {
    private static final int SHOWN_OF_A_KIND = 3;

    @Mixin
    private ScenarioChoice choice = new ScenarioChoice();

    @Mixin
    private StrategyOptions runs = new StrategyOptions();

    @Parameters(
            index = "0",
            paramLabel = "SCENARIO",
            arity = "0..1",
            defaultValue = "swarm",
            description = "Scenario to run (default: ${DEFAULT-VALUE}).")
    private String scenario = "swarm";

    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "500",
            description = "Number of seeds (default: ${DEFAULT-VALUE}).")
    private long seeds;

    @Option(
            names = "--from",
            paramLabel = "SEED",
            defaultValue = "1",
            description = "First seed (default: ${DEFAULT-VALUE}).")
    private long from;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Number of seeds to run in parallel (default: one per processor).")
    private @Nullable Integer jobs;

    @Option(
            names = "--time",
            paramLabel = "DURATION",
            description = "Start no more seeds after this time, such as 90s, 10m or 2h.")
    private @Nullable String time;

    @Option(
            names = "--failures",
            paramLabel = "N",
            description = "Stop after this many failures. Seeds are reported in order, so no lower seed is skipped.")
    private @Nullable Integer failuresMax;

    @Option(
            names = "--stats",
            description = "Print statistics of all runs, including the faults that had no effect and the tracked"
                    + " situations that no run reached.")
    private boolean stats;

    @Option(
            names = "--shrink-seconds",
            paramLabel = "SECONDS",
            defaultValue = "20",
            description = "Time limit for shrinking a failing plan. Time spent waiting for a processor that other"
                    + " programs use does not count. A limit of 0 disables shrinking (default: ${DEFAULT-VALUE}).")
    private long shrinkSeconds;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            description = "Split the seeds into N shards and run shard I (default: from SIM_SHARD or the job "
                    + "scheduler's environment).")
    private @Nullable String shardAsked;

    @Option(
            names = "--results",
            paramLabel = "DIR",
            description = "Write the result of this shard to DIR, where it can be read by 'merge'.")
    private @Nullable Path results;

    @Option(
            names = "--hashes",
            paramLabel = "FILE",
            description = "Write a line 'SEED HASH' for each run to this file, in seed order.")
    private @Nullable Path hashes;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        PlanSource chosen = choice.find(scenario);
        int threads = jobs == null ? Runtime.getRuntime().availableProcessors() : jobs;
        Arguments.require(threads > 0, "--jobs must be at least 1, not " + threads);
        Arguments.require(seeds > 0, "--seeds must be at least 1, not " + seeds);
        Arguments.require(failuresMax == null || failuresMax > 0, "--failures must be at least 1, not " + failuresMax);
        Search.Limits limits = new Search.Limits(
                threads,
                time == null ? Search.UNLIMITED : Options.duration("--time", time),
                failuresMax == null ? Long.MAX_VALUE : failuresMax);
        PrintWriter out = spec.commandLine().getOut();
        Shard shard = Arguments.shard(shardAsked);
        long first = from + shard.before(seeds);
        long share = shard.share(seeds);
        if (!shard.equals(Shard.ALL)) {
            out.println("shard " + shard + ": " + share + " of " + seeds + " seeds, from " + first);
        }

        ProgressLine progress = new ProgressLine(share, spec.commandLine().getErr());
        List<String> failures = new ArrayList<>();
        List<RunReport> reports = new ArrayList<>();
        Function<Plan, Path> files = runs.isOrdinary() ? null : plan -> Explainer.saveWhole(plan, results);
        Strategy strategy = runs.strategy(chosen, Seeds.range(first, share));
        Search<ScenarioRun> search =
                new Search<>((branch, trace) -> ScenarioRun.of(runs.plan(chosen, branch), trace), limits);
        search.run(strategy, (branch, run, group) -> {
            RunReport report = run.report();
            reports.add(report);
            if (group != null) {
                progress.clear();
                String text =
                        files == null ? Reproduction.of(report) : Reproduction.of(report, files.apply(run.plan()));
                failures.add(text);
                if (group.size() <= SHOWN_OF_A_KIND || failuresMax != null) {
                    out.println(text);
                    out.println(Reproduction.draw(run.plan(), report.effects()));
                    out.flush();
                }
            }
            progress.expectAtLeast(search.planned());
            progress.done(failures.size());
            return true;
        });
        progress.clear();
        if (hashes != null) {
            Files.write(
                    hashes,
                    reports.stream().map(r -> r.plan().seed() + " " + r.hash()).toList());
        }
        ScenarioStatistics batch = new ScenarioStatistics(chosen);
        reports.forEach(batch::add);
        if (stats) {
            batch.printStats(out);
        }
        double seconds = progress.seconds();
        batch.print(out, seconds);
        if (!runs.isOrdinary()) {
            String line = strategy.finish();
            out.println(Character.toLowerCase(line.charAt(0)) + line.substring(1));
        }
        List<Group<ScenarioRun>> groups = search.groups().largestFirst();
        FailureTable.print(out, groups, reports.size(), files);
        if (results != null) {
            List<String> whole = ShardResult.batchOf(String.join(" ", choice.words(scenario)), from, seeds, shard);
            ShardResult.of(whole, shard, seconds, reports, failures, batch).write(results);
        }
        out.flush();
        new Explainer(out, spec.commandLine().getErr(), shrinkSeconds).explainKinds(groups);
        return failures.isEmpty() && batch.missing().isEmpty() ? 0 : 1;
    }
}
