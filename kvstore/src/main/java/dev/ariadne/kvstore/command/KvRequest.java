package dev.ariadne.kvstore.command;

/**
 * A request from a client to a server. The transport may lose, delay and reorder requests. It must not duplicate them,
 * because a refusal is only final if no second copy of the request can arrive.
 */
public record KvRequest(RequestId id, Body body) {
    /**
     * The content of a request: a command for the log, a read (which needs no log entry), or an administrative request.
     */
    public sealed interface Body permits Command, KvOperation.Read, Administration {}
}
