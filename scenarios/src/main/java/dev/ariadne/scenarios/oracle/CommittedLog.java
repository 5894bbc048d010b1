package dev.ariadne.scenarios.oracle;

import static com.google.common.base.Verify.verify;

import dev.ariadne.raft.log.EntryId;
import dev.ariadne.scenarios.oracle.LogModel.Link;
import java.util.ArrayList;
import java.util.List;

/**
 * The entries committed since the cluster started. The first node to commit an index determines the entry, and all
 * other nodes must agree with it.
 */
final class CommittedLog {
    /** @param committedIn the term of the node that first committed the entry */
    private record Committed(Link link, long committedIn) {}

    /** The log hash at the position before the first entry. */
    private final Link base;

    private final List<Committed> entries = new ArrayList<>();

    CommittedLog(EntryId beginning) {
        base = beginning.equals(EntryId.ZERO) ? Link.ZERO : new Link(beginning, 0, null);
    }

    Link base() {
        return base;
    }

    /** Returns the highest committed index. */
    long last() {
        return base.id().index() + entries.size();
    }

    Link get(long index) {
        int place = (int) (index - base.id().index());
        return place == 0 ? base : entries.get(place - 1).link();
    }

    void add(Link link, long committedIn) {
        verify(link.id().index() == last() + 1, "%s does not follow the last committed index %s", link, last());
        entries.add(new Committed(link, committedIn));
    }

    /** Returns the highest index that was committed in a term before the given one. */
    long committedBefore(long term) {
        int last = entries.size();
        while (last > 0 && entries.get(last - 1).committedIn() >= term) {
            last--;
        }
        return base.id().index() + last;
    }
}
