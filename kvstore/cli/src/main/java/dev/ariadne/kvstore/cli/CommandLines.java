package dev.ariadne.kvstore.cli;

import dev.ariadne.raft.storage.FileErrors;
import java.nio.file.FileSystemException;
import java.util.function.IntSupplier;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The conventions that the store's command line shares with the full {@code ariadne} command line. */
public final class CommandLines {
    /** The text that {@code --version} prints. */
    public static final String VERSION = "Ariadne 0.9.0";

    /** The system property in which the launcher of an installed archive passes the name by which it was called. */
    public static final String LAUNCHER_PROPERTY = "ariadne.command";

    /** The launcher's name as a variable for help texts. */
    public static final String LAUNCHER = "${sys:" + LAUNCHER_PROPERTY + ":-./ariadne}";

    private CommandLines() {}

    /** Returns the launcher's name, which users type before a command. */
    public static String launcher() {
        return System.getProperty(LAUNCHER_PROPERTY, "./ariadne");
    }

    /** Makes a parser and its subcommands report each usage or file error in one line, with exit code 2. */
    public static CommandLine configure(CommandLine parser) {
        return parser.setUsageHelpWidth(110)
                .setExecutionStrategy(CommandLines::execute)
                .setExecutionExceptionHandler(CommandLines::reportFailure)
                .setParameterExceptionHandler(CommandLines::reportInvalidArguments)
                .setCaseInsensitiveEnumValuesAllowed(true);
    }

    /** Runs the requested command, unless {@link FileCheck} rejects its files. */
    public static int execute(ParseResult parsed) {
        Integer helpExitCode = CommandLine.executeHelpRequest(parsed);
        if (helpExitCode != null) {
            return helpExitCode;
        }
        for (CommandLine command : parsed.asCommandLineList()) {
            try {
                FileCheck.apply(command.getCommandSpec());
            } catch (UsageException e) {
                return report(command, String.valueOf(e.getMessage()));
            }
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    /** Runs a command, and ends the JVM with the command's exit code. */
    public static void runAndExit(IntSupplier command) {
        try {
            System.exit(command.getAsInt());
        } catch (OutOfMemoryError e) {
            System.err.println("ariadne: out of memory (" + e.getMessage() + "); the heap limit is "
                    + (Runtime.getRuntime().maxMemory() >> 20) + " MiB; raise it with JAVA_TOOL_OPTIONS=-Xmx<size>");
            System.exit(CommandLine.ExitCode.USAGE);
        }
    }

    /** Rethrows an exception that is neither a usage error nor a file error, so that its stack trace is printed. */
    private static int reportFailure(Exception e, CommandLine command, ParseResult parsed) throws Exception {
        if (e instanceof UsageException) {
            return report(command, String.valueOf(e.getMessage()));
        } else if (e instanceof FileSystemException failed) {
            return report(command, FileErrors.line(failed));
        }
        throw e;
    }

    private static int reportInvalidArguments(ParameterException e, String[] arguments) {
        CommandLine command = e.getCommandLine();
        while (command.getParent() != null && command.getCommandSpec().findOption("--help") == null) {
            command = command.getParent(); // Some nested commands, such as `wal dump`, have no --help.
        }
        String path = command.getCommandSpec().qualifiedName().replaceFirst("^\\S+", "");
        return report(command, e.getMessage() + " (see '" + launcher() + path + " --help')");
    }

    private static int report(CommandLine command, String line) {
        command.getErr().println("ariadne: " + line);
        return CommandLine.ExitCode.USAGE;
    }
}
