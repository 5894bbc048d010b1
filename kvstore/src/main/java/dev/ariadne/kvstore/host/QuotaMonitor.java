package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.command.Administration.ExchangeQuotas;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.kvstore.server.MemberQuotas.Quota;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.NodeId;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Exchanges quotas with the other members, and logs the effective quota and a full store. Only the node loop may use this class.
 *
 * <p>A quota changes only when its node restarts, and one exchange informs both sides. A node therefore contacts only
 * the members whose quotas it does not know, and a stable cluster has no such traffic.
 */
final class QuotaMonitor {
    private static final Logger LOG = LoggerFactory.getLogger("ariadne");
    private static final long CALL_NANOS = Duration.ofSeconds(3).toNanos();
    private static final long BACKOFF_NANOS_MIN = Duration.ofMillis(500).toNanos();
    private static final long BACKOFF_NANOS_MAX = Duration.ofMinutes(1).toNanos();
    private static final long WARNING_PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

    private final KvServer server;
    private final AsyncCalls peers;
    private final Executor sender;
    private final Executor loop;

    /** The last known leader and members. A change of either resets the backoff. */
    private @Nullable NodeId leader;

    private AddressBook members = AddressBook.EMPTY;
    private long backoffNanos;
    private long nextExchange;
    private long loggedQuotaBytes;
    private long loggedRejections;
    private long nextWarning = Long.MIN_VALUE;

    /**
     * Creates a monitor.
     *
     * @param sender starts the calls, because a name lookup must not block the node loop
     * @param loop runs a task on the node loop, or drops it if the loop is overloaded
     */
    QuotaMonitor(KvServer server, AsyncCalls peers, Executor sender, Executor loop) {
        this.server = server;
        this.peers = peers;
        this.sender = sender;
        this.loop = loop;
    }

    /** Performs the work that is due. Call this after each iteration of the node loop. */
    void poll(long now) {
        if (!Objects.equals(leader, server.node().leader())
                || !members.equals(server.node().addresses())) {
            leader = server.node().leader();
            members = server.node().addresses();
            backoffNanos = BACKOFF_NANOS_MIN;
            nextExchange = now;
        }
        if (leader != null && now >= nextExchange && server.failure() == null) {
            server.quotas().unknown().forEach(this::exchange);
            nextExchange = now + backoffNanos;
            backoffNanos = Math.min(2 * backoffNanos, BACKOFF_NANOS_MAX);
        }
        log(now, server.quotas().smallest());
    }

    private void exchange(NodeId member) {
        Quota own = server.quotas().own();
        KvRequest request = new KvRequest(NodeBackend.NOBODY, new ExchangeQuotas(own.member(), own.bytes()));
        sender.execute(() -> {
            var unused = peers.callAsync(member, request, CALL_NANOS).thenAccept(reply -> {
                if (reply instanceof KvReply.Done done && done.result() instanceof Result.Quota quota) {
                    loop.execute(() -> server.quotas().report(member, quota.bytes()));
                }
            });
        });
    }

    private void log(long now, Quota quota) {
        if (quota.bytes() != loggedQuotaBytes) {
            loggedQuotaBytes = quota.bytes();
            describe(LOG.atInfo(), quota).log("quota in effect");
        }
        if (server.rejectedWrites() > loggedRejections && now >= nextWarning) {
            describe(LOG.atWarn(), quota)
                    .addKeyValue("rejected", server.rejectedWrites() - loggedRejections)
                    .log("rejected writes because the store is full: delete keys, or raise --quota-mib and the heap");
            loggedRejections = server.rejectedWrites();
            nextWarning = now + WARNING_PAUSE_NANOS;
        }
    }

    private LoggingEventBuilder describe(LoggingEventBuilder line, Quota quota) {
        return line.addKeyValue("node", server.node().id())
                .addKeyValue("bytes", server.storedBytes())
                .addKeyValue("quota", quota.bytes())
                .addKeyValue("quotaNode", quota.member());
    }
}
