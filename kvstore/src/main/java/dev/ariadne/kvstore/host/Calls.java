package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.raft.membership.NodeId;

/** A blocking transport for requests to the store's servers. Implementations must be thread-safe. */
@FunctionalInterface
public interface Calls {
    /**
     * Sends a request at most once and waits for the reply.
     *
     * @param nanosMax how long to wait
     * @return the server's reply. If there is no reply, the result is {@link KvReply.Refused} when the request was
     *     definitely not sent, and {@link KvReply.Unknown} in all other cases.
     * @throws DeniedException if the server rejects the client's credentials
     */
    KvReply call(NodeId to, KvRequest request, long nanosMax);
}
