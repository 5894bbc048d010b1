package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.command.KvOperation.IfRevisionIn;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.wiring.FormatUpgrade;
import dev.ariadne.raft.wiring.NodeHost;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/** Raises the format of the store's log when the first request needs {@link IfRevisionIn}. */
final class StoreFormat {
    /** Enough for the queries to the members and for one commit. */
    private static final long WAIT_SECONDS_MAX = 3;

    private final RaftNode node;
    private final FormatUpgrade upgrade;
    private final Queue<CompletableFuture<Boolean>> waiting = new ConcurrentLinkedQueue<>();
    private volatile boolean isRaised;
    private volatile boolean isBlocked;

    StoreFormat(RaftNode node, NodeHost host) {
        this.node = node;
        upgrade = host.formatUpgrade(query -> {
            Thread thread = new Thread(query, "format-query");
            thread.setDaemon(true);
            thread.start();
        });
    }

    /** Returns whether the cluster has the format, after an attempt to raise it. Thread-safe. */
    CompletableFuture<Boolean> raise() {
        if (isRaised || isBlocked) {
            return CompletableFuture.completedFuture(isRaised);
        }
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        waiting.add(result);
        return result.completeOnTimeout(false, WAIT_SECONDS_MAX, TimeUnit.SECONDS);
    }

    /** Takes the next step. The node loop calls this on each tick. */
    void tick(long now) {
        waiting.removeIf(CompletableFuture::isDone);
        upgrade.tick(now, waiting.isEmpty() ? 0 : IfRevisionIn.FORMAT);
        isRaised = node.addresses().format() >= IfRevisionIn.FORMAT;
        isBlocked = upgrade.isBlocked();
        if (isRaised || isBlocked) {
            waiting.forEach(request -> request.complete(isRaised));
        }
    }
}
