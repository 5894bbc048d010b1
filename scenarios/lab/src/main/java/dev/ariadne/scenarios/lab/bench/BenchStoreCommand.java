package dev.ariadne.scenarios.lab.bench;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.FileUse;
import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.raft.storage.FileErrors;
import dev.ariadne.scenarios.cli.support.Arguments;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the real store: three processes on loopback, each with its own directory. */
@Command(
        name = "store",
        mixinStandardHelpOptions = true,
        description = {
            "Measures the real store: three processes on loopback, each with its own directory.",
            "",
            "Prints this computer's fsync and round-trip times. Then prints throughput and latency of puts and gets for"
                    + " increasing numbers of clients, which all connect to the leader. Also prints the CPU time and"
                    + " bytes written per operation, summed over the three nodes. If etcd is on the PATH, it is"
                    + " measured in the same way, over gRPC and JSON.",
            "",
            "With --puts, runs a soak test instead: 64 clients send N puts to 100,000 keys, and each node"
                    + " has 512 MiB of heap. The test reports heap use, disk use and latency, then kills and "
                    + "restarts all three nodes.",
            "",
            "Exit codes: 0 measured, 1 the measurement failed, 2 usage error.",
            ""
        })
final class BenchStoreCommand extends BaseCommand implements Callable<Integer> {
    private static final int DELETIONS_MAX = 20;
    private static final long PAUSE_NANOS = 200_000_000;

    @Option(
            names = "--quick",
            description = "Measure each case once for two seconds, instead of three times for five seconds.")
    private boolean quick;

    @Option(
            names = "--jetcd",
            paramLabel = "DIR",
            description =
                    "Also measure this store and etcd through their Java clients. DIR contains the jars of" + " jetcd.")
    @FileUse(Role.READS)
    private @Nullable Path jetcd;

    @Option(
            names = "--beside",
            paramLabel = "DIR",
            description =
                    "Also measure the store of another checkout, in which ./ariadne has run, and print the ratios.")
    @FileUse(Role.READS)
    private @Nullable Path beside;

    @Option(names = "--puts", paramLabel = "N", description = "Run the soak test with N puts.")
    private long puts;

    @Option(
            names = "--one-down",
            description = "With --puts: keep one follower down, except during the first and last tenth of the puts.")
    private boolean oneDown;

    @Option(
            names = "--jvm",
            split = " ",
            defaultValue = "-XX:+UseG1GC",
            description = "With --puts: JVM options of the nodes. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private List<String> jvm;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Parent directory for the nodes' temporary data. Default: the system's temporary directory.")
    @FileUse(Role.READS) // The command writes only into a new folder with a random name.
    private @Nullable Path data;

    @Override
    public Integer call() throws InterruptedException {
        Arguments.require(puts >= 0, "--puts must not be negative, but is " + puts);
        Arguments.require(puts > 0 || !oneDown, "--one-down requires --puts");
        Arguments.require(puts == 0 || jetcd == null, "--jetcd cannot be combined with --puts");
        Arguments.require(puts == 0 || beside == null, "--beside cannot be combined with --puts");
        try {
            Path directory = data == null
                    ? Files.createTempDirectory("ariadne-bench-")
                    : Files.createTempDirectory(data, "ariadne-bench-");
            Thread hook = new Thread(() -> delete(directory));
            Runtime.getRuntime().addShutdownHook(hook);
            try {
                measure(directory);
                return 0;
            } finally {
                delete(directory);
            }
        } catch (IOException e) {
            return complain(FileErrors.line(e), 1);
        }
    }

    private void measure(Path directory) throws IOException, InterruptedException {
        PrintWriter out = out();
        if (puts > 0) {
            new StoreSoak(new StoreSoak.Options(directory, puts, oneDown, jvm), out).run();
        } else {
            int seconds = quick ? 2 : 5;
            int rounds = quick ? 1 : 3;
            StoreBench bench = new StoreBench(new StoreBench.Options(directory, seconds, rounds), out);
            if (jetcd != null) {
                bench.addJetcd(jetcd);
            }
            if (beside != null) {
                bench.addCheckout(beside);
            }
            bench.run();
        }
    }

    /**
     * Deletes the data directory. This also runs when the process is terminated, and the nodes may then still be
     * writing.
     */
    private static void delete(Path directory) {
        for (int i = 0; i < DELETIONS_MAX && Files.exists(directory); i++) {
            try {
                MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
            } catch (IOException busy) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }
}
