package dev.ariadne.kvstore.cli;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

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
public final class StoreMain extends BaseCommand implements Runnable {
    /** Runs a command and exits with its status. */
    public static void main(String[] args) {
        CommandLines.runAndExit(() -> commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return CommandLines.configure(new CommandLine(new StoreMain()));
    }

    @Override
    public void run() {
        spec.commandLine().usage(out());
    }
}
