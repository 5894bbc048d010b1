package dev.ariadne.scenarios.lab.bench;

import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.lab.bench.LoadGenerator.Load;
import dev.ariadne.scenarios.live.LiveCluster;
import dev.ariadne.scenarios.live.NodeStatus;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A soak test that sends a large number of puts on a limited key set to three processes with bounded heaps. Reports the
 * memory usage, the disk usage, and the latency. It then kills all three processes and reports how
 * long they take to restart.
 */
public class StoreSoak {
    /**
     * The soak test's settings.
     *
     * @param directory the directory for data and logs
     * @param puts the total number of puts
     * @param oneDown whether one follower is down except during the first and last tenth of the puts
     * @param jvm the nodes' JVM options in addition to the heap size
     */
    public record Options(Path directory, long puts, boolean oneDown, List<String> jvm) {
        public Options {
            jvm = List.copyOf(jvm);
        }
    }

    private static final int KEYS = 100_000;
    private static final int CLIENTS = 64;
    private static final int LINES = 10;
    private static final Duration START_MAX = Duration.ofSeconds(60);

    private final Options options;
    private final PrintWriter out;
    private final List<byte[]> requests = StoreRequests.puts(KEYS);

    public StoreSoak(Options options, PrintWriter out) {
        this.options = options;
        this.out = out;
    }

    /** Sends the puts while printing progress, then measures a restart. */
    public void run() throws IOException, InterruptedException {
        List<String> jvm = new ArrayList<>(ServerJvm.COMMON);
        jvm.addAll(options.jvm);
        jvm.add(JvmLog.option(options.directory));
        try (LiveCluster cluster = new LiveCluster(options.directory, BenchedStore.NODES, jvm)) {
            cluster.startAll();
            put(cluster, awaitLeader(cluster));
            printMemory(cluster);
            restart(cluster);
        }
    }

    private void put(LiveCluster cluster, NodeId leader) throws IOException, InterruptedException {
        out.printf("%12s %10s %10s %10s %12s%n", "puts", "per s", "p99 ms", "max ms", "disks MiB");
        int other = cluster.members().stream()
                .filter(id -> id != leader.value())
                .findFirst()
                .orElseThrow();
        long done = 0;
        try (LoadGenerator generator = connect(cluster, leader, CLIENTS)) {
            for (int line = 1; line <= LINES; line++) {
                if (options.oneDown) {
                    killOrStart(cluster, other, line);
                }
                Load load = generator.run(Long.MAX_VALUE, options.puts * line / LINES - done);
                done += load.operations();
                out.printf(
                        Locale.ROOT,
                        "%,12d %,10.0f %10.2f %10.2f %,12d%s%n",
                        done,
                        load.perSecond(),
                        load.millis(99),
                        load.millis(100),
                        diskBytes(cluster) >> 20,
                        load.failures() == 0 ? "" : "  " + load.failures() + " failed");
                out.flush();
            }
        }
        if (options.oneDown) {
            out.printf(
                    Locale.ROOT, "node %d had caught up %.2f s after the last put%n", other, catchUp(cluster, other));
        }
    }

    private LoadGenerator connect(LiveCluster cluster, NodeId leader, int clients) throws IOException {
        Address target = cluster.servers().get(leader);
        if (target == null) {
            throw new AssertionError("the leader is not a member: " + leader);
        }
        return new LoadGenerator(target, clients, requests);
    }

    /** Returns the total size of the nodes' files. A file that its node deletes meanwhile counts as empty. */
    private static long diskBytes(LiveCluster cluster) {
        long sum = 0;
        for (int id : cluster.members()) {
            for (File file : cluster.data(id).toFile().listFiles()) {
                sum += file.length();
            }
        }
        return sum;
    }

    private void killOrStart(LiveCluster cluster, int node, int line) throws IOException, InterruptedException {
        if (line == 2) {
            cluster.kill(node);
            out.println("node " + node + " is down");
        } else if (line == LINES) {
            cluster.start(node);
            out.println("node " + node + " starts");
        }
    }

    /** Waits until a node has applied all committed entries, and returns the elapsed seconds. */
    private static double catchUp(LiveCluster cluster, int node) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (true) {
            Map<Integer, NodeStatus> all = cluster.statuses();
            long commit =
                    all.values().stream().mapToLong(NodeStatus::commit).max().orElse(Long.MAX_VALUE);
            NodeStatus status = all.get(node);
            if (status != null && status.applied() >= commit) {
                return (System.nanoTime() - start) / 1e9;
            }
            requireTime(start);
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    private void printMemory(LiveCluster cluster) throws IOException {
        for (int id : cluster.members()) {
            JvmLog log = JvmLog.read(options.directory, cluster.pid(id));
            out.printf(
                    Locale.ROOT,
                    "node %d: heap at most %d MiB of 512, after a collection %d MiB; peak process memory %d MiB; longest pause %.1f ms%n",
                    id,
                    log.usedMiBMax(),
                    log.leftMiBMax(),
                    ProcessCost.residentBytesMax(cluster.pid(id)) >> 20,
                    log.pauseNanosMax() / 1e6);
        }
    }

    private void restart(LiveCluster cluster) throws IOException, InterruptedException {
        for (int id : cluster.members()) {
            cluster.kill(id);
        }
        long start = System.nanoTime();
        cluster.startAll();
        try (LoadGenerator client = connect(cluster, awaitLeader(cluster), 1)) {
            if (client.run(Long.MAX_VALUE, 1).failures() > 0) {
                throw new IOException("the first put after a restart failed");
            }
            double seconds = (System.nanoTime() - start) / 1e9;
            out.printf(Locale.ROOT, "restart after killing all nodes: first put acknowledged after %.2f s%n", seconds);
        }
        out.flush();
    }

    private static NodeId awaitLeader(LiveCluster cluster) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (true) {
            Optional<NodeId> leader = cluster.leader();
            if (leader.isPresent()) {
                return leader.get();
            }
            requireTime(start);
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    private static void requireTime(long start) throws IOException {
        if (System.nanoTime() - start > START_MAX.toNanos()) {
            throw new IOException("the cluster is not ready after " + START_MAX.toSeconds() + " s");
        }
    }
}
