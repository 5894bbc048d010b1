package dev.ariadne.raft.replica;

import dev.ariadne.raft.core.ProposeResult;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import dev.ariadne.raft.replica.Requests.Request;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves linearizable reads in rounds. A round requests one read index, which is valid for all reads that arrived
 * before the round. A later round therefore replaces a lost round. Only the node loop may use this class.
 */
final class Reads {
    private record Read<T extends @Nullable Object>(long round, Request<T> request, Supplier<T> query) {
        void serve() {
            runQuery(request, query);
        }
    }

    static <T extends @Nullable Object> void runQuery(Request<T> request, Supplier<T> query) {
        try {
            request.complete(query.get());
        } catch (Throwable e) { // a query does not change the state, so the replica can continue
            request.fail(Reason.QUERY_FAILED, "the query threw " + e, e);
        }
    }

    private final Deque<Read<?>> waiting = new ArrayDeque<>();
    private long lastRound;
    private boolean isRoundDue;

    <T extends @Nullable Object> void add(Request<T> request, Supplier<T> query) {
        waiting.add(new Read<>(lastRound + 1, request, query));
        isRoundDue = true;
    }

    /** Drops the reads that have timed out, and schedules another round for the other reads. */
    void tick() {
        while (!waiting.isEmpty() && !waiting.element().request().isPending()) {
            waiting.remove();
        }
        isRoundDue = !waiting.isEmpty();
    }

    void startRoundIfDue(long now, RaftNode node) {
        if (isRoundDue) {
            isRoundDue = !node.read(now, ++lastRound);
        }
        while (isRoundDue && node.isDiskFull() && !waiting.isEmpty()) { // the node cannot catch up
            Proposals.reject(node, waiting.remove().request(), ProposeResult.Reason.DISK_FULL, node.leader());
        }
    }

    void failAll(Reason reason, String detail) {
        while (!waiting.isEmpty()) {
            waiting.remove().request().fail(reason, detail, null);
        }
    }

    void serve(long round) {
        while (!waiting.isEmpty() && waiting.element().round() <= round) {
            waiting.remove().serve();
        }
    }
}
