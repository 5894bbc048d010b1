package dev.ariadne.kvstore.cli;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The entry point of the store's command line. */
@Command(
        name = "ariadne",
        mixinStandardHelpOptions = true,
        version = CommandLines.VERSION,
        description = {"Runs and maintains the nodes of Ariadne's replicated key-value store.", ""},
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            NodeCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            WalCommand.class,
            SnapshotCommand.class,
            HelpCommand.class
        })
public final class StoreMain implements Runnable {
    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    /** Runs a command and exits with its status. */
    public static void main(String[] args) {
        CommandLines.runAndExit(() -> commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return CommandLines.configure(new CommandLine(new StoreMain()));
    }

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }
}
