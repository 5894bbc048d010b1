package dev.ariadne.raft.replica;

import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The pending requests of a replica. This class limits them, queues them for the node loop, and completes each of them
 * once. Timeouts do not depend on the loop, which the state machine may block. Thread-safe.
 *
 * <p>Requests do not use the loop's own queue, because a burst would displace the messages of peers there.
 */
final class Requests {
    /** New commands are rejected while the pending commands have at least this size. */
    private static final long BYTES_MAX = 64 << 20;

    private static final String USE_ANOTHER_NODE = "; use another node";

    private record Stop(String detail, @Nullable Throwable cause) {}

    private final NodeId self;
    private final int countMax;
    private final Duration timeout;
    private final Executor callbacks;
    private final Runnable wakeLoop;
    private final LongSupplier clock;

    /** The incomplete requests, in the order of their deadlines. */
    private final Set<Request<?>> pending = new LinkedHashSet<>();

    /** The pending requests that the loop has not started yet, with the action that starts each of them. */
    private final Map<Request<?>, LongConsumer> queued = new LinkedHashMap<>();

    /** Like {@link #queued}, for the requests that do not need a leader. */
    private final Map<Request<?>, LongConsumer> queuedLocal = new LinkedHashMap<>();

    private long pendingBytes;

    /** The reason for rejecting new requests, or null while the replica runs. */
    private @Nullable Stop stop;

    private volatile @Nullable NodeId leader;

    /** @param clock returns monotonic nanoseconds */
    Requests(NodeId self, int countMax, Duration timeout, Executor callbacks, Runnable wakeLoop, LongSupplier clock) {
        this.self = self;
        this.countMax = countMax;
        this.timeout = timeout;
        this.callbacks = callbacks;
        this.wakeLoop = wakeLoop;
        this.clock = clock;
    }

    void setLeader(@Nullable NodeId known) {
        leader = known;
    }

    /** Returns the last known leader, unless that is this node and it is stopping. */
    synchronized @Nullable NodeId leader() {
        NodeId known = leader;
        return stop != null && self.equals(known) ? null : known;
    }

    /**
     * Queues a request, or returns a failed future.
     *
     * @param start runs on the loop, and receives the loop's time
     */
    <T extends @Nullable Object> CompletableFuture<T> add(int bytes, ObjLongConsumer<Request<T>> start) {
        return add(queued, bytes, start);
    }

    /** Like {@link #add}, for a request that starts even if there is no leader. */
    <T extends @Nullable Object> CompletableFuture<T> addLocal(ObjLongConsumer<Request<T>> start) {
        return add(queuedLocal, 0, start);
    }

    private synchronized <T extends @Nullable Object> CompletableFuture<T> add(
            Map<Request<?>, LongConsumer> queue, int bytes, ObjLongConsumer<Request<T>> start) {
        if (stop != null) {
            return rejected(Reason.STOPPED, stop.detail() + USE_ANOTHER_NODE, stop.cause());
        }
        if (pending.size() >= countMax || (bytes > 0 && pendingBytes >= BYTES_MAX)) {
            return rejected(
                    Reason.BUSY,
                    pending.size() + " requests with " + pendingBytes + " bytes are pending, so retry later",
                    null);
        }
        Request<T> request = new Request<>(bytes);
        pending.add(request);
        pendingBytes += bytes;
        queue.put(request, now -> start.accept(request, now));
        if (queue.size() == 1) {
            wakeLoop.run();
        }
        return request.future;
    }

    <T extends @Nullable Object> CompletableFuture<T> rejected(
            Reason reason, String detail, @Nullable Throwable cause) {
        return CompletableFuture.failedFuture(new ReplicaException(reason, detail, false, leader(), cause));
    }

    synchronized int count() {
        return pending.size();
    }

    synchronized boolean hasQueued() {
        return !queued.isEmpty();
    }

    /** Dequeues the local requests and the oldest other requests, and returns the actions that start them. */
    synchronized List<LongConsumer> take(int max) {
        List<LongConsumer> taken = new ArrayList<>(queuedLocal.values());
        queuedLocal.clear();
        for (Iterator<LongConsumer> each = queued.values().iterator();
                each.hasNext() && taken.size() < max;
                each.remove()) {
            taken.add(each.next());
        }
        return taken;
    }

    /** Fails the requests that reach their deadline. Returns when the replica has stopped and no request is pending. */
    synchronized void enforceTimeouts() {
        while (stop == null || !pending.isEmpty()) {
            long left = failOverdue();
            if (stop == null || !pending.isEmpty()) {
                await(left);
            }
        }
    }

    /** Fails the requests that have reached their deadline. */
    synchronized void expire() {
        failOverdue();
    }

    /** Fails the requests that have reached their deadline, and returns the nanoseconds until the next possible deadline. */
    private long failOverdue() {
        long timeoutNanos = TimeUnit.NANOSECONDS.convert(timeout);
        while (!pending.isEmpty()) {
            Request<?> oldest = pending.iterator().next();
            long left = timeoutNanos - (clock.getAsLong() - oldest.created);
            if (left > 0) {
                return left;
            }
            String missing = leader == null ? " found no leader" : " had no result";
            oldest.fail(
                    Reason.TIMEOUT,
                    "node " + self + missing + " within " + timeout.toMillis()
                            + " ms, so check that a majority of the voters is running",
                    null);
        }
        return timeoutNanos;
    }

    /** Rejects new requests, waits a limited time for the pending requests, and fails those that remain. */
    synchronized void stop(String detail, @Nullable Throwable cause, long graceNanos) {
        if (stop == null) {
            stop = new Stop(detail, cause);
        }
        long end = clock.getAsLong() + graceNanos;
        for (long left = graceNanos; left > 0 && !pending.isEmpty(); left = end - clock.getAsLong()) {
            await(left);
        }
        List.copyOf(pending).forEach(request -> request.fail(Reason.STOPPED, detail + USE_ANOTHER_NODE, cause));
        notifyAll();
    }

    private void await(long nanos) {
        try {
            TimeUnit.NANOSECONDS.timedWait(this, nanos);
        } catch (InterruptedException e) {
            // Only the replica's own threads wait here, and they must continue until every request has completed.
        }
    }

    /** Removes a request, and returns whether it was still pending. */
    private synchronized boolean remove(Request<?> request) {
        if (!pending.remove(request)) {
            return false;
        }
        queued.remove(request);
        queuedLocal.remove(request);
        pendingBytes -= request.bytes;
        if (stop != null && pending.isEmpty()) {
            notifyAll();
        }
        return true;
    }

    /** A request. Only the first attempt to complete it counts. */
    final class Request<T extends @Nullable Object> {
        private final CompletableFuture<T> future = new CompletableFuture<>();
        private final long created = clock.getAsLong();
        private final int bytes;

        /** Whether the request may take effect. It changes only under the lock, while the request is pending. */
        private boolean proposed;

        private Request(int bytes) {
            this.bytes = bytes;
        }

        boolean isPending() {
            synchronized (Requests.this) {
                return pending.contains(this);
            }
        }

        /** Returns false if the request must not be proposed, because it has already completed. */
        boolean beginProposal() {
            synchronized (Requests.this) {
                proposed |= isPending();
                return isPending();
            }
        }

        void complete(@Nullable T result) {
            if (remove(this)) {
                callbacks.execute(() -> future.complete(result));
            }
        }

        /** Fails the request. Its outcome is unknown if it was proposed. */
        void fail(Reason reason, String detail, @Nullable Throwable cause) {
            if (remove(this)) {
                deliver(new ReplicaException(reason, detail, proposed, leader(), cause));
            }
        }

        /** Fails a request that certainly has no effect. */
        void reject(Reason reason, String detail, @Nullable NodeId knownLeader) {
            if (remove(this)) {
                deliver(new ReplicaException(reason, detail, false, knownLeader, null));
            }
        }

        private void deliver(ReplicaException failure) {
            callbacks.execute(() -> future.completeExceptionally(failure));
        }
    }
}
