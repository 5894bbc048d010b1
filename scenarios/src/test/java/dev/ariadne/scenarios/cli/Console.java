package dev.ariadne.scenarios.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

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
}
