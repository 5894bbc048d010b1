package dev.ariadne.scenarios.oracle;

import static com.google.common.base.Verify.verifyNotNull;

import dev.ariadne.kvstore.command.RequestId;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Checks that reads are not stale.
 *
 * <ul>
 *   <li>FreshRead: the node that serves a read has applied every entry that was committed on any node when the read
 *       arrived. This is stricter than linearizability, is cheap to check, and also holds for lease reads.
 * </ul>
 */
final class ReadOracle {
    private final GlobalView view;

    /** The highest committed index at the time when each read arrived. */
    private final Map<RequestId, Long> asked = new LinkedHashMap<>();

    ReadOracle(GlobalView view) {
        this.view = view;
    }

    void asked(RequestId read) {
        asked.put(read, view.committedLog().last());
    }

    void served(int node, RequestId read, long applied) {
        view.counts().add(Count.READS_SERVED, 1);
        view.counts().add(Count.READS_BY_FOLLOWERS, view.node(node).leads() ? 0 : 1);
        view.met(Situation.READ_BY_FOLLOWER, !view.node(node).leads());
        long committed = verifyNotNull(asked.remove(read), "%s was never requested", read);
        view.require(
                applied >= committed,
                "FreshRead",
                node,
                "serves a read from entry %s, but %s was committed before the read was requested",
                applied,
                committed);
    }
}
