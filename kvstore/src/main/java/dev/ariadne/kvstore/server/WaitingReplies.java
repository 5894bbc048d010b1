package dev.ariadne.kvstore.server;

import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.raft.log.EntryId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;

/**
 * Tracks the requests that are waiting for their log entries to be applied. A request gets its result only if the entry
 * with its exact index and term is applied. If that entry is overwritten or skipped by a snapshot, the reply is
 * {@link KvReply.Unknown}, because the command may still have been committed or may be committed by a later leader.
 */
final class WaitingReplies {
    private record Waiting(long term, long index, RequestId id, Consumer<KvReply> reply) {}

    private final ReplyQueue answers;

    /**
     * The requests whose entries are not applied yet. Invariant: indexes strictly increase, and terms never decrease.
     */
    private final Deque<Waiting> queue = new ArrayDeque<>();

    WaitingReplies(ReplyQueue answers) {
        this.answers = answers;
    }

    int size() {
        return queue.size();
    }

    /**
     * Registers a request for an entry that this node has just appended as leader. Older entries at or after that index
     * have been overwritten, so their outcome is unknown.
     */
    void add(EntryId entry, RequestId id, Consumer<KvReply> reply) {
        if (!queue.isEmpty() && queue.getLast().index() >= entry.index()) {
            Predicate<Waiting> displaced = waiting -> waiting.index() >= entry.index();
            queue.stream().filter(displaced).forEach(this::giveUp);
            queue.removeIf(displaced);
        }
        queue.add(new Waiting(entry.term(), entry.index(), id, reply));
    }

    /**
     * Handles an applied entry.
     *
     * @param reply builds the reply; called only if a request is waiting for this entry
     */
    void applied(EntryId entry, Function<RequestId, KvReply> reply) {
        giveUpTo(entry.index() - 1);
        Waiting waiting = queue.peekFirst();
        if (waiting != null && waiting.index() == entry.index() && waiting.term() == entry.term()) {
            queue.removeFirst();
            answers.add(waiting.reply(), reply.apply(waiting.id()));
        } else {
            giveUpTo(entry.index());
        }
    }

    /** Handles a snapshot that has replaced all entries up to the given index. */
    void restored(long lastIndex) {
        giveUpTo(lastIndex);
    }

    /**
     * Reports an unknown outcome for entries that were truncated from the log and not replaced yet. Otherwise their
     * requests would wait until the log grows to that index again.
     *
     * @param termAt returns the term of the entry at an index, or zero if the log has no such entry
     */
    void keepOnly(LongUnaryOperator termAt) {
        while (!queue.isEmpty()
                && termAt.applyAsLong(queue.getLast().index())
                        != queue.getLast().term()) {
            giveUp(queue.removeLast());
        }
    }

    void giveUpAll() {
        giveUpTo(Long.MAX_VALUE);
    }

    private void giveUpTo(long index) {
        while (!queue.isEmpty() && queue.getFirst().index() <= index) {
            giveUp(queue.removeFirst());
        }
    }

    private void giveUp(Waiting waiting) {
        answers.add(waiting.reply(), new KvReply.Unknown(waiting.id()));
    }
}
