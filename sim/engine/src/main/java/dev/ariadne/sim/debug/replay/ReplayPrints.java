package dev.ariadne.sim.debug.replay;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.debug.PrintRequest;
import dev.ariadne.sim.debug.PrintingRun;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.TraceFile;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.Console;
import dev.ariadne.sim.text.Quantities;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

/** Implements {@code -Dsim.print} and {@code -Dsim.log}: repeats a replay, and prints values and log statements to the console and to a file. */
final class ReplayPrints {
    private static final int CONSOLE_LINES_MAX = 200;
    private static final int CONSOLE_WIDTH = 1_000;
    private static final int PLACES_SHOWN = 5;

    private final Runner runner;
    private final List<PrintRequest> requests;
    private final List<String> logged;
    private long lines;

    /** @throws BadSettingException if an option is malformed */
    ReplayPrints(Runner runner, Options options) {
        this.runner = runner;
        requests = options.get(SimOption.PRINT).map(ReplayPrints::requests).orElse(List.of());
        logged = options.get(SimOption.LOG).map(ReplayPrints::prefixes).orElse(List.of());
    }

    private static List<PrintRequest> requests(String text) {
        try {
            return PrintRequest.parse(text);
        } catch (IllegalArgumentException e) {
            throw new BadSettingException("-Dsim.print='" + text + "': " + e.getMessage()
                    + ". Write it like 'Ledger.java:21 request, accounts.size()'.");
        }
    }

    private static List<String> prefixes(String text) {
        if (List.of("", "true", "false").contains(text)) {
            return text.equals("false") ? List.of() : List.of("");
        }
        List<String> prefixes =
                Stream.of(text.split(",", -1)).map(String::strip).toList();
        if (!prefixes.stream().allMatch(prefix -> prefix.matches("[\\p{javaJavaIdentifierPart}.]+"))) {
            throw new BadSettingException(
                    "-Dsim.log must list packages or classes, as in com.acme,org.shop.Cart, but is '" + text + "'");
        }
        return prefixes;
    }

    boolean isRequested() {
        return !requests.isEmpty() || !logged.isEmpty();
    }

    /** Repeats a run with the requested output, and returns the repetition. */
    RunResult perform(RunResult replay, String stem) {
        Agent.install();
        runner.isolate();
        String name = stem + ".print.txt";
        try (TraceFile file = runner.folder.trace(name)) {
            lines = 0;
            PrintingRun run = new PrintingRun(requests, logged, line -> {
                file.add(line);
                if (++lines <= CONSOLE_LINES_MAX) {
                    Console.println(Abbreviation.middle(line, CONSOLE_WIDTH));
                }
            });
            RunResult result = run.perform(traces -> runner.repeat(replay, traces));
            Console.println(runner.folder.test() + ": printed " + Quantities.count(lines, "line")
                    + (lines > CONSOLE_LINES_MAX ? ", of which only " + CONSOLE_LINES_MAX + " are shown," : "")
                    + " to " + runner.folder.pathOf(name));
            warnOfGaps(run);
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void warnOfGaps(PrintingRun run) {
        run.unreached()
                .forEach(line -> warn("-Dsim.print: the run never executed " + line
                        + ". Check the file's name, and that the line has a statement."));
        if (!logged.isEmpty() && !run.hasLogged()) {
            warn("-Dsim.log: the run executed no debug log statement"
                    + (logged.contains("")
                            ? "."
                            : " in " + String.join(", ", logged)
                                    + ". Name the package or class that has the statements."));
        }
        List<String> skipped = run.skippedGuards();
        if (!skipped.isEmpty()) {
            warn("-Dsim.log: the statements behind " + Quantities.count(skipped.size(), "level test")
                    + " are missing, because running their code could change the run: "
                    + String.join(", ", skipped.subList(0, Math.min(PLACES_SHOWN, skipped.size())))
                    + (skipped.size() > PLACES_SHOWN ? ", …" : ""));
        }
    }

    private static void warn(String text) {
        Console.println("  warning: " + text);
    }
}
