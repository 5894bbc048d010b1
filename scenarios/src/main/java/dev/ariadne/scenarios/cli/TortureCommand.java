package dev.ariadne.scenarios.cli;

import com.google.common.collect.ImmutableList;
import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.NodeCommand;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.cli.support.UsageException;
import dev.ariadne.scenarios.live.Torture;
import dev.ariadne.scenarios.run.Launcher;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a cluster of real processes under faults, and checks the history of its clients. */
@Command(
        name = "torture",
        mixinStandardHelpOptions = true,
        description = {
            "Runs a cluster of real processes under faults, and checks the history of its clients.",
            "",
            "The nodes run on loopback. They are killed, paused, isolated, slowed down and replaced, and "
                    + "their disks fill up. The history must be linearizable, no acknowledged write may be lost, "
                    + "and the service must recover within two election timeouts once a quorum is healthy. Ctrl-C "
                    + "stops the run and all of its processes.",
            ""
        },
        footerHeading = "%nExit codes:%n",
        footer = "  0 passed, 1 a check failed, 2 usage error or the cluster cannot run on this computer.")
final class TortureCommand extends BaseCommand implements Callable<Integer> {
    /**
     * The system property that says whether the output is a terminal. The launcher sets it, because Java cannot detect
     * a terminal reliably before version 22.
     */
    private static final boolean TERMINAL = Boolean.getBoolean("ariadne.terminal");

    private static final long PROGRESS_NANOS = 200_000_000;
    private static final Pattern TIME = Pattern.compile("([1-9][0-9]{0,5})([smh])");

    @Option(
            names = "--time",
            paramLabel = "DURATION",
            defaultValue = "1m",
            description = "Duration of the run, such as 90s, 10m or 2h. Default: 1m.")
    private String time = "1m";

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of nodes, from 3 to 7. Default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(names = "--seed", paramLabel = "SEED", description = "Seed of the fault schedule. Default: random.")
    private @Nullable Long seed;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "New or empty directory for the history and the fault plan. After a failure, the nodes' files"
                    + " are also kept there. Default: torture-SEED.")
    private @Nullable Path out;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "KIND",
            completionCandidates = Torture.FaultNames.class,
            description = "Inject only these kinds of fault: ${COMPLETION-CANDIDATES}.")
    private @Nullable List<String> only;

    @Option(
            names = "--plant",
            description = "Truncate every log whenever all nodes are killed, as if the disks had ignored fsync. This "
                    + "shows how the checks detect lost writes.")
    private boolean plant;

    /** The time of the last progress line. */
    private long shown = System.nanoTime();

    @Override
    public Integer call() throws InterruptedException {
        long chosen = seed == null ? ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE) : seed;
        Path directory = out == null ? Path.of("torture-" + chosen) : out;
        if (nodes < 3 || nodes > 7) {
            throw new UsageException("--nodes must be between 3 and 7, not " + nodes);
        }
        List<String> kinds = ImmutableList.copyOf(new Torture.FaultNames());
        for (String kind : only == null ? kinds : only) {
            Arguments.require(
                    kinds.contains(kind),
                    "--only: unknown fault kind '" + kind + "'; the kinds are " + String.join(", ", kinds));
        }
        PrintWriter to = out();
        try {
            requireEmpty(directory);
            Torture.Options options =
                    new Torture.Options(nodes, nanos(time), chosen, directory, only, Torture.BACK_NANOS, plant);
            print("torture of " + nodes + " nodes for " + time + ", seed " + chosen, to);
            try (Torture torture = new Torture(
                    options, NodeCommand.class.getName(), line -> print(line, to), line -> progress(line, to))) {
                Runtime.getRuntime().addShutdownHook(new Thread(torture::close, "torture-end"));
                boolean good = torture.run();
                print(good ? "nothing found" : "again: " + again(chosen), to);
                return good ? 0 : 1;
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    private String again(long chosen) {
        return Launcher.command() + " torture --seed " + chosen + " --nodes " + nodes + " --time " + time
                + (only == null ? "" : " --only " + String.join(",", only))
                + (plant ? " --plant" : "");
    }

    private static void requireEmpty(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (var files = Files.list(directory)) {
                if (files.findAny().isPresent()) {
                    throw new UsageException("--out " + directory + " is not empty");
                }
            }
        }
    }

    private static long nanos(String time) {
        Matcher form = TIME.matcher(time);
        if (!form.matches()) {
            throw new UsageException("--time must be a duration such as 90s, 10m or 2h, not '" + time + "'");
        }
        long number = Long.parseLong(form.group(1));
        return switch (form.group(2)) {
            case "s" -> Duration.ofSeconds(number).toNanos();
            case "m" -> Duration.ofMinutes(number).toNanos();
            default -> Duration.ofHours(number).toNanos();
        };
    }

    /** Prints a line that later output does not overwrite. */
    private synchronized void print(String line, PrintWriter to) {
        to.println(TERMINAL ? "\r\u001b[K" + line : line);
        to.flush();
    }

    /** Prints a line that the next line overwrites. Prints nothing if the output is not a terminal. */
    private synchronized void progress(String line, PrintWriter to) {
        long now = System.nanoTime();
        if (TERMINAL && now - shown > PROGRESS_NANOS) {
            shown = now;
            to.print("\r\u001b[K" + line);
            to.flush();
        }
    }
}
