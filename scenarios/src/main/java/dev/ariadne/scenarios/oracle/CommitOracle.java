package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.scenarios.oracle.LogModel.Link;

/**
 * Checks commit indexes and committed entries.
 *
 * <ul>
 *   <li>CommitMonotonic: the commit index of a running node never decreases.
 *   <li>CommittedStays: every node commits and keeps the entry that was first committed at an index.
 *   <li>LeaderCompleteness: a leader's log contains all entries committed in earlier terms.
 * </ul>
 */
final class CommitOracle {
    private final GlobalView view;

    CommitOracle(GlobalView view) {
        this.view = view;
    }

    /** Must be called after {@link LogOracle#up} has recorded the node's log. */
    void up(int node, long recovered) {
        NodeView seen = view.node(node);
        seen.commit = recovered;
        if (seen.log != null) {
            check(node, seen.log.base().id().index() + 1, recovered);
        }
    }

    void committed(int node, RaftEvent.Committed e) {
        NodeView seen = view.node(node);
        view.require(
                e.to() > seen.commit,
                "CommitMonotonic",
                node,
                "moves its commit index to %s from %s",
                e.to(),
                seen.commit);
        check(node, e.from() + 1, e.to());
        boolean earlier = seen.leads()
                && seen.log != null
                && seen.log.holds(e.from() + 1)
                && seen.log.get(e.from() + 1).id().term() < seen.term;
        view.met(Situation.EARLIER_TERM_COMMITTED, earlier);
        seen.commit = e.to();
    }

    private void check(int node, long from, long to) {
        NodeView seen = view.node(node);
        CommittedLog committedLog = view.committedLog();
        for (long index = from; index <= to && seen.log != null && !view.isViolated(); index++) {
            if (!seen.log.holds(index)) {
                view.report("CommittedStays", node, "commits index " + index + ", which is not in its log");
                return;
            }
            Link link = seen.log.get(index);
            if (index == committedLog.last() + 1) {
                committedLog.add(link, seen.term);
            } else if (index > committedLog.last()) {
                view.report(
                        "CommittedStays", node, "commits index " + index + " before any node committed " + (index - 1));
            } else {
                Link first = committedLog.get(index);
                view.require(
                        first.isSameAs(link),
                        "CommittedStays",
                        node,
                        "commits %s, but %s was committed at that index",
                        link.id(),
                        first.id());
            }
        }
    }

    void restored(int node, EntryId last) {
        NodeView seen = view.node(node);
        view.require(
                last.index() > seen.commit,
                "CommitMonotonic",
                node,
                "installs snapshot %s, which does not advance its commit index %s",
                last,
                seen.commit);
        seen.commit = last.index();
    }

    void elected(int node, long term) {
        long last = view.committedLog().committedBefore(term);
        LogModel log = view.node(node).log;
        if (last == 0 || log == null || log.base().id().index() >= last) {
            return;
        }
        Link link = view.committedLog().get(last);
        boolean holds = log.holds(last) && log.get(last).isSameAs(link);
        view.require(
                holds,
                "LeaderCompleteness",
                node,
                "leads term %s without entry %s, which was committed in an earlier term",
                term,
                link.id());
    }
}
