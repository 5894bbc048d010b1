package dev.ariadne.kvstore.cli;

import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Gives a command the output streams of its command line, which tests replace. */
public abstract class BaseCommand {
    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    protected CommandSpec spec;

    /** Returns the output stream, which is flushed after each {@code println} and {@code printf}. */
    protected final PrintWriter out() {
        return new PrintWriter(spec.commandLine().getOut(), true);
    }

    protected final PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** Prints a problem to the error stream. */
    protected final void warn(String line) {
        err().println("ariadne: " + line);
        err().flush();
    }

    /** Prints a problem to the error stream, and returns the exit code. */
    protected final int complain(String line, int exitCode) {
        warn(line);
        return exitCode;
    }
}
