package dev.ariadne.scenarios.bench;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.raft.host.Address;
import dev.ariadne.scenarios.bench.BenchClients.Operation;
import dev.ariadne.scenarios.live.LiveCluster;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A running three-node store under benchmark, with one process per node. */
interface BenchedStore extends Closeable {
    int NODES = 3;
    int KEYS = 1_000;

    String OURS = "ariadne";
    String OUR_JAVA = "our Java";
    String ETCD_GRPC = "etcd gRPC";
    String JETCD = "jetcd";

    String name();

    /** Returns the leader's client address, or empty if there is no leader. */
    Optional<Address> leader() throws IOException, InterruptedException;

    List<Long> pids();

    /** Returns the supported operations by name, in measurement order. Puts come first. */
    Map<String, Operation> operations();

    /** Waits for a leader and returns its client address. */
    default Address awaitLeader(Duration max) throws IOException, InterruptedException {
        long start = System.nanoTime();
        Optional<Address> leader = leader();
        while (leader.isEmpty()) {
            if (System.nanoTime() - start > max.toNanos()) {
                throw new IOException(name() + " has no leader after " + max.toSeconds() + " s");
            }
            TimeUnit.MILLISECONDS.sleep(20);
            leader = leader();
        }
        return leader.get();
    }

    /** Starts our store, accessed over HTTP, with its data in a subdirectory of {@code directory}. */
    static BenchedStore ariadne(Path directory, String nodeMain) throws IOException {
        return ariadneWith(
                directory,
                nodeMain,
                OURS,
                ImmutableMap.of(
                        "put",
                        http(StoreRequests.puts(KEYS)),
                        "get",
                        http(StoreRequests.gets(KEYS, "")),
                        "lease get",
                        http(StoreRequests.gets(KEYS, "?consistency=lease"))));
    }

    /** Starts our store, accessed through its Java client. */
    static BenchedStore ariadneFromJava(Path directory, String nodeMain) throws IOException {
        return ariadneWith(
                directory,
                nodeMain,
                OUR_JAVA,
                ImmutableMap.of(
                        "put",
                        JavaClient.calls(StoreRequests.javaPuts(KEYS)),
                        "get",
                        JavaClient.calls(StoreRequests.javaGets(KEYS))));
    }

    private static BenchedStore ariadneWith(
            Path directory, String nodeMain, String name, Map<String, Operation> operations) throws IOException {
        LiveCluster cluster = new LiveCluster(directory.resolve(name), NODES, nodeMain, ServerJvm.OPTIONS);
        cluster.startAll();
        return new BenchedStore() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public Optional<Address> leader() throws InterruptedException {
                return cluster.leader().map(cluster.servers()::get);
            }

            @Override
            public List<Long> pids() {
                return cluster.pids();
            }

            @Override
            public Map<String, Operation> operations() {
                return operations;
            }

            @Override
            public void close() {
                cluster.close();
            }
        };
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
        return new BenchedStore() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public Optional<Address> leader() throws InterruptedException {
                return cluster.leader();
            }

            @Override
            public List<Long> pids() {
                return cluster.pids();
            }

            @Override
            public Map<String, Operation> operations() {
                return ImmutableMap.of("put", put, "get", get);
            }

            @Override
            public void close() {
                cluster.close();
            }
        };
    }
}
