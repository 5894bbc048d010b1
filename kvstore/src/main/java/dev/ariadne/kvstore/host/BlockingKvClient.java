package dev.ariadne.kvstore.host;

import com.google.common.base.Throwables;
import dev.ariadne.kvstore.client.Action;
import dev.ariadne.kvstore.client.Action.Finish;
import dev.ariadne.kvstore.client.Action.Send;
import dev.ariadne.kvstore.client.ClientConfig;
import dev.ariadne.kvstore.client.KvClient;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.membership.NodeId;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A blocking wrapper around {@link KvClient}. A call blocks until the operation ends. At the latest, that is when the
 * operation timeout has expired and the request in flight has returned. A client runs one operation at a time, so each
 * thread needs its own client.
 *
 * <p>With {@link HttpCalls}, an interrupt ends the operation at once, as if it had timed out. With another transport,
 * the operation continues. The thread stays interrupted in both cases.
 */
public final class BlockingKvClient implements Closeable {
    /** How long an operation waits beyond its deadline for the transport, which may report that nothing was sent. */
    private static final long GRACE_NANOS = nanos(50);

    private final Duration timeout;
    private final Calls calls;
    private final TransportLease lease;
    private final ClientSession session;
    private final long origin = System.nanoTime();

    public BlockingKvClient(ClientConfig config, Calls calls) {
        this(config, calls, TransportLease.shared(calls));
    }

    private BlockingKvClient(ClientConfig config, Calls calls, TransportLease lease) {
        this.calls = calls;
        this.lease = lease;
        timeout = Duration.ofNanos(config.operationNanos());
        session =
                new ClientSession(config, calls instanceof HttpCalls || calls instanceof BatchingCalls, lease.requests);
    }

    /** Like {@link #connect(Access, String...)}, for plain HTTP without credentials. */
    public static BlockingKvClient connect(String... addresses) {
        return connect(Access.OPEN, addresses);
    }

    /**
     * Creates a client with the settings of {@link #patient}. It opens its connections when it needs them.
     *
     * @param addresses the client addresses of one or more nodes, as {@code host:port} or as URLs. If node N is at position N,
     *     counted from 1, the client contacts it directly while it leads. Otherwise another node forwards the requests.
     */
    public static BlockingKvClient connect(Access access, String... addresses) {
        Map<NodeId, Address> servers = HttpCalls.numbered(access, addresses);
        HttpCalls calls = HttpCalls.to(servers, access);
        return new BlockingKvClient(patient(List.copyOf(servers.keySet())), calls, TransportLease.exclusive(calls));
    }

    /**
     * Returns a configuration with a timeout of five seconds per operation and one second per attempt. Five seconds is
     * longer than an election takes.
     */
    public static ClientConfig patient(List<NodeId> nodes) {
        return new ClientConfig(nodes, nanos(5_000), nanos(1_000), nanos(10), nanos(200), false);
    }

    private static long nanos(long millis) {
        return Duration.ofMillis(millis).toNanos();
    }

    /** Replaces the nodes to contact. */
    public void follow(List<NodeId> members) {
        session.core.follow(members);
    }

    /**
     * Executes an operation and waits for its outcome.
     *
     * @throws DeniedException if a server rejects the credentials, and the operation had no effect and never will
     */
    public Outcome execute(Operation operation) {
        return execute(operation, timeout);
    }

    /** Like {@link #execute(Operation)}, with the given timeout instead of the configured one. */
    public Outcome execute(Operation operation, Duration timeMax) {
        long nanosMax = ClientSession.timeoutNanos(timeMax);
        if (lease.requests.isCancelled()
                || (isInterruptible() && Thread.currentThread().isInterrupted())) {
            return new Outcome.Refused(null);
        }
        Execution execution = new Execution();
        Optional<Action> action = session.start(now(), operation, nanosMax);
        Runnable wakeOnClose = () -> execution.events.add(Optional::empty);
        lease.requests.add(wakeOnClose);
        try {
            while (true) {
                if (lease.requests.isCancelled() && !session.core.isIdle()) {
                    action = session.abort();
                }
                if (action.isEmpty()) {
                    action = execution.awaitEvent();
                } else if (action.get() instanceof Send send) {
                    execution.send(session.attempt(now(), send));
                    action = Optional.empty();
                } else if (action.get() instanceof Finish finish) {
                    if (session.finish(finish.outcome()) instanceof DeniedException denied) {
                        throw denied;
                    }
                    return finish.outcome();
                } else {
                    throw new AssertionError(action.get());
                }
            }
        } finally {
            lease.requests.remove(wakeOnClose);
            var unused = session.abort(); // keeps the client usable after an exception of the transport
            if (execution.wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Stops the client, as {@link AsyncKvClient#close} does. Any thread may call this method. An operation in progress
     * ends as if it had timed out, but first waits for its current call to an application's own transport.
     */
    @Override
    public void close() {
        lease.end();
    }

    private boolean isInterruptible() {
        return calls instanceof HttpCalls;
    }

    private CompletableFuture<KvReply> transmit(Attempt attempt) {
        if (calls instanceof HttpCalls http) {
            // Another thread waits for the reply, so that the caller can try another node without abandoning the
            // attempt.
            return http.sendOnOwnThread(attempt);
        } else if (calls instanceof BatchingCalls batching) {
            return batching.sendAsync(attempt);
        }
        return CompletableFuture.supplyAsync(
                () -> calls.call(attempt.to(), attempt.request(), attempt.overdueNanos()), Runnable::run);
    }

    /** The attempts of one operation. Their results pass through a queue to the calling thread. */
    private final class Execution {
        private final BlockingQueue<Supplier<Optional<Action>>> events = new LinkedBlockingQueue<>();
        private int inFlight;
        private boolean wasInterrupted;

        void send(Attempt attempt) {
            if (wasInterrupted) {
                Thread.currentThread().interrupt(); // the user's transport decides what an interrupt means
            }
            inFlight++;
            CompletableFuture<KvReply> reply = transmit(attempt);
            var unused = reply.whenComplete((result, error) -> events.add(() -> onEnded(attempt, reply)));
        }

        private Optional<Action> onEnded(Attempt attempt, CompletableFuture<KvReply> reply) {
            inFlight--;
            try {
                return session.onReply(now(), attempt, reply.join());
            } catch (CompletionException e) {
                if (e.getCause() instanceof DeniedException denied) {
                    return session.onDenied(now(), attempt, denied);
                }
                Throwables.throwIfUnchecked(Objects.requireNonNullElse(e.getCause(), e));
                throw e;
            }
        }

        Optional<Action> awaitEvent() {
            long due = session.core.nextWake();
            long grace = inFlight > 0 && due == session.core.deadline() ? GRACE_NANOS : 0;
            try {
                Supplier<Optional<Action>> event = events.poll(due + grace - now(), TimeUnit.NANOSECONDS);
                return event == null ? session.core.wake(now()) : event.get();
            } catch (InterruptedException e) {
                wasInterrupted = true;
                return isInterruptible() ? session.abort() : Optional.empty();
            }
        }
    }

    private long now() {
        return System.nanoTime() - origin;
    }
}
