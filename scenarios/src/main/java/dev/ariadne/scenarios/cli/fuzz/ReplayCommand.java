package dev.ariadne.scenarios.cli.fuzz;

import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.FileUse;
import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.cli.support.Batches;
import dev.ariadne.scenarios.cli.support.ScenarioChoice;
import dev.ariadne.scenarios.run.Launcher;
import dev.ariadne.scenarios.run.Reproduction;
import dev.ariadne.scenarios.run.ScenarioRunner;
import dev.ariadne.scenarios.run.ScenarioStatistics;
import dev.ariadne.sim.engine.diagnosis.Diagnoser;
import dev.ariadne.sim.engine.diagnosis.SecondRun;
import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.report.TracedRun;
import dev.ariadne.sim.engine.run.DebuggedJvm;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.search.Inevitability;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.engine.settings.FaultSelection;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.shrink.PlanShrinker;
import dev.ariadne.sim.engine.shrink.RunBudget;
import dev.ariadne.sim.engine.shrink.Variants;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.option.SimOption;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replays one seed or a saved plan, and prints its main events. */
@Command(
        name = "replay",
        description = {
            "Replays one seed or a saved plan, and prints its main events.",
            "",
            "Prints faults, elections, crashes and the events that led to a violation. The last line is "
                    + "the hash of the whole trace, which is the same in every replay.",
            ""
        })
@SuppressWarnings("UnusedVariable") // the engine reads some flags through Options
public final class ReplayCommand extends BaseCommand implements Callable<Integer> {
    @Mixin
    private ScenarioChoice choice = new ScenarioChoice();

    @Parameters(
            index = "0",
            paramLabel = "SCENARIO",
            arity = "0..1",
            description = "Scenario in which to replay the seed. Omit it with --plan.")
    private @Nullable String scenario;

    @Option(names = "--seed", paramLabel = "SEED", description = "Seed to replay. Omit it with --plan.")
    private @Nullable Long seed;

    @Option(names = "--plan", paramLabel = "FILE", description = "Run the plan in this file instead of a seed.")
    @FileUse(Role.READS)
    private @Nullable Path plan;

    @Option(
            names = "--faults",
            paramLabel = "LIST",
            description = "Keep only these faults, numbered from 1 in order of time, such as 2,5 or none.")
    private @Nullable String faults;

    @Option(
            names = "--shrink",
            description = "Before the replay, remove the faults and operations that are not needed to reproduce the"
                    + " failure. Shrinking takes many runs.")
    private boolean shrink;

    @Option(
            names = "--shrink-seconds",
            paramLabel = "SECONDS",
            defaultValue = "600",
            description = "Budget for --shrink, in approximate seconds (default: ${DEFAULT-VALUE}).")
    private long shrinkSeconds;

    @Option(
            names = "--inevitable",
            arity = "0..1",
            fallbackValue = "160",
            paramLabel = "RUNS",
            description = "Find out when the failure became inevitable. The command replays the run up to several"
                    + " points in time, and continues from each point with different random choices and faults. The"
                    + " search takes at most RUNS runs (default: ${FALLBACK-VALUE}).")
    private @Nullable Integer inevitableRuns;

    @Option(
            names = "--save-plan",
            paramLabel = "FILE",
            description = "Write the plan to this file. You can edit it and run it with --plan.")
    @FileUse(Role.WRITES_FILE)
    private @Nullable Path savePlan;

    @Option(names = "--trace", paramLabel = "FILE", description = "Write the full trace to this file.")
    @FileUse(Role.WRITES_FILE)
    private @Nullable Path trace;

    @Option(
            names = "--history",
            paramLabel = "FILE",
            description = "Write the clients' history to this file, in the format that 'check' reads.")
    @FileUse(Role.WRITES_FILE)
    private @Nullable Path history;

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "Render the run as a self-contained HTML page in this file.")
    @FileUse(Role.WRITES_FILE)
    private @Nullable Path html;

    @Option(
            names = "--without",
            paramLabel = "N",
            description = "With --html: also show a second run that omits the N-th fault, and where the two runs first"
                    + " differ.")
    private @Nullable Integer without;

    @Option(
            names = "--beside",
            paramLabel = "PLAN",
            description = "With --html: also show a second run for comparison. PLAN is a plan file, or another seed for"
                    + " the same scenario.")
    @FileUse(Role.READS)
    private @Nullable String beside;

    @Option(
            names = "--stop-at",
            paramLabel = "N|TEXT",
            description = "Suspend for a debugger at event number N, or at the first event that contains TEXT. Then "
                    + "attach an IDE or 'jdb -attach 127.0.0.1:5005'. To step back one event, run again with N-1.")
    private @Nullable String stopAt;

    @Option(
            names = "--debug-port",
            paramLabel = "PORT",
            defaultValue = "5005",
            description = "Port for the debugger (default: ${DEFAULT-VALUE}).")
    private int debugPort;

    @Mixin
    private Batches batches = new Batches();

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter out = out();
        Arguments.require(
                inevitableRuns == null || inevitableRuns >= Inevitability.RUNS_MIN,
                "--inevitable needs at least " + Inevitability.RUNS_MIN + " runs, not " + inevitableRuns);
        if (stopAt != null && !DebuggedJvm.isThisOne()) {
            List<String> arguments = spec.commandLine().getParseResult().originalArgs();
            return DebuggedJvm.of(Launcher.MAIN_CLASS, arguments, stopAt, debugPort)
                    .inheritIO()
                    .start()
                    .waitFor();
        }
        Plan whole = choose();
        Options options = batches.options();
        Runner runner = batches.runner(ScenarioChoice.of(whole), choice.words(whole.scenario()));
        Plan chosen = faults == null ? whole : FaultSelection.apply("--faults", faults, whole);
        if (shrink) {
            RunResult failed = checked(runner.run(chosen.seed(), chosen));
            Arguments.require(failed.failure() != null, "--shrink needs a run that fails, but this run passes");
            chosen = PlanShrinker.shrink(
                            new Variants(runner, RunBudget.of(shrinkSeconds, Deadline.none())),
                            failed.asEnded(),
                            options.threads())
                    .run()
                    .plan();
        }
        if (savePlan != null) {
            Files.writeString(savePlan, PlanText.write(chosen));
        }
        boolean isSeed = plan == null && chosen.equals(whole);
        out.println("Replaying " + (isSeed ? "" : "a plan of ") + "seed " + chosen.seed() + " of the scenario "
                + chosen.scenario() + ".");
        out.println();
        TracedRun traced = run(runner, chosen.seed(), isSeed ? null : chosen, out);
        RunResult run = checked(traced.result());
        if (history != null) {
            Map<String, Supplier<String>> attached =
                    Simulator.of(run.asEnded().sim()).attachments();
            Files.writeString(
                    history,
                    Objects.requireNonNull(attached.get(ScenarioRunner.HISTORY)).get());
        }

        out.println();
        if (run.failure() == null) {
            Arguments.require(inevitableRuns == null, "--inevitable needs a run that fails, but this run passes");
            new ReplayNarration(out).printSummary(new ScenarioStatistics(run.counts()));
        } else {
            FailureReport.of(new Diagnoser(runner, 0, options).describe(traced))
                    .lines()
                    .forEach(out::println);
            Path kept = savePlan == null && chosen.equals(whole) ? plan : savePlan;
            out.println("FAILED " + run.violation());
            String again = kept == null
                    ? runner.command(run, null)
                    : Reproduction.of(List.of())
                            .with(SimOption.PLAN, kept.toString())
                            .text();
            out.println("again: " + again);
            traced.page().withReplay(again);
            out.println(Reproduction.draw(run));
        }
        if (html != null) {
            SecondRun.addTo(traced, runner, options);
            Files.writeString(html, traced.page().html());
            out.println("page: " + html);
        }
        out.println("trace hash: " + run.trace().hashText());
        return run.failure() == null ? 0 : 1;
    }

    /** Rejects a run whose plan is invalid. */
    private static RunResult checked(RunResult run) {
        SeedFailure failure = run.failure();
        if (failure != null && failure.where().getCause() instanceof IllegalArgumentException invalid) {
            throw new UsageException("invalid plan: " + invalid.getMessage());
        }
        return run;
    }

    private Plan choose() throws IOException {
        if (plan != null) {
            Arguments.require(
                    scenario == null && seed == null,
                    "--plan cannot be combined with a scenario or --seed, because the plan contains both");
            return ScenarioChoice.prepare(Arguments.readPlan(plan));
        }
        if (scenario == null || seed == null) {
            throw new UsageException("replay needs a scenario and --seed, or --plan");
        }
        return choice.find(scenario).plan(seed);
    }

    private TracedRun run(Runner runner, long number, @Nullable Plan given, PrintWriter out) throws IOException {
        try (BufferedWriter file = trace == null ? null : Files.newBufferedWriter(trace)) {
            Consumer<String> sink = line -> {
                if (file != null) {
                    try {
                        file.write(line);
                        file.newLine();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            };
            return TracedRun.of(runner, number, given, sink, new ReplayNarration(out)::printIfMain);
        }
    }
}
