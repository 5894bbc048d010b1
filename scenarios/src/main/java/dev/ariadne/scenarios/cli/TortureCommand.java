package dev.ariadne.scenarios.cli;

import com.google.common.collect.ImmutableList;
import com.google.common.io.MoreFiles;
import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.CommandLines;
import dev.ariadne.kvstore.cli.FileUse;
import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.live.Torture;
import dev.ariadne.sim.engine.run.ProgressLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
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
    @FileUse(Role.WRITES_FOLDER)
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

    @Override
    public Integer call() throws InterruptedException {
        long chosen = seed == null ? ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE) : seed;
        Path directory = out == null ? Path.of("torture-" + chosen) : out;
        Arguments.require(nodes >= 3 && nodes <= 7, "--nodes must be between 3 and 7, not " + nodes);
        List<String> kinds = ImmutableList.copyOf(new Torture.FaultNames());
        for (String kind : only == null ? kinds : only) {
            Arguments.require(
                    kinds.contains(kind),
                    "--only: unknown fault kind '" + kind + "'; the kinds are " + String.join(", ", kinds));
        }
        ProgressLine status = new ProgressLine(0, out());
        try {
            Arguments.require(
                    !Files.exists(directory) || MoreFiles.listFiles(directory).isEmpty(),
                    "--out " + directory + " is not empty");
            Torture.Options options =
                    new Torture.Options(nodes, nanos(time), chosen, directory, only, Torture.BACK_NANOS, plant);
            print("torture of " + nodes + " nodes for " + time + ", seed " + chosen, status);
            try (Torture torture = new Torture(options, line -> print(line, status), line -> progress(line, status))) {
                Runtime.getRuntime().addShutdownHook(new Thread(torture::close, "torture-end"));
                boolean good = torture.run();
                print(good ? "nothing found" : "again: " + again(chosen), status);
                return good ? 0 : 1;
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    private String again(long chosen) {
        return CommandLines.launcher() + " torture --seed " + chosen + " --nodes " + nodes + " --time " + time
                + (only == null ? "" : " --only " + String.join(",", only))
                + (plant ? " --plant" : "");
    }

    private static long nanos(String time) {
        Arguments.require(
                time.matches("[1-9][0-9]{0,5}[smh]"),
                "--time must be a duration such as 90s, 10m or 2h, not '" + time + "'");
        return Duration.parse("PT" + time).toNanos();
    }

    /** Prints a line that later output does not overwrite. */
    private synchronized void print(String line, ProgressLine status) {
        status.clear();
        out().println(line);
    }

    /** Prints a line that the next line overwrites. Prints nothing if the output is not a terminal. */
    private synchronized void progress(String line, ProgressLine status) {
        if (ProgressLine.TERMINAL && status.isDue()) {
            status.show(line);
        }
    }
}
