package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.raft.membership.NodeId;
import java.util.concurrent.CompletableFuture;

/** A non-blocking transport for requests to the store's servers. Implementations must be thread-safe. */
@FunctionalInterface
public interface AsyncCalls {
    /**
     * Sends a request at most once.
     *
     * @param nanosMax how long to wait for the reply
     * @return a future with the server's reply. If there is no reply, the future yields {@link KvReply.Refused} when
     *     the request was definitely not sent, and {@link KvReply.Unknown} in all other cases. It completes
     *     exceptionally only with a {@link DeniedException}, if the server rejects the client's credentials.
     */
    CompletableFuture<KvReply> callAsync(NodeId to, KvRequest request, long nanosMax);
}
