package dev.ariadne.scenarios.cli;

import com.google.common.collect.Maps;
import dev.ariadne.kvstore.cli.BackupCommand;
import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.CommandLines;
import dev.ariadne.kvstore.cli.NodeCommand;
import dev.ariadne.kvstore.cli.RestoreCommand;
import dev.ariadne.kvstore.cli.SnapshotCommand;
import dev.ariadne.kvstore.cli.WalCommand;
import dev.ariadne.scenarios.cli.check.CheckCommand;
import dev.ariadne.scenarios.cli.check.ConvertCommand;
import dev.ariadne.scenarios.cli.fuzz.FuzzCommand;
import dev.ariadne.scenarios.cli.fuzz.MergeCommand;
import dev.ariadne.scenarios.cli.fuzz.PowerLossCommand;
import dev.ariadne.scenarios.cli.fuzz.ReplayCommand;
import dev.ariadne.scenarios.lab.bench.BenchCommand;
import dev.ariadne.scenarios.lab.campaign.CampaignCommand;
import dev.ariadne.scenarios.lab.corpus.CorpusCommand;
import dev.ariadne.scenarios.lab.determinism.ProveCommand;
import dev.ariadne.scenarios.lab.determinism.TwinCommand;
import dev.ariadne.scenarios.lab.planted.BugsCommand;
import dev.ariadne.scenarios.lab.planted.CorpusHuntCommand;
import dev.ariadne.scenarios.lab.planted.HuntCommand;
import dev.ariadne.scenarios.lab.planted.NeedsCommand;
import dev.ariadne.scenarios.lab.planted.WarmHuntCommand;
import dev.ariadne.sim.agent.UnsupportedPlatformException;
import dev.ariadne.sim.engine.settings.BadSettingException;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParseResult;

/** The command line. */
@Command(
        name = "ariadne",
        mixinStandardHelpOptions = true,
        version = CommandLines.VERSION,
        description = {
            "Deterministic simulation testing for distributed systems on the JVM. Programs run on a "
                    + "simulated clock, network and disk, with faults that are generated from a seed.",
            ""
        },
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  " + CommandLines.LAUNCHER + " tour",
            "  " + CommandLines.LAUNCHER + " fuzz swarm --seeds 2000",
            "  " + CommandLines.LAUNCHER + " replay swarm --seed 17 --trace trace.txt",
            "  " + CommandLines.LAUNCHER + " demo",
            "",
            "Exit codes: 0 passed, 1 a failure was found, 2 usage error or unreadable input, 3 undecided or incomplete."
        })
public class Main extends BaseCommand implements Runnable {
    /** The name of each command is derived from its class name. */
    private static final List<Class<?>> COMMANDS = List.of(
            TourCommand.class,
            FuzzCommand.class,
            MergeCommand.class,
            CampaignCommand.class,
            ReplayCommand.class,
            CheckCommand.class,
            ConvertCommand.class,
            BugsCommand.class,
            CorpusCommand.class,
            ProveCommand.class,
            TwinCommand.class,
            BenchCommand.class,
            PowerLossCommand.class,
            HuntCommand.class,
            WarmHuntCommand.class,
            CorpusHuntCommand.class,
            NeedsCommand.class,
            DemoCommand.class,
            TortureCommand.class,
            NodeCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            WalCommand.class,
            SnapshotCommand.class,
            HelpCommand.class);

    /** These commands test and measure Ariadne itself, so the help lists them separately. */
    private static final Set<String> FOR_MAINTAINERS =
            Set.of("campaign", "bugs", "corpus", "prove", "bench", "torture");

    /** Runs a command and exits with its status. */
    public static void main(String[] args) {
        String[] known = args.length == 0 ? new String[] {"--help"} : args;
        CommandLines.runAndExit(() -> commandLine(known).execute(args));
    }

    /**
     * Builds the command-line parser. Where possible, it loads only the requested command, which halves the start-up
     * time.
     */
    public static CommandLine commandLine(String... args) {
        CommandLine commandLine = new CommandLine(new Main());
        String first = args.length == 0 ? "" : args[0];
        List<Class<?>> called = COMMANDS.stream()
                .filter(type -> type.getSimpleName().equalsIgnoreCase(first.replace("-", "") + "Command"))
                .toList();
        if (args.length == 1 && List.of("help", "--help", "-h").contains(first)) {
            COMMANDS.forEach(type -> commandLine.addSubcommand(type == HelpCommand.class ? type : listed(type)));
        } else if (!first.equals("--version")) {
            (called.isEmpty() || first.equals("help") ? COMMANDS : called).forEach(commandLine::addSubcommand);
        }
        commandLine.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Main::listCommands);
        return CommandLines.configure(commandLine).setExecutionStrategy(Main::execute);
    }

    private static String listCommands(CommandLine.Help help) {
        return help.commandList(Maps.filterKeys(help.subcommands(), name -> !FOR_MAINTAINERS.contains(name)))
                + help.createHeading("%nCommands for Ariadne's maintainers:%n")
                + help.commandList(Maps.filterKeys(help.subcommands(), FOR_MAINTAINERS::contains));
    }

    /** Describes a command for the list of commands, without loading its options. */
    private static CommandSpec listed(Class<?> type) {
        Command command = type.getAnnotation(Command.class);
        CommandSpec spec = CommandSpec.create().name(command.name());
        spec.usageMessage().description(command.description()).hidden(command.hidden());
        return spec;
    }

    /**
     * Runs the command. Some commands use {@code --version} to select a ZooKeeper version. If that option has no value,
     * they print Ariadne's version instead.
     */
    private static int execute(ParseResult parsed) {
        ParseResult command = parsed;
        while (command.hasSubcommand()) {
            command = command.subcommand();
        }
        Object version = command.matchedOptionValue("--version", (Object) "");
        if (CommandLines.VERSION.equals(version)) {
            command.commandSpec().commandLine().getOut().println(CommandLines.VERSION);
            return CommandLine.ExitCode.OK;
        }
        try {
            return runCommand(parsed);
        } catch (UnsupportedPlatformException | BadSettingException e) {
            command.commandSpec().commandLine().getErr().println("ariadne: " + e.getMessage());
            return CommandLine.ExitCode.USAGE;
        }
    }

    private static int runCommand(ParseResult parsed) {
        try {
            return new CommandLine.RunLast().execute(parsed);
        } catch (RuntimeException | LinkageError e) {
            UnsupportedPlatformException.throwIfCauseOf(e);
            if (e.getCause() instanceof BadSettingException bad) {
                throw bad;
            }
            throw e;
        }
    }

    @Override
    public void run() {
        spec.commandLine().usage(out());
    }
}
