package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.scenarios.oracle.LogModel.Link;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks the contents of the logs.
 *
 * <ul>
 *   <li>LogMatching: indexes have no gaps, terms never decrease, and entries with the same index and term have the same
 *       preceding entries.
 *   <li>LeaderAppendOnly: a leader never removes or overwrites entries in its own log.
 *   <li>CommittedStays (shared with {@link CommitOracle}): no node discards a committed entry, even if it does not know
 *       that the entry is committed.
 * </ul>
 */
final class LogOracle {
    private final GlobalView view;

    /** Every entry that any log has ever contained. */
    private final Map<EntryId, Link> registry = new LinkedHashMap<>();

    /** The last entry of each node's log when the node went down. */
    private final Map<Integer, EntryId> lasts = new TreeMap<>();

    LogOracle(GlobalView view) {
        this.view = view;
        registry.put(EntryId.ZERO, Link.ZERO);
        registry.put(view.committedLog().base().id(), view.committedLog().base());
    }

    void up(int node, RaftNode raft) {
        Status status = raft.status();
        EntryId base = new EntryId(raft.termAt(status.firstIndex() - 1), status.firstIndex() - 1);
        LogModel log = new LogModel(committedLink(node, base));
        for (Entry entry : raft.entries(status.firstIndex(), status.last().index() + 1)) {
            append(node, log, entry);
        }
        view.node(node).log = log;
        EntryId before = lasts.get(node);
        view.met(
                Situation.ENTRIES_LOST_IN_CRASH,
                before != null && before.index() > log.last().id().index());
    }

    void down(int node) {
        LogModel log = view.node(node).log;
        if (log != null) {
            lasts.put(node, log.last().id());
        }
        view.node(node).log = null;
    }

    /** Returns the link of the last entry that was compacted out of a log, and checks that this entry is committed. */
    private Link committedLink(int node, EntryId base) {
        if (base.index() == 0) {
            return Link.ZERO;
        }
        CommittedLog committedLog = view.committedLog();
        if (base.index() > committedLog.last()) {
            view.report("CommittedStays", node, "its log begins after " + base + ", which was never committed");
            return new Link(base, 0, null);
        }
        Link link = committedLog.get(base.index());
        view.require(
                link.id().equals(base),
                "CommittedStays",
                node,
                "its log begins after %s, but %s was committed at that index",
                base,
                link.id());
        return link;
    }

    void appended(int node, RaftEvent.Appended e) {
        LogModel log = view.node(node).log;
        long first = e.entries().get(0).index();
        if (log == null) {
            return;
        }
        if (first <= log.last().id().index()) {
            view.counts().add(Count.LOGS_TRUNCATED, 1);
            view.require(
                    e.role() != Role.LEADER,
                    "LeaderAppendOnly",
                    node,
                    "overwrites index %s of its own log as leader",
                    first);
            view.require(
                    first > view.node(node).commit, "CommittedStays", node, "overwrites committed index %s", first);
            if (first <= log.base().id().index()) {
                return; // these entries are committed, so the check above has reported the violation
            }
            checkNotCommitted(node, log, first);
            view.met(Situation.REPLACED_ON_MAJORITY, isOnMajority(node, log.get(first)));
            log.truncateFrom(first);
        }
        e.entries().forEach(entry -> append(node, log, entry));
    }

    private boolean isOnMajority(int node, Link link) {
        List<NodeId> voters = view.node(node).configuration.voters();
        long index = link.id().index();
        long copies = voters.stream()
                .map(voter -> view.node(voter).log)
                .filter(log -> log != null && log.holds(index) && log.get(index).isSameAs(link))
                .count();
        return copies > voters.size() / 2;
    }

    /** Checks that the entry about to be discarded is not committed on any node. */
    private void checkNotCommitted(int node, LogModel log, long index) {
        boolean committed = index <= view.committedLog().last()
                && log.get(index).isSameAs(view.committedLog().get(index));
        view.require(!committed, "CommittedStays", node, "discards index %s, which another node has committed", index);
    }

    private void append(int node, LogModel log, Entry entry) {
        EntryId last = log.last().id();
        view.require(
                entry.index() == last.index() + 1 && entry.term() >= last.term(),
                "LogMatching",
                node,
                "appends %s directly after %s",
                entry.id(),
                last);
        if (view.isViolated()) {
            return;
        }
        Link link = log.last().then(entry);
        Link known = registry.putIfAbsent(entry.id(), link);
        view.require(
                known == null || known.isSameAs(link),
                "LogMatching",
                node,
                "entry %s has different contents or predecessors in two logs",
                entry.id());
        log.append(known == null ? link : known);
    }

    void restored(int node, EntryId last) {
        LogModel log = view.node(node).log;
        if (log != null) {
            view.met(
                    Situation.SNAPSHOT_OVER_LOG,
                    log.last().id().index() > log.base().id().index());
            if (log.last().id().index() > last.index() && log.holds(last.index())) {
                checkNotCommitted(node, log, last.index() + 1);
            }
            log.reset(committedLink(node, last));
        }
    }
}
