package dev.ariadne.raft.node;

import dev.ariadne.raft.core.Message;

/** Sends messages to other nodes. It may lose, delay, duplicate and reorder messages, but must never block. */
@FunctionalInterface
public interface Outbox {
    void send(Message message);
}
