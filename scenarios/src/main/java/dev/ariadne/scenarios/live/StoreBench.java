package dev.ariadne.scenarios.live;

import com.google.common.collect.Lists;
import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.scenarios.live.BenchClients.Operation;
import dev.ariadne.scenarios.live.LoadGenerator.Load;
import dev.ariadne.scenarios.live.StoreFigures.Case;
import dev.ariadne.scenarios.live.StoreFigures.Measured;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Measures the store as three processes on loopback, and etcd in the same way, on the same disk and in turn with it: closed-loop
 * clients, each on a connection to the leader, write and read keys of 16 bytes with values of 100. First comes what the machine gives.
 */
public final class StoreBench {
    /**
     * What to measure.
     *
     * @param directory where the data is, while it is measured
     * @param clients how many at a time
     * @param seconds of each measurement
     * @param rounds how often everything is measured; the median counts
     */
    public record Options(Path directory, List<Integer> clients, double seconds, int rounds) {
        public Options {
            clients = List.copyOf(clients);
        }

        private long nanos() {
            return (long) (1e9 * seconds);
        }
    }

    private static final int RAW_CLIENTS = 64;

    /**
     * Of puts, before anything is measured: that long three new JVMs on two processors compile, and what is measured meanwhile waits for
     * the compiler. Any store gets the same.
     */
    private static final long WARM_UP_NANOS = 40_000_000_000L;

    /** Of each case after that: another operation or number of clients takes other ways through the code, which is then compiled anew. */
    private static final long MORE_WARM_UP_NANOS = 4_000_000_000L;

    /** Before each turn, while the store before finishes what it had put off. */
    private static final long LEAD_IN_NANOS = 150_000_000;

    private static final Duration START_MAX = Duration.ofSeconds(30);

    /** A store that is warm, and what it is asked, by the name of the operation. */
    private record Running(BenchedStore store, Map<String, Operation> operations) {
        BenchClients clients(int count, Operation asked) throws IOException, InterruptedException {
            return asked.connect(store.awaitLeader(START_MAX), count);
        }
    }

    private final Options options;
    private final String nodeMain;
    private final PrintWriter out;
    private final StoreFigures figures = new StoreFigures();

    /** The p50 of three writers at once, round by round. */
    private final List<Double> syncMillis = new ArrayList<>();

    private @Nullable Jetcd jetcd;

    /** @param nodeMain takes the flags of {@code ./ariadne node} */
    public StoreBench(Options options, String nodeMain, PrintWriter out) {
        this.options = options;
        this.nodeMain = nodeMain;
        this.out = out;
    }

    /** Measures etcd through jetcd as well, whose jars are in this directory, and the store through its own library. */
    public void addJetcd(Path jars) throws IOException {
        jetcd = new Jetcd(jars);
        if (EtcdCluster.version().isEmpty()) {
            throw new IOException("--jetcd needs etcd on the PATH");
        }
    }

    /** Measures, and prints a table. */
    public void run() throws IOException, InterruptedException {
        raw();
        Optional<String> etcd = EtcdCluster.version();
        out.println(etcd.map(version -> "etcd " + version + ", over gRPC and through its gateway of JSON over HTTP/1.1")
                .orElse("no etcd on the path"));
        out.flush();
        for (int round = 1; round <= options.rounds; round++) {
            round(round, etcd.isPresent());
        }
        figures.printMedians(out);
        figures.printBySyncs(new Case(BenchedStore.OURS, "put", 1), syncMillis, out);
        if (etcd.isPresent()) {
            figures.printRatios(BenchedStore.OURS, BenchedStore.ETCD_GRPC, out);
        }
        if (jetcd != null) {
            figures.printRatios(BenchedStore.OURS, BenchedStore.JETCD, out);
            figures.printRatios(BenchedStore.OUR_JAVA, BenchedStore.JETCD, out);
        }
        out.flush();
    }

    /** Those of virtual machines are now faster, now slower. */
    private void disk(int round) throws IOException {
        Histogram three = RawBench.sync(options.directory, 3, true, options.nanos());
        syncMillis.add(three.getValueAtPercentile(50) / 1e6);
        out.printf(
                Locale.ROOT,
                "round %d: fdatasync of 4 KiB on %s, preallocated: %s; with three writers: %s; of a growing file: %s%n",
                round,
                Files.getFileStore(options.directory).type(),
                times(RawBench.sync(options.directory, 1, true, options.nanos())),
                times(three),
                times(RawBench.sync(options.directory, 1, false, options.nanos())));
        out.flush();
    }

    private void raw() throws IOException {
        out.printf("round trip over loopback: %s%n", times(RawBench.loopback(options.nanos())));
        try (SilentServer server = new SilentServer();
                LoadGenerator load =
                        new LoadGenerator(server.address(), RAW_CLIENTS, StoreRequests.puts(BenchedStore.KEYS))) {
            load.run(options.nanos());
            out.printf(
                    Locale.ROOT,
                    "the load generator, %d clients of a server that does nothing: %,.0f/s%n",
                    RAW_CLIENTS,
                    load.run(options.nanos()).perSecond());
        }
    }

    private static String times(Histogram nanos) {
        return String.format(
                Locale.ROOT,
                "p50 %.3f ms, p99 %.3f ms",
                nanos.getValueAtPercentile(50) / 1e6,
                nanos.getValueAtPercentile(99) / 1e6);
    }

    /** Of new stores. */
    private void round(int round, boolean withEtcd) throws IOException, InterruptedException {
        Path directory = Files.createDirectory(options.directory.resolve("round-" + round));
        try (Closer open = Closer.create()) {
            Running ours = warmUp(open.register(BenchedStore.ariadne(directory, nodeMain)));
            List<Running> all = new ArrayList<>(List.of(ours));
            if (withEtcd) {
                all.add(warmUp(open.register(BenchedStore.etcdOverGrpc(directory))));
                all.add(warmUp(open.register(BenchedStore.etcd(directory))));
            }
            if (jetcd != null) {
                all.add(warmUp(open.register(BenchedStore.etcdThrough(jetcd, directory))));
                all.add(warmUp(open.register(BenchedStore.ariadneFromJava(directory, nodeMain))));
            }
            disk(round);
            for (String operation : ours.operations.keySet()) {
                for (int clients : options.clients) {
                    measure(all, operation, clients);
                }
            }
        } finally {
            MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    /** Goes through the cases backwards, so that it ends where the measurement begins. */
    private Running warmUp(BenchedStore store) throws IOException, InterruptedException {
        store.awaitLeader(START_MAX);
        Running running = new Running(store, store.operations());
        List<Operation> operations = List.copyOf(running.operations.values());
        try (BenchClients most = running.clients(Collections.max(options.clients), operations.get(0))) {
            most.run(WARM_UP_NANOS);
        }
        for (Operation each : Lists.reverse(operations)) {
            for (int count : Lists.reverse(options.clients)) {
                try (BenchClients clients = running.clients(count, each)) {
                    clients.run(MORE_WARM_UP_NANOS);
                }
            }
        }
        return running;
    }

    /** The stores take turns of a second: the speed of a virtual machine may change by half from one moment to the next. */
    private void measure(List<Running> all, String operation, int clients) throws IOException, InterruptedException {
        try (Closer open = Closer.create()) {
            Map<BenchedStore, BenchClients> asking = new LinkedHashMap<>();
            for (Running each : all) {
                Operation asked = each.operations.get(operation);
                if (asked != null) {
                    BenchClients connected = open.register(each.clients(clients, asked));
                    connected.run(options.nanos() / 4);
                    asking.put(each.store, connected);
                }
            }
            Map<Case, Measured> sums = new LinkedHashMap<>();
            int turns = (int) Math.ceil(options.seconds);
            for (int i = 0; i < turns; i++) {
                for (Map.Entry<BenchedStore, BenchClients> each : asking.entrySet()) {
                    Measured turn = turn(each.getKey(), each.getValue(), options.nanos() / turns);
                    sums.merge(new Case(each.getKey().name(), operation, clients), turn, Measured::plus);
                }
            }
            sums.forEach(figures::add);
        }
    }

    private static Measured turn(BenchedStore store, BenchClients clients, long nanos)
            throws IOException, InterruptedException {
        clients.run(LEAD_IN_NANOS);
        ProcessCost before = ProcessCost.of(store.pids());
        Load load = clients.run(nanos);
        return new Measured(load, ProcessCost.of(store.pids()).since(before));
    }
}
