package dev.ariadne.scenarios.lab.bench;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.raft.host.Address;
import dev.ariadne.scenarios.lab.bench.BenchClients.Operation;
import dev.ariadne.scenarios.live.LiveCluster;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A running three-node store under benchmark, with one process per node.
 *
 * @param operations the supported operations by name, in measurement order; puts come first
 * @param stop stops the processes
 */
record BenchedStore(
        String name, Map<String, Operation> operations, Leader leader, Supplier<List<Long>> pids, Runnable stop)
        implements Closeable {
    static final int NODES = 3;
    static final int KEYS = 1_000;

    static final String OURS = "ariadne";
    static final String OTHER_BUILD = "beside";
    static final String OUR_JAVA = "our Java";
    static final String ETCD_GRPC = "etcd gRPC";
    static final String JETCD = "jetcd";

    private static final Duration START_MAX = Duration.ofSeconds(30);

    interface Leader {
        /** Returns the leader's client address, or empty if there is no leader. */
        Optional<Address> find() throws InterruptedException;
    }

    @Override
    public void close() {
        stop.run();
    }

    /** Waits for a leader, and connects the given number of clients to it. */
    BenchClients connect(int clients, Operation operation) throws IOException, InterruptedException {
        long start = System.nanoTime();
        Optional<Address> found = leader.find();
        while (found.isEmpty()) {
            if (System.nanoTime() - start > START_MAX.toNanos()) {
                throw new IOException(name + " has no leader after " + START_MAX.toSeconds() + " s");
            }
            TimeUnit.MILLISECONDS.sleep(20);
            found = leader.find();
        }
        return operation.connect(found.get(), clients);
    }

    /** Starts our store, accessed over HTTP, with its data in a subdirectory of {@code directory}. */
    static BenchedStore ariadne(Path directory) throws IOException {
        return ariadneOverHttp(directory, OURS, ServerJvm.OPTIONS);
    }

    /** Starts another build of our store, accessed over HTTP. */
    static BenchedStore otherBuild(Path directory, String classPath) throws IOException {
        List<String> options = new ArrayList<>(ServerJvm.OPTIONS);
        options.addAll(List.of("-cp", classPath));
        return ariadneOverHttp(directory, OTHER_BUILD, options);
    }

    private static BenchedStore ariadneOverHttp(Path directory, String name, List<String> jvmOptions)
            throws IOException {
        return ariadneWith(
                directory,
                name,
                jvmOptions,
                ImmutableMap.of(
                        "put",
                        http(StoreRequests.puts(KEYS)),
                        "get",
                        http(StoreRequests.gets(KEYS, "")),
                        "lease get",
                        http(StoreRequests.gets(KEYS, "?consistency=lease"))));
    }

    /** Starts our store, accessed through its Java client. */
    static BenchedStore ariadneFromJava(Path directory) throws IOException {
        return ariadneWith(
                directory,
                OUR_JAVA,
                ServerJvm.OPTIONS,
                ImmutableMap.of(
                        "put",
                        JavaClient.calls(StoreRequests.javaPuts(KEYS)),
                        "get",
                        JavaClient.calls(StoreRequests.javaGets(KEYS))));
    }

    private static BenchedStore ariadneWith(
            Path directory, String name, List<String> jvmOptions, Map<String, Operation> operations)
            throws IOException {
        LiveCluster cluster = new LiveCluster(directory.resolve(name), NODES, jvmOptions);
        cluster.startAll();
        return new BenchedStore(
                name, operations, () -> cluster.leader().map(cluster.servers()::get), cluster::pids, cluster::close);
    }

    /** Starts the etcd on the PATH with its default settings, accessed through its JSON gateway. */
    static BenchedStore etcd(Path directory) throws IOException {
        return etcdWith(directory, "etcd JSON", http(StoreRequests.etcdPuts(KEYS)), http(StoreRequests.etcdGets(KEYS)));
    }

    /** Starts etcd, accessed over gRPC by the same lightweight load generator that measures our store. */
    static BenchedStore etcdOverGrpc(Path directory) throws IOException {
        return etcdWith(directory, ETCD_GRPC, grpc(StoreRequests.grpcPuts(KEYS)), grpc(StoreRequests.grpcGets(KEYS)));
    }

    /** Starts etcd, accessed over gRPC through jetcd, its Java client. */
    static BenchedStore etcdThrough(Jetcd jetcd, Path directory) throws IOException {
        return etcdWith(
                directory,
                JETCD,
                jetcd.calls("put", StoreRequests.jetcdPuts(KEYS)),
                jetcd.calls("get", StoreRequests.jetcdGets(KEYS)));
    }

    private static Operation http(List<byte[]> requests) {
        return (leader, clients) -> new LoadGenerator(leader, clients, requests);
    }

    private static Operation grpc(List<byte[]> requests) {
        return (leader, clients) -> new LoadGenerator(leader, clients, requests, GrpcDialect::new);
    }

    private static BenchedStore etcdWith(Path directory, String name, Operation put, Operation get) throws IOException {
        EtcdCluster cluster = new EtcdCluster(directory.resolve(name));
        return new BenchedStore(
                name, ImmutableMap.of("put", put, "get", get), cluster::leader, cluster::pids, cluster::close);
    }
}
