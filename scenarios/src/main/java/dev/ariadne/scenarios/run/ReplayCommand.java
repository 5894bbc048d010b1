package dev.ariadne.scenarios.run;

import dev.ariadne.checker.history.JepsenWriter;
import dev.ariadne.raft.storage.FileErrors;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Promises;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanFormatException;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.story.Explanation;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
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

/** Runs one seed or saved plan again, with its story. */
@Command(
        name = "replay",
        description = {
            "Runs one seed again, exactly as before, with its story.",
            "",
            "Tells faults, elections, crashes and what led to a violation. The last line is the hash of everything",
            "that happened.",
            ""
        })
final class ReplayCommand implements Callable<Integer> {
    /** Records worth a line on the screen; all others are for the file. */
    private static final List<String> TOLD = List.of("nemesis", "crash", "halt", "fail", "boot-fail", "role", "heal");

    @Mixin
    private ScenarioChoice choice = new ScenarioChoice();

    @Parameters(index = "0", arity = "0..1", description = "Which scenario; not needed with --plan.")
    private @Nullable String scenario;

    @Option(names = "--seed", description = "Which seed; not needed with --plan.")
    private @Nullable Long seed;

    @Option(names = "--plan", description = "Run the plan in this file instead.")
    private @Nullable Path plan;

    @Option(names = "--shrink", description = "Leave out first what the failure does not need. Takes many runs.")
    private boolean shrink;

    @Option(
            names = "--shrink-seconds",
            defaultValue = "600",
            description = "For how long at most (default: ${DEFAULT-VALUE}).")
    private long shrinkSeconds;

    @Option(names = "--save-plan", description = "Write the plan to this file, to be read, edited and run with --plan.")
    private @Nullable Path savePlan;

    @Option(names = "--trace", description = "Write everything that happens to this file.")
    private @Nullable Path trace;

    @Option(names = "--history", description = "Write what the clients saw to this file, as 'check' reads it.")
    private @Nullable Path history;

    @Option(names = "--html", description = "Draw the run as a page in this file, which needs nothing else.")
    private @Nullable Path html;

    @Option(
            names = "--without",
            paramLabel = "N",
            description = "Draw the run without its N-th fault beside it, with the first difference.")
    private @Nullable Integer without;

    @Option(
            names = "--beside",
            paramLabel = "PLAN",
            description = "Draw the run of this plan beside it, or of this seed of the same scenario.")
    private @Nullable String beside;

    @Option(
            names = "--stop-at",
            paramLabel = "N|TEXT",
            description = {
                "Halt for a debugger at the event of this number, or at the first that says this text.",
                "Then attach 'jdb -attach 127.0.0.1:5005', or an IDE; N-1 is one event earlier."
            })
    private @Nullable String stopAt;

    @Option(names = "--debug-port", defaultValue = "5005", description = "Where (default: ${DEFAULT-VALUE}).")
    private int debugPort;

    @Spec
    @SuppressWarnings("NullAway.Init") // by picocli, before the call
    private CommandSpec spec;

    /** What happened, for whoever has to understand a failure. */
    private final Chronicle chronicle = new Chronicle();

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        if (stopAt != null && !DebuggedJvm.isThisOne()) {
            return DebuggedJvm.run(spec.commandLine().getParseResult().originalArgs(), debugPort);
        }
        if (stopAt != null) {
            chronicle.onEvent(DebuggedJvm.haltAt(stopAt, event -> announce(out, event)));
        }
        Plan chosen = shrink ? shrink(choose()) : choose();
        if (savePlan != null) {
            Files.writeString(savePlan, PlanText.write(chosen));
        }
        printPlan(out, chosen);
        RunReport report = run(chosen, out);
        if (history != null) {
            Files.writeString(history, JepsenWriter.print(report.history()));
        }
        if (html != null) {
            Files.writeString(html, page(report).html());
        }
        printEnd(out, report);
        out.flush();
        return report.violation() == null ? 0 : 1;
    }

    private void announce(PrintWriter out, Event event) {
        out.println("halted at event " + event.number() + ": " + event.kind() + " " + event.text());
        out.println("attach: jdb -attach 127.0.0.1:" + debugPort + ", then 'where'");
        out.flush();
    }

    private RunPage page(RunReport report) throws IOException {
        RunPage page = new RunPage(report, chronicle);
        if (without != null) {
            page.besideWithout(without);
        } else if (beside != null) {
            page.beside(
                    beside.matches("-?\\d+")
                            ? choice.find(report.plan().scenario()).plan(Long.parseLong(beside))
                            : read(Path.of(beside)));
        }
        return page;
    }

    private Plan choose() throws IOException {
        if (plan != null) {
            if (scenario != null || seed != null) {
                throw new UsageException("--plan names the scenario and the seed itself");
            }
            return ScenarioChoice.prepare(read(plan));
        }
        if (scenario == null || seed == null) {
            throw new UsageException("replay needs a scenario and --seed, or --plan");
        }
        return choice.find(scenario).plan(seed);
    }

    /** What is left of a plan that still fails by the same oracle. */
    private Plan shrink(Plan whole) {
        Violation violation = Run.of(whole, new Trace()).violation();
        if (violation == null) {
            throw new UsageException("nothing fails, so that there is nothing to leave out");
        }
        return new Explainer(spec.commandLine().getOut(), spec.commandLine().getErr(), shrinkSeconds)
                .shrink(whole, violation);
    }

    static Plan read(Path file) {
        try {
            return PlanText.read(file);
        } catch (PlanFormatException e) {
            throw new UsageException(file + ": " + e.getMessage());
        } catch (IOException e) {
            throw new UsageException("cannot read the plan " + file + ": " + FileErrors.reason(e));
        }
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
            throw new UsageException("the plan makes no sense: " + e.getMessage());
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
            out.println("met: " + met(report));
            out.println("nothing found");
        }
        out.println("trace hash: " + report.hash());
    }
}
