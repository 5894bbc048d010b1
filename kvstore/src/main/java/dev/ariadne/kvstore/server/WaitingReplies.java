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
 * Who waits for which entry. A waiter gets its reply if exactly its entry is applied; where another takes the place of its
 * entry, or the place is jumped, its command may still come back under a later leader, so it learns that nobody knows.
 */
final class WaitingReplies {
    private record Waiting(long term, long index, RequestId id, Consumer<KvReply> reply) {}

    private final Answers answers;

    /** For entries that are not applied yet. Invariant: indexes rise, and terms do not fall. */
    private final Deque<Waiting> queue = new ArrayDeque<>();

    WaitingReplies(Answers answers) {
        this.answers = answers;
    }

    int size() {
        return queue.size();
    }

    /** Waits for an entry that the leader, which this is, just created: whatever had that place or a later one is gone. */
    void add(EntryId entry, RequestId id, Consumer<KvReply> reply) {
        if (!queue.isEmpty() && queue.getLast().index() >= entry.index()) {
            Predicate<Waiting> displaced = waiting -> waiting.index() >= entry.index();
            queue.stream().filter(displaced).forEach(this::giveUp);
            queue.removeIf(displaced);
        }
        queue.add(new Waiting(entry.term(), entry.index(), id, reply));
    }

    /** @param reply what to say to who waits for this entry, if anybody does */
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

    /** A snapshot replaced all entries up to here. */
    void restored(long lastIndex) {
        giveUpTo(lastIndex);
    }

    /**
     * Entries may have been removed, and nothing put in their place yet: whoever waits for one would wait for as long as the log does
     * not grow to there again.
     *
     * @param termAt the term of each entry that the log holds; zero for any other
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
