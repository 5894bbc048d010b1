package dev.ariadne.kvstore.client;

import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.raft.membership.NodeId;

/** An action that a {@link KvClient} asks its caller to perform. */
public sealed interface Action {
    record Send(NodeId to, KvRequest request) implements Action {}

    /** The operation has finished, and the client can start another one. */
    record Finish(Outcome outcome) implements Action {}
}
