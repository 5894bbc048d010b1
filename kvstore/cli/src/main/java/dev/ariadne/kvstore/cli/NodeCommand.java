package dev.ariadne.kvstore.cli;

import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.kvstore.host.HeapBudget;
import dev.ariadne.kvstore.host.KvNode;
import dev.ariadne.kvstore.host.KvNodeConfig;
import dev.ariadne.kvstore.host.NodeListener;
import dev.ariadne.kvstore.server.ServerConfig;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.raft.storage.FileErrors;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs one node of the replicated key-value store. */
@Command(
        name = "node",
        mixinStandardHelpOptions = true,
        description = {
            "Runs one node of the replicated key-value store.",
            "",
            "The node accepts the flags (with one dash or two) and the HTTP requests of etcd's "
                    + "raftexample. Unlike raftexample, it responds to a PUT only after the commit, and a GET never"
                    + " returns a stale value.",
            "",
            "With an empty or missing data directory, the node starts as a founding member of a new "
                    + "cluster. With --join or a configuration file, it starts as a new member of a running cluster instead."
                    + " Stop it with Ctrl-C.",
            "",
            "Every setting can also be given in a file (--config) or in the environment (ARIADNE_PORT for "
                    + "--port). The command line overrides the environment, which overrides the file.",
            ""
        },
        footerHeading = "%nExample:%n",
        footer = {
            "  " + CommandLines.LAUNCHER
                    + " node --id 1 --cluster http://127.0.0.1:9021,http://127.0.0.1:9022,http://127.0.0.1:9023 --port 9121",
            "  curl -L http://127.0.0.1:9121/my-key -XPUT -d foo",
            "  curl -L http://127.0.0.1:9121/my-key",
            "",
            "Exit codes: 0 stopped, 1 failed or could not start, 2 usage error."
        })
public class NodeCommand extends BaseCommand implements Callable<Integer> {
    private static final int SNAPSHOT_ENTRIES = 30_000;

    @Option(
            names = {"--cluster", "-cluster"},
            defaultValue = "http://127.0.0.1:9021",
            split = ",",
            description = "Comma-separated peer addresses of all nodes. Founders must get the same list. Default: "
                    + "${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private List<String> cluster;

    @Option(
            names = {"--id", "-id"},
            defaultValue = "1",
            description = "ID of this node; for a founder, its position in --cluster. Default: ${DEFAULT-VALUE}.")
    private int id;

    @Option(
            names = {"--port", "-port"},
            defaultValue = "9121",
            description = "Port for clients, on the host that listens for peers. Default: ${DEFAULT-VALUE}.")
    private int port;

    @Option(
            names = {"--join", "-join"},
            description = "Join a running cluster to which this node has been added (POST /ID). --cluster then lists"
                    + " some nodes of that cluster. A node with this flag never creates a cluster, so set it on every"
                    + " node once the cluster exists. Default: true with a configuration file, so"
                    + " create a cluster with --join=false; otherwise false.")
    private @Nullable Boolean join;

    @Option(
            names = "--listen",
            description = "Address on which this node listens for peers. Default: its entry in --cluster.")
    private @Nullable String listen;

    @Option(names = "--data", description = "Data directory. Default: ariadne-ID in the working directory.")
    @FileUse(Role.MAINTAINS)
    private @Nullable Path data;

    @Option(
            names = "--sessions",
            defaultValue = "10000",
            description = "Maximum number of client sessions. It must be the same on all nodes, and can never change. "
                    + "Default: ${DEFAULT-VALUE}.")
    private int sessions;

    @Option(
            names = "--waiting",
            defaultValue = "10000",
            description = "Maximum number of pending requests. The limit applies separately to updates, reads and"
                    + " watches. Further requests are rejected. Default: ${DEFAULT-VALUE}.")
    private int waiting;

    @Option(
            names = "--changes",
            defaultValue = "10000",
            description = "Maximum number of recent changes that are kept for watches. Default: ${DEFAULT-VALUE}.")
    private int changes;

    @Option(
            names = "--snapshot-entries",
            description = "Fixed number of log entries between snapshots. Each node increases this number by at most 20"
                    + " percent, depending on its ID, so that nodes take snapshots at different times. After a"
                    + " snapshot, the log keeps up to half this number of entries, or more while a follower catches up."
                    + " Default: " + SNAPSHOT_ENTRIES
                    + ". Without this option and --snapshot-mib, a snapshot also waits until"
                    + " the log is as large as the data.")
    private @Nullable Integer snapshotEntries;

    @Option(
            names = "--snapshot-mib",
            description = "Log growth in MiB that triggers a snapshot before --snapshot-entries is reached. Default: "
                    + "1/32 of the heap, but at least 2 and at most 64.")
    private @Nullable Integer snapshotMib;

    @Option(
            names = "--quota-mib",
            description = "Maximum size in MiB of the keys and values, including their overhead in the heap. Fractions"
                    + " such as 0.5 are allowed. A full store rejects writes that add data. The smallest quota of all"
                    + " members applies. Default: 1/6 of the heap beyond 32 MiB.")
    private @Nullable Double quotaMib;

    @Option(
            names = "--disk-timeout-millis",
            defaultValue = "5000",
            description = "Time that one disk operation may take before the disk counts as hung. The node then reports"
                    + " itself as unhealthy, and tries to yield leadership. Default: ${DEFAULT-VALUE}.")
    private int diskTimeoutMillis;

    @Option(
            names = "--tick-millis",
            defaultValue = "100",
            description = "Heartbeat interval in milliseconds. A follower starts an election after 10 to 19 intervals "
                    + "without a heartbeat. Default: ${DEFAULT-VALUE}.")
    private int tickMillis;

    @Option(
            names = "--no-handover",
            description = "Keep the leadership even if this node is much slower than the other voters. A leader with a"
                    + " full or hung disk still yields.")
    private boolean noHandover;

    @Option(
            names = "--hold-format",
            description =
                    "Keep the stored format from rising, so that you can return to the previous version. Set it on all"
                            + " nodes during an upgrade.")
    private boolean holdFormat;

    @Option(
            names = "--config",
            description = "Configuration file with one 'name = value' per line. Each name is the name of an option of"
                    + " this command. Default: the file that ARIADNE_CONFIG names.")
    @FileUse(Role.READS)
    private @Nullable Path configFile;

    @Option(names = "--print-config", description = "Print the settings, without computed defaults, and exit.")
    private boolean printConfig;

    @Mixin
    private final PollOption poll = new PollOption();

    @Mixin
    private final LimitOptions limits = new LimitOptions();

    @Mixin
    private final SecurityOptions security = new SecurityOptions();

    @Option(names = "--stop-at-eof", hidden = true, description = "Stop when standard input ends.")
    private boolean stopAtEof;

    @Option(names = "--clock", hidden = true, description = "Control file that makes this node's clock drift or skip.")
    @FileUse(Role.READS)
    private @Nullable Path clock;

    private final Map<String, String> environment;

    /** Completes with the reason for a failure, or with null if the node was asked to stop. */
    private final CompletableFuture<@Nullable String> end = new CompletableFuture<>();

    public NodeCommand() {
        this(System.getenv());
    }

    /** @param environment replaces the environment variables of the process */
    public NodeCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    /** Runs a node. The arguments are its flags, without the command name. */
    public static void main(String[] args) {
        System.exit(new CommandLine(new NodeCommand()).execute(args));
    }

    @Override
    public Integer call() {
        KvNodeConfig config;
        try {
            Settings settings = new Settings(() -> new NodeCommand(Map.of()), environment);
            settings.apply(spec, configFile, this::warn);
            if (settings.file(configFile) != null) {
                FileCheck.apply(spec); // The settings can name further files.
            }
            if (join == null) {
                // A service runs from a file. If its directory has moved, it must not serve an empty store.
                join = settings.file(configFile) != null;
            }
            settings.ignoredVariables(spec)
                    .forEach(name ->
                            warn(name + " is not a setting, and has no effect; --print-config lists the settings"));
            config = config();
        } catch (IOException e) {
            return complain(FileErrors.line(e), CommandLine.ExitCode.SOFTWARE);
        } catch (IllegalArgumentException | UsageException e) {
            return complain(String.valueOf(e.getMessage()), CommandLine.ExitCode.USAGE);
        }
        if (printConfig) {
            Settings.print(spec).forEach(out()::println);
            return CommandLine.ExitCode.OK;
        }
        try (KvNode node = KvNode.start(
                config, new Events(), clock == null ? System::nanoTime : AdjustableClock.controlledBy(clock))) {
            stopOnRequest(node);
            announce(config, node);
            String failure = end.join();
            return failure == null ? CommandLine.ExitCode.OK : complain(failure, CommandLine.ExitCode.SOFTWARE);
        } catch (IllegalArgumentException e) {
            return complain(String.valueOf(e.getMessage()), CommandLine.ExitCode.USAGE);
        } catch (IOException e) {
            return complain(FileErrors.line(e), CommandLine.ExitCode.SOFTWARE);
        }
    }

    private KvNodeConfig config() throws IOException {
        List<Address> addresses = cluster.stream().map(Address::parse).toList();
        if (listen == null && (id < 1 || id > addresses.size())) {
            throw new IllegalArgumentException(
                    "--id " + id + " is out of range: --cluster has " + addresses.size() + " addresses");
        }
        Address own = listen == null ? addresses.get(id - 1) : Address.parse(listen);
        return new KvNodeConfig(
                id,
                own,
                addresses,
                Boolean.TRUE.equals(join),
                new Address(own.host(), port),
                data == null ? Path.of("ariadne-" + id) : data,
                raft(),
                new ServerConfig(
                        sessions,
                        waiting,
                        changes,
                        KvNodeConfig.SERVER.watchNanosMax(),
                        KvNodeConfig.SERVER.readNanosMax(),
                        quotaBytes()),
                security.read(),
                limits.read(),
                poll.nanos(),
                holdFormat);
    }

    private long quotaBytes() {
        long safe = HeapBudget.ofThisJvm().quotaBytes();
        if (quotaMib == null) {
            return safe;
        }
        long bytes = (long) (quotaMib * (1 << 20));
        if (bytes <= 0) {
            throw new UsageException("--quota-mib must be positive, not " + quotaMib);
        } else if (bytes > safe) {
            warn("--quota-mib exceeds the " + (safe >> 20)
                    + " MiB that are safe with this heap, so the node may run out"
                    + " of memory; lower the quota, or raise the heap with JAVA_TOOL_OPTIONS=-Xmx<size>");
        }
        return bytes;
    }

    private RaftNodeConfig raft() {
        if (diskTimeoutMillis <= 0) {
            throw new UsageException("--disk-timeout-millis must be positive, not " + diskTimeoutMillis);
        }
        RaftNodeConfig defaults = HeapBudget.ofThisJvm().raft();
        long snapshotBytes = snapshotMib == null ? defaults.snapshotEveryBytes() : (long) snapshotMib << 20;
        long entries = snapshotEntries == null ? SNAPSHOT_ENTRIES : snapshotEntries;
        long staggered = entries + entries * (id % 3) / 10;
        boolean isFixed = snapshotEntries != null || snapshotMib != null;
        return defaults.withDiskTimeout(Duration.ofMillis(diskTimeoutMillis))
                .withTickNanos(tickMillis * 1_000_000L)
                .withSlowLeaderHandover(!noHandover)
                .withSnapshots(staggered, snapshotBytes, entries / 2)
                .withLogGrowthBytesMax(isFixed ? 0 : defaults.logGrowthBytesMax());
    }

    private void announce(KvNodeConfig config, KvNode node) {
        out().println("node " + id + " serves clients at " + node.url() + ", other nodes at " + config.listen()
                + "; its data is in " + config.data());
    }

    /**
     * Installs a shutdown hook that stops the node. SIGTERM and SIGINT run the hook. Unless the hook sets the exit
     * code, the JVM would not exit with 0 after these signals.
     */
    private void stopOnRequest(KvNode node) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            boolean isSignalled = !end.isDone();
            if (isSignalled || end.join() == null) {
                stop(node, isSignalled);
                Runtime.getRuntime().halt(CommandLine.ExitCode.OK);
            }
        }));
        if (stopAtEof) {
            Thread reader = new Thread(this::awaitEof, "stop-at-eof");
            reader.setDaemon(true);
            reader.start();
        }
    }

    private void stop(KvNode node, boolean isGraceful) {
        try {
            if (isGraceful) {
                node.shutdown();
            }
            node.close(); // Waits if another thread is already closing the node.
        } catch (IOException e) {
            warn("stopping: " + e.getMessage());
        }
    }

    private void awaitEof() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            warn("standard input: " + e.getMessage());
        }
        end.complete(null);
    }

    private final class Events implements NodeListener {
        @Override
        public void failed(String reason, @Nullable Throwable bug) {
            if (bug != null) {
                bug.printStackTrace(err());
            }
            end.complete("the node has failed: " + reason);
        }

        /** The node has already logged the line. */
        @Override
        public void refused(String line) {}

        @Override
        public void removed() {
            warn("node " + id + " was removed from the cluster, and stops");
            end.complete(null);
        }
    }
}
