package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.command.Administration.ChangeMember;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.internal.http.RpcOptions;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * One RPC to a node. The transport reports only what happens on the connection, and this class decides whether the request
 * may have taken effect. One thread at a time may use a call.
 */
@Internal
public final class PeerCall {
    private static final int OK = 200;
    private static final int MALFORMED = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int UNAVAILABLE = 503;

    final Attempt attempt;
    final CompletableFuture<KvReply> reply;
    private final KvRequest request;

    /** Whether the transport has taken the request's bytes, so that the receiver may execute it. */
    private boolean mayHaveArrived;

    PeerCall(Attempt attempt) {
        this(attempt, attempt.request(), new CompletableFuture<>());
    }

    private PeerCall(Attempt attempt, KvRequest request, CompletableFuture<KvReply> reply) {
        this.attempt = attempt;
        this.request = request;
        this.reply = reply;
    }

    public NodeId to() {
        return attempt.to();
    }

    public KvRequest request() {
        return request;
    }

    public RpcOptions options() {
        return attempt.options();
    }

    /** Returns how long the transport waits for the response before it calls {@link #fail}. */
    public long timeoutNanos() {
        return attempt.nanosMax();
    }

    /** Returns the body of the request. The transport calls this method when it has an open connection. */
    public byte[] transmit() {
        mayHaveArrived = true;
        return KvCodec.encode(request).toByteArray();
    }

    /** Ends the call without a response, because the connection could not be opened, has closed or has timed out. */
    public void fail(String reason) {
        end(reason, mayHaveArrived ? attempt.unknown() : neverSent());
    }

    /**
     * Handles the HTTP response.
     *
     * @param server names the receiver in error messages
     * @return the call that the transport must send instead of this one, or nothing if this call has ended
     */
    public Optional<PeerCall> onResponse(Object server, int status, byte[] body) {
        if (status == UNAUTHORIZED || status == FORBIDDEN) {
            end(server + " rejected the credentials of this node with status " + status, neverSent());
        } else if (status == UNAVAILABLE) {
            reply.complete(attempt.refused(KvReply.Reason.BUSY));
        } else if (status == OK) {
            decode(server, body);
        } else if (status == MALFORMED && request.body() instanceof ChangeMember unknown) {
            // An older version could not decode the request, and so has not executed it.
            return Optional.of(new PeerCall(attempt, new KvRequest(request.id(), unknown.fallback()), reply));
        } else {
            end(server + " returned status " + status, attempt.unknown());
        }
        return Optional.empty();
    }

    private void decode(Object server, byte[] body) {
        try {
            reply.complete(KvCodec.decodeReply(Bytes.wrap(body)));
        } catch (CodecException e) {
            end(server + ": " + HttpCalls.describe(e), attempt.unknown());
        }
    }

    private KvReply neverSent() {
        return attempt.refused(KvReply.Reason.STOPPED);
    }

    private void end(String reason, KvReply result) {
        attempt.errors().accept(new IOException(reason));
        reply.complete(result);
    }
}
