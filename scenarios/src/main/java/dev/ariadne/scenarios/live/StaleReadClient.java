package dev.ariadne.scenarios.live;

import static com.google.common.util.concurrent.Uninterruptibles.awaitUninterruptibly;

import dev.ariadne.kvstore.client.Outcome.Done;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.KvOperation.Stale;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.host.BlockingKvClient;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.live.StaleReadHistory.Violation;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The client behind the demo's switch for stale reads. It puts 1, 2, 3 and so on, and reads the local state of every
 * node after each put. It has its own keys and history, so its violations cannot hide a violation of the other clients.
 */
final class StaleReadClient implements Runnable {
    /** The time between a put and the reads. A connected follower applies the put sooner, so only a fault shows. */
    private static final Duration REPLICATION_WAIT = Duration.ofMillis(400);

    /** A put outlasts several elections, whereas a read quickly abandons a node that is paused or down. */
    private static final Duration PUT_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration READ_TIMEOUT = Duration.ofMillis(400);

    /** Limits the length of the history that is checked after each read. */
    private static final int PUTS_PER_KEY = 1_000;

    private static final String KEY_PREFIX = "stale-reads.";

    private final LiveCluster cluster;
    private final LiveClients load;
    private final LongSupplier nanos;
    private final Consumer<Violation> listener;
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** The nodes whose last read was stale. A node is reported again only after it has caught up. */
    private final Set<NodeId> lagging = new HashSet<>();

    private volatile @Nullable Violation lastViolation;

    /**
     * Creates the client without starting it.
     *
     * @param load the other clients; this client shares their connections, and pauses when they do
     * @param nanos the time since the demo started
     */
    StaleReadClient(LiveCluster cluster, LiveClients load, LongSupplier nanos, Consumer<Violation> listener) {
        this.cluster = cluster;
        this.load = load;
        this.nanos = nanos;
        this.listener = listener;
    }

    /** Returns whether the client may use a key with this name, now or later. */
    static boolean mayUse(String key) {
        return key.startsWith(KEY_PREFIX);
    }

    @Nullable
    Violation lastViolation() {
        return lastViolation;
    }

    /** Signals the client to stop, and returns without waiting. */
    void stop() {
        stopped.countDown();
    }

    @Override
    public void run() {
        BlockingKvClient writer = load.connect(members(), PUT_TIMEOUT);
        do {
            countUp(writer, KEY_PREFIX + Long.toHexString(new SplittableRandom().nextLong()));
        } while (rest());
    }

    /** Abandons the key after an indeterminate put, which could take effect at any time and explain an old value. */
    private void countUp(BlockingKvClient writer, String name) {
        Bytes key = Bytes.utf8(name);
        StaleReadHistory history = new StaleReadHistory(name);
        for (int count = 1; count <= PUTS_PER_KEY; count++) {
            String value = Integer.toString(count);
            writer.follow(members());
            long begun = nanos.getAsLong();
            if (!(writer.execute(new Put(key, Bytes.utf8(value))) instanceof Done)) {
                return;
            }
            history.put(value, begun, nanos.getAsLong());
            if (!rest()) {
                return;
            }
            lagging.retainAll(members());
            members().forEach(node -> read(node, key, history, writer));
        }
    }

    private void read(NodeId node, Bytes key, StaleReadHistory history, BlockingKvClient writer) {
        long begun = nanos.getAsLong();
        var outcome = load.connect(List.of(node), READ_TIMEOUT).execute(new Stale(new Get(key)));
        if (!(outcome instanceof Done done && done.result() instanceof Result.Value read)) {
            return;
        }
        Optional<Violation> violation =
                history.checkRead((int) node.value(), LiveClients.text(read.value()), begun, nanos.getAsLong());
        if (violation.isEmpty()) {
            lagging.remove(node);
        } else if (lagging.add(node) || !violation.get().isExpected()) {
            Violation found =
                    violation.get().isExpected() ? withLaterRead(violation.get(), key, writer) : violation.get();
            lastViolation = found;
            listener.accept(found);
        }
    }

    /** Adds a linearizable read, without which the report could mistake a stale read for a lost write. */
    private Violation withLaterRead(Violation violation, Bytes key, BlockingKvClient writer) {
        long begun = nanos.getAsLong();
        return writer.execute(new Get(key)) instanceof Done done && done.result() instanceof Result.Value read
                ? violation.withLaterRead(LiveClients.text(read.value()), begun, nanos.getAsLong())
                : violation;
    }

    /** Waits for replication, and for as long as the load is paused. Returns false if the client has been stopped. */
    private boolean rest() {
        while (!awaitUninterruptibly(stopped, REPLICATION_WAIT)) {
            if (!load.isPaused()) {
                return true;
            }
        }
        return false;
    }

    private List<NodeId> members() {
        return List.copyOf(cluster.servers().keySet());
    }
}
