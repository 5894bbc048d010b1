package dev.ariadne.sim.debug.replay;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.debug.FieldRequest;
import dev.ariadne.sim.debug.WriteLog;
import dev.ariadne.sim.debug.WriteLog.Write;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.TraceFile;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.Console;
import dev.ariadne.sim.text.Quantities;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.stream.Stream;

/** Implements {@code -Dsim.writes}: repeats a replay, and lists all writes of a field in a file and the last writes on the console. */
final class ReplayWrites {
    private static final int CONSOLE_WRITES = 5;
    private static final int CONSOLE_FRAMES = 5;
    private static final int CONSOLE_WIDTH = 300;

    private final Runner runner;
    private final String text;
    private final FieldRequest request;
    private final ArrayDeque<Write> last = new ArrayDeque<>();
    private long writes;

    /** @throws BadSettingException if the text is malformed */
    ReplayWrites(Runner runner, String text) {
        this.runner = runner;
        this.text = text;
        try {
            request = FieldRequest.parse(text);
        } catch (IllegalArgumentException e) {
            throw rejected(e);
        }
    }

    private BadSettingException rejected(IllegalArgumentException cause) {
        return new BadSettingException("-Dsim.writes='" + text + "': " + cause.getMessage());
    }

    /**
     * Repeats a run, and returns the repetition.
     *
     * @throws BadSettingException if the run has no such field
     */
    RunResult perform(RunResult replay, String stem) {
        Agent.install();
        runner.isolate();
        String name = stem + ".writes.txt";
        writes = 0;
        last.clear();
        RunResult result;
        try (TraceFile file = runner.folder.trace(name)) {
            result = new WriteLog(request, write -> add(write, file)).record(traces -> runner.repeat(replay, traces));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            request.checkExists();
        } catch (IllegalArgumentException e) {
            throw rejected(e);
        }
        print(runner.folder.pathOf(name));
        return result;
    }

    private void add(Write write, TraceFile file) {
        lines(write, Integer.MAX_VALUE).forEach(file::add);
        last.addLast(write);
        if (++writes > CONSOLE_WRITES) {
            last.removeFirst();
        }
    }

    private static Stream<String> lines(Write write, int framesMax) {
        return Stream.concat(
                Stream.of(write.actor() + "  " + write.change()),
                write.stack().stream().limit(framesMax).map(frame -> "    at " + frame));
    }

    private void print(String path) {
        last.stream()
                .flatMap(write -> lines(write, CONSOLE_FRAMES))
                .forEach(line -> Console.println(Abbreviation.middle(line, CONSOLE_WIDTH)));
        Console.println(runner.folder.test() + ": listed " + Quantities.count(writes, "write") + " of " + request
                + (writes > last.size() ? ", of which only the last " + last.size() + " are shown," : "") + " in "
                + path);
        if (writes == 0 && request.key() != null) {
            Console.println("  warning: -Dsim.writes: the field never held a map with a key whose toString() is '"
                    + request.key() + "'. Leave out the key to see all entries.");
        }
    }
}
