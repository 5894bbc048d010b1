package dev.ariadne.scenarios.oracle;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Explains to the reader of a page why stopped nodes and blocked links leave a cluster without a quorum. */
public final class QuorumLoss {
    private QuorumLoss() {}

    /**
     * Returns the explanation, or an empty string if some running voter can exchange messages with a majority of the voters.
     *
     * @param isBlocked tests the link from one node to another
     */
    public static String describe(
            List<Integer> voters, Predicate<Integer> isRunning, BiPredicate<Integer, Integer> isBlocked) {
        List<Integer> running = voters.stream().filter(isRunning).toList();
        int majority = voters.size() / 2 + 1;
        for (int node : running) {
            long reached = running.stream()
                    .filter(peer -> peer == node || !(isBlocked.test(node, peer) || isBlocked.test(peer, node)))
                    .count();
            if (reached >= majority) {
                return "";
            }
        }
        String cause = running.size() < majority
                ? running.size() + (running.size() == 1 ? " is" : " are") + " running"
                : "the network separates the running voters";
        return "Quorum lost: a commit needs " + majority + " of " + voters.size() + " voters, but " + cause + ".";
    }
}
