package dev.ariadne.scenarios.cli.fuzz;

import dev.ariadne.checker.history.JepsenWriter;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.cli.support.ScenarioChoice;
import dev.ariadne.scenarios.cli.support.UsageException;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Promises;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.scenarios.planted.Checkout;
import dev.ariadne.scenarios.run.Launcher;
import dev.ariadne.scenarios.run.Reproduction;
import dev.ariadne.scenarios.run.Run;
import dev.ariadne.scenarios.run.RunReport;
import dev.ariadne.scenarios.run.ScenarioRun;
import dev.ariadne.sim.batch.DebuggedJvm;
import dev.ariadne.sim.batch.FaultSelection;
import dev.ariadne.sim.batch.Search;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.search.Inevitability;
import dev.ariadne.sim.story.Explanation;
import dev.ariadne.sim.story.FaultDescription;
import dev.ariadne.sim.story.InevitabilityPlot;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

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
public final class ReplayCommand implements Callable<Integer> {
    /** The kinds of trace records that are printed. The trace file gets all kinds. */
    private static final List<String> TOLD = List.of("nemesis", "crash", "halt", "fail", "boot-fail", "role", "heal");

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
            description = "Time limit for --shrink (default: ${DEFAULT-VALUE}).")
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
    private @Nullable Path savePlan;

    @Option(names = "--trace", paramLabel = "FILE", description = "Write the full trace to this file.")
    private @Nullable Path trace;

    @Option(
            names = "--history",
            paramLabel = "FILE",
            description = "Write the clients' history to this file, in the format that 'check' reads.")
    private @Nullable Path history;

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "Render the run as a self-contained HTML page in this file.")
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

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    /** The events of the run, from which a failure is explained. */
    private final Chronicle chronicle = new Chronicle();

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        Arguments.require(
                inevitableRuns == null || inevitableRuns >= Inevitability.RUNS_MIN,
                "--inevitable needs at least " + Inevitability.RUNS_MIN + " runs, not " + inevitableRuns);
        if (stopAt != null && !DebuggedJvm.isThisOne()) {
            List<String> arguments = spec.commandLine().getParseResult().originalArgs();
            return Checkout.exitOf(DebuggedJvm.of(Launcher.MAIN_CLASS, arguments, stopAt, debugPort)
                    .inheritIO()
                    .start());
        }
        DebuggedJvm.watch(chronicle);
        Plan chosen = shrink ? shrink(select(choose())) : select(choose());
        if (savePlan != null) {
            Files.writeString(savePlan, PlanText.write(chosen));
        }
        printPlan(out, chosen);
        RunReport report = run(chosen, out);
        if (history != null) {
            Files.writeString(history, JepsenWriter.print(report.history()));
        }
        InevitabilityPlot plot = inevitableRuns == null ? null : inevitability(report, inevitableRuns);
        if (html != null) {
            Files.writeString(html, page(report).html(plot));
        }
        if (plot != null) {
            out.println();
            plot.lines().forEach(out::println);
        }
        printEnd(out, report);
        out.flush();
        return report.violation() == null ? 0 : 1;
    }

    private InevitabilityPlot inevitability(RunReport report, int runs) {
        Violation violation = report.violation();
        if (violation == null) {
            throw new UsageException("--inevitable needs a run that fails, but this run passes");
        }
        Plan failing = report.plan();
        PlanSource source = ScenarioChoice.of(failing);
        int threads = Runtime.getRuntime().availableProcessors();
        Inevitability result = Search.inevitability(
                (branch, hash) -> ScenarioRun.of(source.plan(branch), hash),
                threads,
                failing,
                violation.kind(),
                violation.at(),
                runs);
        return new InevitabilityPlot(result, failing.faults(), fault -> FaultDescription.of(fault, chronicle));
    }

    private RunPage page(RunReport report) throws IOException {
        RunPage page = new RunPage(report, chronicle);
        if (without != null) {
            page.besideWithout(without);
        } else if (beside != null) {
            page.beside(
                    beside.matches("-?\\d+")
                            ? choice.find(report.plan().scenario()).plan(Long.parseLong(beside))
                            : Arguments.readPlan(Path.of(beside)));
        }
        return page;
    }

    private Plan choose() throws IOException {
        if (plan != null) {
            if (scenario != null || seed != null) {
                throw new UsageException(
                        "--plan cannot be combined with a scenario or --seed, because the plan contains both");
            }
            return ScenarioChoice.prepare(Arguments.readPlan(plan));
        }
        if (scenario == null || seed == null) {
            throw new UsageException("replay needs a scenario and --seed, or --plan");
        }
        return choice.find(scenario).plan(seed);
    }

    private Plan select(Plan whole) {
        return faults == null ? whole : FaultSelection.apply("--faults", faults, whole);
    }

    /** Returns a smaller plan that violates the same oracle. */
    private Plan shrink(Plan whole) {
        Violation violation = Run.of(whole, new Trace()).violation();
        if (violation == null) {
            throw new UsageException("--shrink needs a run that fails, but this run passes");
        }
        return new Explainer(spec.commandLine().getOut(), spec.commandLine().getErr(), shrinkSeconds)
                .shrink(whole, violation);
    }

    private RunReport run(Plan chosen, PrintWriter out) throws IOException {
        try (BufferedWriter file = trace == null ? null : Files.newBufferedWriter(trace)) {
            Consumer<String> sink = line -> {
                tell(line, out);
                if (file != null) {
                    try {
                        file.write(line);
                        file.newLine();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            };
            return Run.of(chosen, new Trace(sink, chronicle));
        } catch (IllegalArgumentException e) {
            throw new UsageException("invalid plan: " + e.getMessage());
        }
    }

    private static void tell(String line, PrintWriter out) {
        String[] words = line.split(" +", 4);
        if (words.length > 2 && TOLD.contains(words[2])) {
            out.println(line);
        }
    }

    private static void printPlan(PrintWriter out, Plan plan) {
        out.printf(
                Locale.ROOT,
                "%s, seed %d: %d faults, %d operations%n",
                plan.scenario(),
                plan.seed(),
                plan.faults().size(),
                plan.operations().size());
        out.println("knobs: " + plan.knobs());
        out.println();
    }

    private static String met(RunReport report) {
        return report.situations().entrySet().stream()
                .filter(situation -> situation.getValue() > 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
    }

    private void printEnd(PrintWriter out, RunReport report) {
        out.println();
        if (report.violation() != null) {
            new Explanation(chronicle)
                    .lines(Promises.of(report.violation().oracle()), report.plan(), report.plan())
                    .forEach(out::println);
            out.println();
            Path kept = savePlan == null ? plan : savePlan;
            kept = faults != null && savePlan == null ? Explainer.saveWhole(report.plan(), null) : kept;
            out.println(kept == null ? Reproduction.of(report) : Reproduction.of(report, kept));
            out.println(Reproduction.draw(report.plan(), report.effects()));
        } else {
            for (Count count : Count.values()) {
                if (report.counts().get(count) != 0) {
                    out.printf(
                            Locale.ROOT,
                            "  %-24s %,12d%n",
                            count.text(),
                            report.counts().get(count));
                }
            }
            out.println();
            out.println(Reproduction.draw(report.plan(), report.effects()));
            out.println("reached: " + met(report));
            out.println("nothing found");
        }
        out.println("trace hash: " + report.hash());
    }
}
