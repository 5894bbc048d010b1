package dev.ariadne.scenarios.cli;

import com.google.common.collect.Lists;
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
import dev.ariadne.sim.agent.UnsupportedPlatformException;
import dev.ariadne.sim.engine.settings.BadSettingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;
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
            ReplayCommand.class,
            CheckCommand.class,
            ConvertCommand.class,
            PowerLossCommand.class,
            DemoCommand.class,
            NodeCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            WalCommand.class,
            SnapshotCommand.class,
            HelpCommand.class);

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
        if (args.length == 1 && List.of("help", "--help", "-h").contains(first)) {
            allCommands().forEach(type -> commandLine.addSubcommand(type == HelpCommand.class ? type : listed(type)));
        } else if (!first.equals("--version")) {
            // The search for providers opens every jar, so the usual commands avoid it.
            Optional<Class<?>> called = find(first, COMMANDS).or(() -> find(first, commandsForMaintainers()));
            (called.isEmpty() || first.equals("help") ? allCommands() : called.stream())
                    .forEach(commandLine::addSubcommand);
        }
        commandLine.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Main::listCommands);
        return CommandLines.configure(commandLine).setExecutionStrategy(Main::execute);
    }

    private static Optional<Class<?>> find(String name, List<Class<?>> commands) {
        return commands.stream()
                .filter(type -> type.getSimpleName().equalsIgnoreCase(name.replace("-", "") + "Command"))
                .findAny();
    }

    private static Stream<Class<?>> allCommands() {
        return Stream.concat(COMMANDS.stream(), commandsForMaintainers().stream());
    }

    /** These commands test and measure Ariadne itself, so the help lists them separately. */
    private static List<Class<?>> commandsForMaintainers() {
        List<Class<?>> commands = new ArrayList<>();
        ServiceLoader.load(CommandProvider.class, Main.class.getClassLoader())
                .forEach(provider -> commands.addAll(provider.commands()));
        commands.add(TortureCommand.class);
        return commands;
    }

    private static String listCommands(CommandLine.Help help) {
        List<String> forMaintainers = Lists.transform(
                commandsForMaintainers(),
                type -> type.getAnnotation(Command.class).name());
        return help.commandList(Maps.filterKeys(help.subcommands(), name -> !forMaintainers.contains(name)))
                + help.createHeading("%nCommands for Ariadne's maintainers:%n")
                + help.commandList(Maps.filterKeys(help.subcommands(), forMaintainers::contains));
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
            return CommandLines.execute(parsed);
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
