package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.ProgressView;
import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.node.RaftNode;

/** Counts the features that relate the contents of a message to the log of its receiver, or to a leader's record of the sender. */
final class MessageFeatures {
    private final FeatureCounts counts;
    private final Message message;
    private final NodeView node;
    private final LogModel log;
    private final String term;
    private final String storage;

    /** @param storage describes the work that the receiver's disk has not finished */
    MessageFeatures(FeatureCounts counts, Message message, NodeView node, LogModel log, String storage) {
        this.counts = counts;
        this.message = message;
        this.node = node;
        this.log = log;
        this.storage = storage;
        term = term(message, node);
    }

    /** Relates the term of a message to that of its receiver. */
    static String term(Message message, NodeView node) {
        if (message.term() == 0) {
            return "";
        }
        return message.term() > node.term + 1
                ? "much later term"
                : order(message.term(), node.term, "earlier term", "same term", "next term");
    }

    static String order(long first, long second, String less, String equal, String greater) {
        return first < second ? less : first == second ? equal : greater;
    }

    void count(RaftNode receiver) {
        if (message instanceof Message.AppendEntries m) {
            append(m);
        } else if (message instanceof Message.Heartbeat m) {
            hit(commit(m.commit()), m.ticket() > 0 ? "confirms reads" : "", "");
        } else if (message instanceof Message.RequestVote m) {
            EntryId last = log.last().id();
            hit(
                    m.campaign(),
                    order(m.last().term(), last.term(), "older log", "same last term", "newer log"),
                    order(m.last().index(), last.index(), "shorter", "same length", "longer"));
        } else if (message instanceof Message.RequestVoteResponse m) {
            hit(m.preVote() ? "pre-vote" : "vote", m.granted() ? "granted" : "rejected", node.role);
        } else if (message instanceof Message.SnapshotChunk m) {
            boolean isLast = m.offset() + m.data().length() >= m.size();
            EntryId last = m.snapshot().last();
            hit(isLast ? "last chunk" : m.offset() == 0 ? "first chunk" : "", place(last), commit(last.index()));
        } else if (message instanceof Message.ReadIndexResponse m) {
            hit(commit(m.index()), m.index() > receiver.applied() ? "not applied" : "applied", "");
        } else if (message.isResponse() && node.leads()) {
            response(receiver.status());
        } else {
            hit(node.role, receiver.leader() == null ? "no leader" : "", "");
        }
    }

    private void append(Message.AppendEntries m) {
        long end = m.prev().index() + m.entries().size();
        String entries = m.entries().isEmpty()
                ? "empty"
                : "ends " + place(m.entries().get(m.entries().size() - 1).id());
        String tail = "";
        if (end < log.last().id().index()) {
            tail = log.last().id().term() < m.term() ? "earlier tail follows" : "current tail follows";
        }
        hit(place(m.prev()), entries, commit(m.commit()));
        hit(place(m.prev()), tail, m.commit() > end ? "commit after its end" : "");
    }

    /** Relates a response to the leader's record of its sender. */
    private void response(Status leader) {
        ProgressView sender = leader.progress().get(message.from());
        if (sender == null) {
            return;
        }
        String flow = message.from().equals(leader.transferee()) ? "transferee" : sender.full() ? "window full" : "";
        if (message instanceof Message.AppendEntriesResponse m) {
            String match = order(m.index(), sender.match(), "before match", "at match", "after match");
            hit(m.accepted() ? "accepted" : "rejected", sender.state(), match);
            hit(m.accepted() ? "accepted" : "rejected", place(m.index(), m.term()), flow);
        } else {
            hit(sender.state(), sender.match() < log.last().id().index() ? "lags" : "", flow);
        }
    }

    private String place(EntryId id) {
        return place(id.index(), id.term());
    }

    /** Describes where an entry lies in the receiver's log. */
    private String place(long index, long entryTerm) {
        if (!log.holds(index)) {
            return index < log.base().id().index() ? "before the log" : "after the log";
        }
        if (log.get(index).id().term() != entryTerm) {
            return "at an entry of another term";
        }
        if (index == log.last().id().index()) {
            return "at the last entry";
        }
        return index == log.base().id().index() ? "at the log's base" : "inside the log";
    }

    private String commit(long index) {
        return order(index, node.commit, "lower commit", "same commit", "higher commit");
    }

    private void hit(Object first, Object second, Object third) {
        counts.hit(message.getClass(), term, first, second, third, storage);
    }
}
