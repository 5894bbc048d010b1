package dev.ariadne.scenarios.live;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.raft.host.Address;
import dev.ariadne.scenarios.live.BenchClients.Operation;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A store of three processes that runs and can be measured. */
interface BenchedStore extends Closeable {
    int NODES = 3;
    int KEYS = 1_000;

    String OURS = "ariadne";
    String OUR_JAVA = "our Java";
    String ETCD_GRPC = "etcd gRPC";
    String JETCD = "jetcd";

    String name();

    /** Where its leader serves clients; nothing while there is none. */
    Optional<Address> leader() throws IOException, InterruptedException;

    List<Long> pids();

    /** What can be asked of it, by name, in the order in which it is measured: puts come first. */
    Map<String, Operation> operations();

    /** Waits for a leader. */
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

    /** Our own, with the data in a directory below this one. */
    static BenchedStore ariadne(Path directory, String nodeMain) throws IOException {
        return ariadneAskedBy(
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

    /** The same with its own client for Java. */
    static BenchedStore ariadneFromJava(Path directory, String nodeMain) throws IOException {
        return ariadneAskedBy(
                directory,
                nodeMain,
                OUR_JAVA,
                ImmutableMap.of(
                        "put",
                        JavaClient.calls(StoreRequests.javaPuts(KEYS)),
                        "get",
                        JavaClient.calls(StoreRequests.javaGets(KEYS))));
    }

    private static BenchedStore ariadneAskedBy(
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

    /** The one on the path, with its defaults, through its gateway of JSON. */
    static BenchedStore etcd(Path directory) throws IOException {
        return etcdAskedBy(
                directory, "etcd JSON", http(StoreRequests.etcdPuts(KEYS)), http(StoreRequests.etcdGets(KEYS)));
    }

    /** The same over gRPC, with clients that cost as little as those of our own store. */
    static BenchedStore etcdOverGrpc(Path directory) throws IOException {
        return etcdAskedBy(
                directory, ETCD_GRPC, grpc(StoreRequests.grpcPuts(KEYS)), grpc(StoreRequests.grpcGets(KEYS)));
    }

    /** The same over gRPC, with its own client for Java. */
    static BenchedStore etcdThrough(Jetcd jetcd, Path directory) throws IOException {
        return etcdAskedBy(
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

    private static BenchedStore etcdAskedBy(Path directory, String name, Operation put, Operation get)
            throws IOException {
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
