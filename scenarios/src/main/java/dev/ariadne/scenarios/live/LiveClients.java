package dev.ariadne.scenarios.live;

import static com.google.common.util.concurrent.Uninterruptibles.awaitUninterruptibly;

import dev.ariadne.checker.history.Outcome;
import dev.ariadne.kvstore.client.ClientConfig;
import dev.ariadne.kvstore.client.Outcome.Done;
import dev.ariadne.kvstore.client.Outcome.Refused;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvOperation.CompareAndSet;
import dev.ariadne.kvstore.command.KvOperation.Delete;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.host.Access;
import dev.ariadne.kvstore.host.BatchingCalls;
import dev.ariadne.kvstore.host.BlockingKvClient;
import dev.ariadne.kvstore.host.HttpCalls;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.workload.Workload;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs clients against a real cluster and records their history. Each client has its own thread and session. The
 * operations are puts, gets, deletes and compare-and-sets, some of which append to the value last read. Every written
 * value is unique.
 */
final class LiveClients implements Closeable {
    /** Notified of every response. May be called on any thread. */
    interface Listener {
        void answered(boolean isUpdate, long begunNanos, long endNanos);
    }

    /** Clients do not append to a value that is longer than this. */
    private static final int VALUE_CHARS_MAX = 60;

    /**
     * The timeout of an operation. It is shorter than in {@link BlockingKvClient#patient}, so that a client quickly
     * abandons an unresponsive node.
     */
    private static final long OPERATION_NANOS = Duration.ofSeconds(4).toNanos();

    private static final long ATTEMPT_NANOS = Duration.ofMillis(400).toNanos();
    private static final long BACKOFF_NANOS_MIN = Duration.ofMillis(10).toNanos();
    private static final long BACKOFF_NANOS_MAX = Duration.ofMillis(100).toNanos();

    private final LiveCluster cluster;
    private final LiveHistory history;
    private final Listener listener;
    private final int slots;
    private final long restMillis;
    private final long seed;
    private final HttpCalls calls;

    /**
     * The batching transport. Three of every four clients use it and the others do not, so that faults hit both batched
     * and unbatched calls.
     */
    private final BatchingCalls batching;

    private final List<Thread> threads = new ArrayList<>();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile boolean isPaused;

    /**
     * Creates the clients without starting them.
     *
     * @param slots the number of keys that the clients share
     * @param restMillis the pause after each operation
     * @param seed the seed for the clients' random choices
     */
    LiveClients(LiveCluster cluster, LiveHistory history, Listener listener, int slots, long restMillis, long seed) {
        this.cluster = cluster;
        this.history = history;
        this.listener = listener;
        this.slots = slots;
        this.restMillis = restMillis;
        this.seed = seed;
        calls = new HttpCalls(id -> cluster.servers().get(id), Access.OPEN);
        batching = new BatchingCalls(calls);
    }

    void start(int clients) {
        for (int process = 0; process < clients; process++) {
            Client client = new Client(process);
            Thread thread = new Thread(client::run, "client-" + process);
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        }
    }

    /** Returns a further client, whose operations are not recorded. */
    BlockingKvClient connect(List<NodeId> nodes, Duration timeout) {
        return new BlockingKvClient(config(nodes, timeout.toNanos()), calls);
    }

    private static ClientConfig config(List<NodeId> nodes, long operationNanos) {
        return new ClientConfig(nodes, operationNanos, ATTEMPT_NANOS, BACKOFF_NANOS_MIN, BACKOFF_NANOS_MAX, false);
    }

    /** Pauses the clients after their current operation, or resumes them. */
    void setPaused(boolean paused) {
        isPaused = paused;
    }

    boolean isPaused() {
        return isPaused;
    }

    /** Signals the clients to stop after their current operation, and returns without waiting. */
    @Override
    public void close() {
        stopped.countDown();
    }

    /** Signals the clients to stop after their current operation, and waits for them. */
    void join() throws InterruptedException {
        close();
        for (Thread thread : threads) {
            thread.join();
        }
    }

    /** Reads every key, and returns the number of failed reads. Call this after the clients have stopped. */
    int readAll() {
        Client reader = new Client(threads.size());
        int silent = 0;
        for (String key : history.keys()) {
            silent += reader.execute(key, new Get(Bytes.utf8(key))) ? 0 : 1;
        }
        return silent;
    }

    private final class Client {
        private final long process;
        private final SplittableRandom random;
        private final BlockingKvClient client;
        private List<NodeId> nodes;
        private int values;

        /** The value that this client last saw, which belongs to the key {@link #seenOf}. */
        private @Nullable String seen;

        private @Nullable String seenOf;

        Client(long process) {
            this.process = process;
            random = new SplittableRandom(seed + process);
            nodes = List.copyOf(cluster.servers().keySet());
            client = new BlockingKvClient(config(nodes, OPERATION_NANOS), process % 4 == 0 ? calls : batching);
        }

        void run() {
            while (!awaitUninterruptibly(stopped, restMillis, TimeUnit.MILLISECONDS)) {
                if (!isPaused) {
                    String key = history.key(random.nextInt(slots));
                    execute(key, next(key));
                }
            }
        }

        private KvOperation next(String key) {
            Bytes name = Bytes.utf8(key);
            String value = "c" + process + "-" + values++;
            String last = key.equals(seenOf) ? seen : null;
            return switch (random.nextInt(20)) {
                case 0 -> new Delete(name);
                case 1, 2, 3, 4, 5 -> new Put(name, Bytes.utf8(value));
                case 6, 7, 8 -> new CompareAndSet(name, bytes(last), Bytes.utf8(value));
                case 9, 10, 11 -> {
                    String longer = last == null || last.length() > VALUE_CHARS_MAX ? value : last + " " + value;
                    yield new CompareAndSet(name, bytes(last), Bytes.utf8(longer));
                }
                default -> new Get(name);
            };
        }

        /** Executes and records an operation. Returns whether it succeeded. */
        boolean execute(String key, KvOperation operation) {
            List<NodeId> members = List.copyOf(cluster.servers().keySet());
            if (!members.equals(nodes)) {
                nodes = members;
                client.follow(members);
            }
            LiveHistory.Begun begun = history.begin(process, key, function(operation), input(operation));
            var outcome = client.execute(operation);
            if (!(outcome instanceof Done done)) {
                history.end(begun, outcome instanceof Refused ? Outcome.FAIL : Outcome.UNKNOWN, null);
                return false;
            }
            history.end(begun, Outcome.OK, Workload.output(done.result()));
            seenOf = key;
            seen = seen(operation, done.result());
            listener.answered(!(operation instanceof Get), begun.nanos(), System.nanoTime());
            return true;
        }
    }

    private static String function(KvOperation operation) {
        if (operation instanceof Put) {
            return "put";
        } else if (operation instanceof Delete) {
            return "delete";
        }
        return operation instanceof Get ? "get" : "cas";
    }

    private static @Nullable Object input(KvOperation operation) {
        if (operation instanceof Put put) {
            return put.value().toUtf8();
        } else if (operation instanceof CompareAndSet cas) {
            return Arrays.asList(text(cas.expected()), cas.value().toUtf8());
        }
        return null;
    }

    /** Returns the key's value immediately after the operation took effect. */
    private static @Nullable String seen(KvOperation operation, Result result) {
        if (result instanceof Result.Value value) {
            return text(value.value());
        } else if (result instanceof Result.NotSwapped not) {
            return text(not.actual());
        } else if (operation instanceof Put put) {
            return put.value().toUtf8();
        } else if (operation instanceof CompareAndSet cas) {
            return cas.value().toUtf8();
        }
        return null;
    }

    static @Nullable String text(@Nullable Bytes bytes) {
        return bytes == null ? null : bytes.toUtf8();
    }

    private static @Nullable Bytes bytes(@Nullable String text) {
        return text == null ? null : Bytes.utf8(text);
    }
}
