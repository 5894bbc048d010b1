package dev.ariadne.kvstore.host;

import com.google.common.util.concurrent.Runnables;
import dev.ariadne.kvstore.client.Action;
import dev.ariadne.kvstore.client.Action.Finish;
import dev.ariadne.kvstore.client.Action.Send;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.raft.membership.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs concurrent operations, each in its own {@link ClientSession}. Idle sessions are reused, most recent first, so
 * their number does not exceed the peak number of concurrent operations. The caller must limit that number. Thread-safe.
 */
final class SessionPool {
    private static final Runnable NOTHING = Runnables.doNothing();

    private final Supplier<ClientSession> sessions;
    private final Supplier<List<NodeId>> nodes;
    private final Function<Attempt, CompletableFuture<KvReply>> transport;
    private final Alarms alarms;
    private final Executor afterAlarm;
    private final ConcurrentLinkedDeque<PooledSession> idle = new ConcurrentLinkedDeque<>();
    private final Queue<PooledSession> all = new ConcurrentLinkedQueue<>();

    private volatile boolean closed;
    private volatile @Nullable NodeId leader;

    /**
     * Creates an empty pool.
     *
     * @param nodes supplies the nodes to contact when an operation starts; must never return an empty list
     * @param afterAlarm runs the retries and completions that the timer causes
     */
    SessionPool(
            Supplier<ClientSession> sessions,
            Supplier<List<NodeId>> nodes,
            Function<Attempt, CompletableFuture<KvReply>> transport,
            Alarms alarms,
            Executor afterAlarm) {
        this.sessions = sessions;
        this.nodes = nodes;
        this.transport = transport;
        this.alarms = alarms;
        this.afterAlarm = afterAlarm;
    }

    CompletableFuture<Outcome> execute(Operation operation, long nanosMax) {
        PooledSession pooled = idle.pollFirst();
        return (pooled == null ? newSession() : pooled).begin(operation, nanosMax);
    }

    private PooledSession newSession() {
        PooledSession session = new PooledSession(sessions.get());
        all.add(session);
        if (leader != null) {
            session.followLeader();
        }
        return session;
    }

    /** Directs all operations to a leader that the caller has learned of, or to no particular node if it is null. */
    void onNewLeader(@Nullable NodeId elected) {
        leader = elected;
        all.forEach(PooledSession::followLeader);
    }

    /** Ends the operations in progress, and any that are started later, as if they had timed out. */
    void close() {
        closed = true;
        all.forEach(session -> session.process(Optional::empty).run());
        alarms.close();
    }

    private long now() {
        return alarms.now();
    }

    /** A session with its current operation and its alarm. */
    private final class PooledSession {
        private final ClientSession session;

        /** The outcome of the current operation. */
        private CompletableFuture<Outcome> outcome = new CompletableFuture<>();

        /**
         * The time at which the alarm wakes the client. Invariant: this time is not later than
         * {@code core.nextWake()}. It may be earlier, because an operation that finishes in time leaves its alarm to
         * the next operation. Scheduling and cancelling an alarm for each operation would cost more than most
         * operations do.
         */
        private long alarmAt = Long.MAX_VALUE;

        private Runnable cancelAlarm = NOTHING;

        PooledSession(ClientSession session) {
            this.session = session;
        }

        void followLeader() {
            process(() -> session.core.onNewLeader(now(), leader)).run();
        }

        CompletableFuture<Outcome> begin(Operation operation, long nanosMax) {
            CompletableFuture<Outcome> begun = new CompletableFuture<>();
            Runnable first = process(() -> {
                outcome = begun;
                session.core.follow(nodes.get());
                return session.start(now(), operation, nanosMax);
            });
            first.run();
            return begun;
        }

        /** Processes one event, and returns the resulting action, which the caller must run outside the lock. */
        synchronized Runnable process(Supplier<Optional<Action>> event) {
            Action action = event.get().orElse(null);
            if (closed && !session.core.isIdle()) {
                action = session.abort().orElseThrow();
            }
            setAlarm();
            if (action instanceof Send send) {
                Attempt attempt = session.attempt(now(), send);
                return () -> send(attempt);
            } else if (action instanceof Finish finish) {
                CompletableFuture<Outcome> ended = outcome;
                outcome = new CompletableFuture<>(); // an idle session must not keep the last values in the heap
                Throwable denial = session.finish(finish.outcome());
                idle.addFirst(this);
                return denial == null
                        ? () -> ended.complete(finish.outcome())
                        : () -> ended.completeExceptionally(denial);
            }
            return NOTHING;
        }

        private void send(Attempt attempt) {
            var unused = transport.apply(attempt).whenComplete((reply, error) -> {
                Runnable next = process(() -> error == null
                        ? session.onReply(now(), attempt, reply)
                        : session.onDenied(now(), attempt, error));
                next.run();
            });
        }

        private void setAlarm() {
            long due = session.core.nextWake();
            if (due >= alarmAt) {
                return;
            }
            cancelAlarm.run();
            alarmAt = due;
            cancelAlarm = alarms.set(this::ring, Math.max(0, due - now()));
        }

        private void ring() {
            Runnable action = process(() -> {
                alarmAt = Long.MAX_VALUE;
                return session.core.wake(now());
            });
            if (!action.equals(NOTHING)) {
                afterAlarm.execute(action);
            }
        }
    }
}
