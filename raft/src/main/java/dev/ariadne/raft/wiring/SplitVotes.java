package dev.ariadne.raft.wiring;

import dev.ariadne.raft.core.Message.RequestVote;
import dev.ariadne.raft.membership.NodeId;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Selects the node that campaigns first after a split vote. Random timeouts are not enough if only a bare majority
 * remains and its links are slow, because almost every second election then has two candidates again.
 *
 * <p>All nodes rank the candidates of a term in the same way. If the best candidate is down, the next election is late
 * once.
 */
final class SplitVotes {
    private static final Comparator<RequestVote> BY_RANK =
            Comparator.comparing(RequestVote::last).thenComparing(RequestVote::from);

    private @Nullable RequestVote best;

    /** Records a request of any candidate. Returns whether the given node should let another one campaign first. */
    boolean shouldYieldAfter(RequestVote request, NodeId self) {
        RequestVote rival = best;
        if (request.isPreVote() || (rival != null && request.term() < rival.term())) {
            return false;
        }
        if (rival == null || request.term() > rival.term() || request.from().equals(rival.from())) {
            best = request;
            return false;
        }
        best = BY_RANK.compare(request, rival) > 0 ? request : rival;
        return !best.from().equals(self);
    }
}
