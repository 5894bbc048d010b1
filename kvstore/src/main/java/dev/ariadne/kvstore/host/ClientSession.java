package dev.ariadne.kvstore.host;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.stream.Collectors.joining;

import dev.ariadne.kvstore.client.Action;
import dev.ariadne.kvstore.client.Action.Send;
import dev.ariadne.kvstore.client.ClientConfig;
import dev.ariadne.kvstore.client.KvClient;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.client.OutcomeCauses;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.kvstore.internal.http.RpcOptions;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Connects a {@link KvClient} to a real transport, for the blocking and the asynchronous client. Not thread-safe. */
final class ClientSession {
    /** The source of client IDs outside a simulator. */
    static final LongSupplier RANDOM_IDS = new SecureRandom()::nextLong;

    final KvClient core;
    private final Cancellation cancellation;

    /** For each node, the first error of the current operation that has a cause, or else the latest error. The transport's threads add to it. */
    private Map<NodeId, IOException> errors = Map.of();

    /** The number of the current operation's latest attempt, or zero if it has ended. */
    private long latestAttempt;

    /** The receiver of the latest attempt, until that attempt has ended. */
    private @Nullable NodeId awaited;

    private long overdueAt;

    private @Nullable Throwable denial;

    /** @param forwards whether the transport honours all components of an {@link Attempt} */
    ClientSession(ClientConfig config, boolean forwards, Cancellation cancellation) {
        this(config, forwards, cancellation, RANDOM_IDS);
    }

    ClientSession(ClientConfig config, boolean forwards, Cancellation cancellation, LongSupplier ids) {
        this.cancellation = cancellation;
        core = new KvClient(config, ids.getAsLong(), new SplittableRandom(ids.getAsLong()));
        core.renewExpiredSessions();
        if (forwards) {
            core.useForwarding();
        }
    }

    /** Converts a timeout, and limits it to about a century, so that the deadline cannot overflow. */
    static long timeoutNanos(Duration timeout) {
        long nanos = TimeUnit.NANOSECONDS.convert(timeout);
        checkArgument(nanos > 0, "the operation timeout must be positive, not %s ns", nanos);
        return Math.min(nanos, Long.MAX_VALUE / 3);
    }

    Optional<Action> start(long now, Operation operation, long nanosMax) {
        Optional<Action> first = core.start(now, operation, nanosMax);
        errors = new ConcurrentHashMap<>();
        denial = null;
        awaited = null;
        return first;
    }

    /** Describes a transmission whose reply is accepted until the operation's deadline. */
    Attempt attempt(long now, Send send) {
        if (awaited != null && now >= overdueAt) {
            recordSilence(awaited);
        }
        awaited = send.to();
        overdueAt = core.nextWake();
        latestAttempt = send.request().id().attempt();
        long overdueNanos = Math.max(1, core.nextWake() - now);
        long nanosMax = Math.max(overdueNanos, Math.min(core.deadline() - now, RpcOptions.WAIT_NANOS_MAX));
        Map<NodeId, IOException> ofOperation = errors;
        return new Attempt(
                send.to(),
                send.request(),
                overdueNanos,
                nanosMax,
                new RpcOptions(nanosMax, core.forwardTo(now)),
                error -> ofOperation.merge(send.to(), error, (first, next) -> first.getCause() == null ? next : first),
                cancellation);
    }

    private void recordSilence(NodeId node) {
        errors.computeIfAbsent(node, silent -> new IOException("node " + silent + " had not responded"));
    }

    Optional<Action> onReply(long now, Attempt attempt, KvReply reply) {
        if (attempt.request().id().attempt() == latestAttempt) {
            awaited = null;
        }
        return core.onReply(now, attempt.to(), reply);
    }

    /** Ends the operation if the transport has thrown an exception for its latest attempt. */
    Optional<Action> onDenied(long now, Attempt attempt, Throwable error) {
        if (core.isIdle() || attempt.request().id().attempt() != latestAttempt) {
            return Optional.empty();
        }
        denial = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        return onReply(now, attempt, attempt.refused(KvReply.Reason.STOPPED)).or(this::abort);
    }

    /** Ends the current operation, if there is one, as if it had timed out. */
    Optional<Action> abort() {
        return core.wake(Long.MAX_VALUE);
    }

    /** Attaches the transport errors to the outcome, and returns the exception that replaces the outcome, if any. */
    @Nullable
    Throwable finish(Outcome outcome) {
        latestAttempt = 0;
        boolean isDecided = outcome instanceof Outcome.Done
                || (outcome instanceof Outcome.Refused refused
                        && refused.last() != null
                        && refused.last().isFinal());
        if (!isDecided && awaited != null) {
            recordSilence(awaited);
        }
        if (!isDecided && !errors.isEmpty()) {
            List<IOException> all = List.copyOf(errors.values());
            IOException cause = new IOException(
                    all.stream().map(IOException::getMessage).collect(joining("; ")),
                    all.get(0).getCause());
            all.stream().skip(1).forEach(cause::addSuppressed);
            OutcomeCauses.attach(outcome, cause);
        }
        return outcome instanceof Outcome.Refused ? denial : null;
    }
}
