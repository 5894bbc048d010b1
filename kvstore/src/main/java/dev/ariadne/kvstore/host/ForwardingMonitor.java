package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.Stale;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.internal.http.RpcOptions;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that a follower receives the leader's heartbeats, but cannot forward requests to its client port. The probes
 * also fail after the leader has crashed, so a failure counts only if the same leader outlasts two election timeouts.
 */
final class ForwardingMonitor {
    private static final Logger LOG = LoggerFactory.getLogger("ariadne");
    private static final long INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long RETRY_NANOS = Duration.ofMillis(500).toNanos();
    private static final long PROBE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final KvRequest PROBE =
            new KvRequest(NodeBackend.NOBODY, new Stale(new Get(Bytes.utf8("\0forwarding probe"))));

    private final NodeId self;
    private final int graceTicks;
    private final Function<Attempt, CompletableFuture<KvReply>> transport;

    private @Nullable NodeId leader;

    /** The probe in flight, which yields its error. */
    private @Nullable CompletableFuture<Optional<IOException>> probe;

    private long nextProbe;
    private boolean isFailing;
    private long ticksFailing;
    private volatile Optional<String> problem = Optional.empty();

    /** @param transport must not block */
    ForwardingMonitor(NodeId self, int electionTicks, Function<Attempt, CompletableFuture<KvReply>> transport) {
        this.self = self;
        graceTicks = 2 * electionTicks;
        this.transport = transport;
    }

    /** Returns the one-line reason why this node cannot forward requests. Thread-safe. */
    Optional<String> problem() {
        return problem;
    }

    /** Takes the next step. Only the node loop may call this method. */
    void tick(long now, @Nullable NodeId current) {
        if (!Objects.equals(current, leader)) {
            leader = current;
            probe = null;
            nextProbe = now + RETRY_NANOS;
            isFailing = false;
            problem = Optional.empty();
        }
        ticksFailing = isFailing ? ticksFailing + 1 : 0;
        if (probe != null && probe.isDone()) {
            Optional<IOException> error = probe.join();
            probe = null;
            isFailing = error.isPresent();
            nextProbe = now + (isFailing ? RETRY_NANOS : INTERVAL_NANOS);
            report(error.filter(any -> ticksFailing >= graceTicks).map(this::describe));
        } else if (probe == null && current != null && !current.equals(self) && now >= nextProbe) {
            AtomicReference<IOException> error = new AtomicReference<>();
            probe = transport
                    .apply(new Attempt(current, PROBE, PROBE_NANOS, PROBE_NANOS, RpcOptions.DEFAULT, error::set))
                    .handle((reply, stopped) -> Optional.ofNullable(error.get()));
        }
    }

    private String describe(IOException error) {
        return "this node cannot forward requests to the leader, node " + leader + " (" + error.getMessage()
                + "); every node needs access to the client ports of the other nodes";
    }

    private void report(Optional<String> found) {
        if (found.isPresent() && problem.isEmpty()) {
            LOG.atWarn().addKeyValue("node", self).log(found.get());
        } else if (found.isEmpty() && problem.isPresent()) {
            LOG.atInfo().addKeyValue("node", self).log("forwarding to the leader works again");
        }
        problem = found;
    }
}
