package dev.ariadne.kvstore.server;

import dev.ariadne.kvstore.command.KvOperation.Read;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.membership.NodeId;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the linearizable reads that are waiting for the leader's confirmation. A read would wait forever if that
 * leader were deposed, or if the request or response were lost between nodes. Such reads are refused, which is always
 * safe because a read has no effect and can be retried.
 */
final class WaitingReads {
    private record Waiting(RequestId id, Read read, long deadline, Consumer<KvReply> reply) {}

    private final ReplyQueue answers;

    /** The pending reads by number. Invariant: deadlines increase with the number. */
    private final Map<Long, Waiting> byNumber = new LinkedHashMap<>();

    /** The number of the most recently added read. */
    private long last;

    /** The term of the leader whose confirmation all pending reads are waiting for. */
    private long term;

    private @Nullable NodeId leader;

    WaitingReads(ReplyQueue answers) {
        this.answers = answers;
    }

    int size() {
        return byNumber.size();
    }

    /** Registers a pending read and returns its number. */
    long add(RequestId id, Read read, long deadline, Consumer<KvReply> reply) {
        byNumber.put(++last, new Waiting(id, read, deadline, reply));
        return last;
    }

    /** Serves a confirmed read, if it is still pending. */
    void serve(long number, Function<Read, Result> store) {
        Waiting waiting = byNumber.remove(number);
        if (waiting != null) {
            answers.add(waiting.reply(), new KvReply.Done(waiting.id(), store.apply(waiting.read())));
        }
    }

    /** Records the current term and leader. If either has changed, all pending reads are refused. */
    void leaderIs(long newTerm, @Nullable NodeId newLeader) {
        if (newTerm != term || !Objects.equals(newLeader, leader)) {
            term = newTerm;
            leader = newLeader;
            refuse(Long.MAX_VALUE, KvReply.Reason.NOT_LEADER, leader);
        }
    }

    /**
     * Refuses the reads that have timed out. The refusal has no leader hint, because the known leader may be
     * partitioned.
     */
    void expire(long now) {
        refuse(now, KvReply.Reason.NOT_LEADER, null);
    }

    /** Refuses all pending reads because this replica has stopped. */
    void refuseAll() {
        refuse(Long.MAX_VALUE, KvReply.Reason.STOPPED, null);
    }

    private void refuse(long deadline, KvReply.Reason reason, @Nullable NodeId hint) {
        Iterator<Waiting> oldest = byNumber.values().iterator();
        while (oldest.hasNext()) {
            Waiting waiting = oldest.next();
            if (waiting.deadline() > deadline) {
                return;
            }
            oldest.remove();
            answers.add(waiting.reply(), new KvReply.Refused(waiting.id(), reason, hint));
        }
    }
}
