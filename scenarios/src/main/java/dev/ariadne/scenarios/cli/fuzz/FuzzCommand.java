package dev.ariadne.scenarios.cli.fuzz;

import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.FileArgument;
import dev.ariadne.kvstore.cli.FileUse;
import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.cli.support.Batches;
import dev.ariadne.scenarios.cli.support.ScenarioChoice;
import dev.ariadne.scenarios.cli.support.SeedRange;
import dev.ariadne.scenarios.run.Reproduction;
import dev.ariadne.scenarios.run.ScenarioStatistics;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.engine.batch.BatchResults;
import dev.ariadne.sim.engine.batch.BatchSettings;
import dev.ariadne.sim.engine.batch.SeedBatch;
import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.finding.Finding;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.text.Abbreviation;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Stack;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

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
                    + "unrestricted and rewrites test the key-value store. The scenarios steps and steps-replica "
                    + "run the store, or Replica, under an adversary that controls every step. The scenario node runs the store's production node, "
                    + "with its threads, sockets and files. The scenarios production and production-replica run that node, "
                    + "or a service on Replica, under load with slow hardware and an operator, and check the service level. "
                    + "The scenario zookeeper runs unmodified "
                    + "Apache ZooKeeper servers, which Maven downloads on first use. The scenarios etcd and "
                    + "etcd-serializable run three unmodified servers of the etcd on the PATH, with linearizable or "
                    + "with serializable reads.",
            ""
        })
@SuppressWarnings("UnusedVariable") // the engine reads most flags through Options
public final class FuzzCommand extends BaseCommand implements Callable<Integer>, FileArgument.Implied {
    private static final int SHOWN_OF_A_KIND = 3;
    private static final int TEXT_SHOWN = 240;

    /** The maximum number of kinds of failure to explain. If there are more, the user can fix these first. */
    private static final int KINDS_MAX = 3;

    @Mixin
    private ScenarioChoice choice = new ScenarioChoice();

    @Mixin
    private SeedRange range = new SeedRange(500);

    @Mixin
    private Batches batches = new Batches();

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
            description =
                    "Budget for shrinking a failing plan, in approximate seconds. It counts simulated events, so"
                            + " the result is the same on every computer. A budget of 0 disables shrinking (default: ${DEFAULT-VALUE}).")
    private long shrinkSeconds;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            description =
                    "Split the seeds into N shards and run shard I, or with 'auto' the shard that the job scheduler has assigned (default: from SIM_SHARD, SIM_SHARDS or a Slurm array).")
    private @Nullable String shardAsked;

    @Option(
            names = "--results",
            paramLabel = "DIR",
            description = "Write the result of this shard to DIR, where it can be read by 'merge'.")
    @FileUse(Role.WRITES_FOLDER)
    private @Nullable Path results;

    @Option(
            names = "--hashes",
            paramLabel = "FILE",
            description = "Write a line 'SEED HASH' for each run to this file, in seed order.")
    @FileUse(Role.WRITES_FILE_AND_FOLDER)
    private @Nullable Path hashes;

    @Option(
            names = "--sweep",
            description = "Give three of four runs to the sweep, which tries each kind of fault at each send and file"
                    + " change of the servers. Only for node and zookeeper.")
    private boolean sweeps;

    @Option(
            names = "--crash-at-every-disk-call",
            description =
                    "Run each seed without faults, and then again for each disk call of that run, with one kill"
                            + " or power loss at that call. One seed takes thousands of runs. Only for the event-driven scenarios of the store.")
    private boolean crashes;

    @Option(
            names = "--accept",
            arity = "0..1",
            parameterConsumer = AcceptValue.class,
            paramLabel = "migrate|IDS",
            description =
                    "Add the findings to ariadne-accepted.txt in the current directory. The findings in that file do not fail the command.")
    private String accepted = "false";

    /** Takes the next word only if it is a value of the flag, because the scenario's name may follow the flag too. */
    static final class AcceptValue implements IParameterConsumer {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli passes a Stack
        public void consumeParameters(Stack<String> words, ArgSpec flag, CommandSpec command) {
            boolean hasValue = !words.isEmpty() && words.peek().matches("true|false|migrate|\\p{XDigit}{6}-.*");
            flag.setValue(hasValue ? words.pop() : "true");
        }
    }

    @Option(
            names = "--inevitable",
            arity = "0..1",
            fallbackValue = "160",
            paramLabel = "RUNS",
            description = "Find out when each explained failure became inevitable, as 'replay' does.")
    private @Nullable Integer inevitableRuns;

    @Override
    public List<FileArgument> impliedFiles() {
        return List.of(FileArgument.of("the accepted findings in", Path.of(AcceptedFile.NAME), Role.READS));
    }

    @Override
    public Integer call() {
        PlanSource chosen = choice.find(range.scenario);
        long seeds = range.seeds();
        Arguments.require(
                !crashes || chosen instanceof Scenario,
                "--crash-at-every-disk-call applies only to the scenarios of the store");
        Arguments.require(
                !sweeps || chosen.window(chosen.plan(range.from)).isPresent(),
                "--sweep applies only to the scenarios node and zookeeper");
        Options options = batches.options();
        Runner runner = batches.runner(chosen, choice.words(range.scenario));
        SeedBatch batch = new SeedBatch(runner, options, new BatchSettings(range.from, seeds));
        PrintWriter out = out();
        Shard shard = options.shard();
        if (!shard.equals(Shard.ALL)) {
            out.println("shard " + shard + ": " + shard.share(seeds) + " of " + seeds + " seeds, from "
                    + (range.from + shard.before(seeds)));
        }
        BatchResults summary = batch.run((run, finding) -> {
            if (finding.runs() <= SHOWN_OF_A_KIND || failuresMax != null) {
                out.println(runner.describe(run, results));
                out.println(Reproduction.draw(run));
            }
        });
        ScenarioStatistics totals = new ScenarioStatistics(summary.statistics());
        if (stats) {
            totals.printTables(out);
        }
        totals.print(out, chosen.text(), summary.seconds(), totals.missing(chosen));
        Stream.concat(summary.crashSummary().stream(), summary.sweepLines().stream())
                .forEach(line -> out.println(Character.toLowerCase(line.charAt(0)) + line.substring(1)));
        batch.coveragePage().ifPresent(page -> out.println("coverage: " + page));
        summary.findingLines().forEach(out::println);
        if (!batch.failures().isEmpty()) {
            printFailures(runner, batch, summary, out);
            return 1;
        }
        summary.objection().ifPresent(out::println);
        String gap = summary.objection().orElse(String.join(", ", totals.missing(chosen)));
        if (!gap.isEmpty()) {
            batch.reject(gap);
        }
        return gap.isEmpty() ? 0 : 1;
    }

    /** Lists each kind of failure, and explains the most frequent ones. */
    private void printFailures(Runner runner, SeedBatch batch, BatchResults summary, PrintWriter out) {
        List<Finding> findings = summary.failures().stream()
                .sorted(Comparator.comparingInt(finding -> -finding.runs()))
                .toList();
        for (Finding finding : findings) {
            Violation violation = finding.failedRun().violation();
            out.printf("%n  %s  %s%n", violation.check(), Abbreviation.middle(violation.detail(), TEXT_SHOWN));
            out.printf(
                    "    %s%n    again: %s%n",
                    summary.frequency(finding, ""), runner.command(finding.failedRun(), results));
        }
        for (Finding finding : findings.subList(0, Math.min(KINDS_MAX, findings.size()))) {
            out.printf("%n%s%n", batch.diagnose(finding).getMessage());
        }
        if (findings.size() > KINDS_MAX) {
            out.printf("%nOnly %s kinds are explained; use 'replay --shrink' for the others.%n", KINDS_MAX);
        }
    }
}
