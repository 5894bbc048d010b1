package dev.ariadne.scenarios.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** The result of a command line of {@code ariadne} that has run in this JVM. */
public record Console(int exitCode, String out, String err) {
    public static Console run(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = run(out, err, List.of(arguments));
        return new Console(exitCode, out.toString(), err.toString());
    }

    /** Appends the output and the errors of a command to the given writers, which may be the same, and returns its exit code. */
    public static int run(StringWriter out, StringWriter err, List<String> arguments) {
        String[] words = arguments.toArray(String[]::new);
        return Main.commandLine(words)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words);
    }

    /** Splits a command line at its spaces. Each word {@code %s} stands for the next value, which may contain spaces. */
    public static List<String> words(String line, Object... values) {
        Iterator<Object> next = List.of(values).iterator();
        return Stream.of(line.split(" "))
                .map(word -> word.equals("%s") ? next.next().toString() : word)
                .toList();
    }
}
