package dev.ariadne.scenarios.lab.bench;

import com.google.common.collect.Lists;
import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.scenarios.lab.bench.BenchClients.Operation;
import dev.ariadne.scenarios.lab.bench.LoadGenerator.Load;
import dev.ariadne.scenarios.lab.bench.StoreFigures.Case;
import dev.ariadne.scenarios.lab.bench.StoreFigures.Measured;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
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
 * Benchmarks our store as three processes on loopback, alternating with etcd in the same setup and on the same disk.
 * Closed-loop clients, each with a connection to the leader, write and read 16-byte keys with 100-byte values. The raw
 * disk and network performance is measured first.
 */
public class StoreBench {
    /**
     * The benchmark's settings.
     *
     * @param directory the directory for temporary data
     * @param seconds the duration of each measurement
     * @param rounds the number of repetitions; the median is reported
     */
    public record Options(Path directory, double seconds, int rounds) {
        private long nanos() {
            return (long) (1e9 * seconds);
        }
    }

    /** The numbers of concurrent clients to measure. */
    private static final List<Integer> CLIENTS = List.of(1, 16, 64, 256);

    private static final int RAW_CLIENTS = 64;

    /**
     * How long each store is warmed up with puts before any measurement. Three new JVMs on two processors need this
     * long for JIT compilation, which would otherwise distort the results.
     */
    private static final long WARM_UP_NANOS = 40_000_000_000L;

    /**
     * The additional warm-up for each case. A different operation or client count takes other code paths, which
     * triggers recompilation.
     */
    private static final long MORE_WARM_UP_NANOS = 4_000_000_000L;

    /**
     * The unmeasured period before each store's turn. It lets the store that was measured before finish its background
     * work.
     */
    private static final long LEAD_IN_NANOS = 150_000_000;

    private final Options options;
    private final PrintWriter out;
    private final StoreFigures figures = new StoreFigures();

    /** The median sync latency with three concurrent writers, for each round. */
    private final List<Double> syncMillis = new ArrayList<>();

    private @Nullable Jetcd jetcd;
    private @Nullable String otherClassPath;

    public StoreBench(Options options, PrintWriter out) {
        this.options = options;
        this.out = out;
    }

    /**
     * Also measures etcd through jetcd, whose jars are in the given directory, and our store through its Java client.
     */
    public void addJetcd(Path jars) throws IOException {
        jetcd = new Jetcd(jars);
        if (EtcdCluster.version().isEmpty()) {
            throw new IOException("--jetcd needs etcd on the PATH");
        }
    }

    /** Also measures the store of another checkout, in which {@code ./ariadne} has run. */
    void addCheckout(Path checkout) throws IOException {
        Path build = checkout.resolve("kvstore/cli/target");
        Path libraries = build.resolve("ariadne.classpath");
        if (!Files.exists(libraries)) {
            throw new IOException(
                    "--beside: " + checkout + " has no build of the store. Run ./ariadne --version there.");
        }
        otherClassPath = build.resolve("classes")
                + File.pathSeparator
                + Files.readString(libraries).strip();
    }

    /** Runs the benchmark and prints the results as tables. */
    public void run() throws IOException, InterruptedException {
        raw();
        Optional<String> etcd = EtcdCluster.version();
        out.println(etcd.map(version -> "etcd " + version + ", over gRPC and through its JSON gateway over HTTP/1.1")
                .orElse("etcd is not on the PATH, so only our store is measured"));
        out.flush();
        for (int round = 1; round <= options.rounds; round++) {
            round(round, etcd.isPresent());
        }
        figures.printMedians(out);
        figures.printBySyncs(new Case(BenchedStore.OURS, "put", 1), syncMillis, out);
        if (etcd.isPresent()) {
            figures.printRatios(BenchedStore.OURS, BenchedStore.ETCD_GRPC, out);
        }
        if (otherClassPath != null) {
            figures.printRatios(BenchedStore.OURS, BenchedStore.OTHER_BUILD, out);
        }
        if (jetcd != null) {
            figures.printRatios(BenchedStore.OURS, BenchedStore.JETCD, out);
            figures.printRatios(BenchedStore.OUR_JAVA, BenchedStore.JETCD, out);
        }
        out.flush();
    }

    /** Measures the disk in every round, because the disk speed of virtual machines varies over time. */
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
        try (NoOpServer server = new NoOpServer();
                LoadGenerator load =
                        new LoadGenerator(server.address(), RAW_CLIENTS, StoreRequests.puts(BenchedStore.KEYS))) {
            load.run(options.nanos());
            out.printf(
                    Locale.ROOT,
                    "load generator alone (%d clients, no-op server): %,.0f/s%n",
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

    /** Runs one round on newly started stores. */
    private void round(int round, boolean withEtcd) throws IOException, InterruptedException {
        Path directory = Files.createDirectory(options.directory.resolve("round-" + round));
        try (Closer open = Closer.create()) {
            BenchedStore ours = warmUp(open.register(BenchedStore.ariadne(directory)));
            List<BenchedStore> all = new ArrayList<>(List.of(ours));
            if (otherClassPath != null) {
                all.add(warmUp(open.register(BenchedStore.otherBuild(directory, otherClassPath))));
            }
            if (withEtcd) {
                all.add(warmUp(open.register(BenchedStore.etcdOverGrpc(directory))));
                all.add(warmUp(open.register(BenchedStore.etcd(directory))));
            }
            if (jetcd != null) {
                all.add(warmUp(open.register(BenchedStore.etcdThrough(jetcd, directory))));
                all.add(warmUp(open.register(BenchedStore.ariadneFromJava(directory))));
            }
            disk(round);
            for (String operation : ours.operations().keySet()) {
                for (int clients : CLIENTS) {
                    measure(all, operation, clients);
                }
            }
        } finally {
            MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    /** Warms up the cases in reverse order, so that the warm-up ends with the case that is measured first. */
    private BenchedStore warmUp(BenchedStore store) throws IOException, InterruptedException {
        List<Operation> operations = List.copyOf(store.operations().values());
        try (BenchClients most = store.connect(Collections.max(CLIENTS), operations.get(0))) {
            most.run(WARM_UP_NANOS);
        }
        for (Operation each : Lists.reverse(operations)) {
            for (int count : Lists.reverse(CLIENTS)) {
                try (BenchClients clients = store.connect(count, each)) {
                    clients.run(MORE_WARM_UP_NANOS);
                }
            }
        }
        return store;
    }

    /**
     * Measures the stores in alternating one-second turns, because a virtual machine's speed can suddenly change by
     * 50%.
     */
    private void measure(List<BenchedStore> all, String operation, int clients)
            throws IOException, InterruptedException {
        try (Closer open = Closer.create()) {
            Map<BenchedStore, BenchClients> asking = new LinkedHashMap<>();
            for (BenchedStore each : all) {
                Operation asked = each.operations().get(operation);
                if (asked != null) {
                    BenchClients connected = open.register(each.connect(clients, asked));
                    connected.run(options.nanos() / 4);
                    asking.put(each, connected);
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
        ProcessCost before = ProcessCost.of(store.pids().get());
        Load load = clients.run(nanos);
        return new Measured(load, ProcessCost.of(store.pids().get()).since(before));
    }
}
