package dev.ariadne.kvstore.server;

import dev.ariadne.kvstore.command.KvReply;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * Queues replies for later delivery. A reply callback may submit another request, so it must not run while the Raft
 * node is processing an input.
 */
final class ReplyQueue {
    private record Answer(Consumer<KvReply> to, KvReply reply) {}

    private final ArrayDeque<Answer> queue = new ArrayDeque<>();

    void add(Consumer<KvReply> to, KvReply reply) {
        queue.add(new Answer(to, reply));
    }

    /** Delivers all queued replies, including those that the callbacks add. */
    void deliver() {
        for (Answer answer = queue.poll(); answer != null; answer = queue.poll()) {
            answer.to().accept(answer.reply());
        }
    }
}
