package dev.ariadne.raft.core;

import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.NodeId;
import java.util.ArrayList;
import java.util.List;

/** Buffers the output of the core until the application collects it in the next {@link Ready}. */
final class Outputs {
    private final List<Message> messages = new ArrayList<>();
    private final List<Message> promises = new ArrayList<>();
    private final List<ReadState> reads = new ArrayList<>();

    /** Queues a message that does not depend on durable state, and may be sent immediately. */
    void send(Message message) {
        messages.add(message);
    }

    /**
     * Queues a message that may be sent only after the application has persisted all state that the core has handed out
     * so far.
     */
    void promise(Message message) {
        promises.add(message);
    }

    /** Queues an acknowledgement that this node's log matches the leader's up to {@code index}. */
    void accept(NodeId self, NodeId to, long term, long index) {
        promise(new Message.AppendEntriesResponse(self, to, term, true, index, EntryId.ZERO));
    }

    void read(ReadState state) {
        reads.add(state);
    }

    boolean isEmpty() {
        return messages.isEmpty() && promises.isEmpty() && reads.isEmpty();
    }

    List<Message> takeMessages() {
        return take(messages);
    }

    List<Message> takePromises() {
        return take(promises);
    }

    List<ReadState> takeReads() {
        return take(reads);
    }

    private static <T> List<T> take(List<T> from) {
        if (from.isEmpty()) {
            return List.of();
        }
        List<T> taken = List.copyOf(from);
        from.clear();
        return taken;
    }
}
