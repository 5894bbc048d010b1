package dev.ariadne.raft.membership;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Brute-force definitions of quorum decisions. A list of answers, flags or indexes has one element per node, starting with node 1. */
final class NaiveQuorum {
    private NaiveQuorum() {}

    /** Tries every combination of the missing votes. */
    static VoteResult vote(List<NodeId> incoming, List<NodeId> outgoing, List<Boolean> answers) {
        Map<NodeId, Boolean> votes = votes(answers);
        boolean won = false;
        boolean lost = false;
        for (List<Boolean> complete : combinations(answers.size(), List.of(true, false))) {
            List<NodeId> granting = chosen(complete);
            if (votes.keySet().stream().allMatch(id -> votes.get(id) == granting.contains(id))) {
                boolean both = mostOf(incoming, granting::contains) && mostOf(outgoing, granting::contains);
                won |= both;
                lost |= !both;
            }
        }
        return won && lost ? VoteResult.PENDING : won ? VoteResult.WON : VoteResult.LOST;
    }

    static long committed(List<NodeId> incoming, List<NodeId> outgoing, List<Long> acknowledged) {
        long beyond = Collections.max(acknowledged) + 1;
        long committed = 0;
        for (long index = 0; index <= beyond; index++) {
            long candidate = index;
            Predicate<NodeId> has = id -> acknowledged.get((int) id.value() - 1) >= candidate;
            if (mostOf(incoming, has) && mostOf(outgoing, has)) {
                committed = index;
            }
        }
        // An index that no node has acknowledged is committed only if there are no voters.
        return committed == beyond ? Long.MAX_VALUE : committed;
    }

    private static boolean mostOf(List<NodeId> ids, Predicate<NodeId> predicate) {
        return ids.isEmpty() || 2 * ids.stream().filter(predicate).count() > ids.size();
    }

    static Map<NodeId, Boolean> votes(List<Boolean> answers) {
        Map<NodeId, Boolean> votes = new TreeMap<>();
        for (int i = 0; i < answers.size(); i++) {
            if (answers.get(i) != null) {
                votes.put(NodeId.of(i + 1), answers.get(i));
            }
        }
        return votes;
    }

    static List<NodeId> chosen(List<Boolean> flags) {
        List<NodeId> ids = new ArrayList<>();
        for (int node = 1; node <= flags.size(); node++) {
            if (flags.get(node - 1)) {
                ids.add(NodeId.of(node));
            }
        }
        return ids;
    }

    static <T> List<List<T>> combinations(int n, List<T> values) {
        List<List<T>> all = new ArrayList<>();
        all.add(List.of());
        for (int i = 0; i < n; i++) {
            List<List<T>> longer = new ArrayList<>();
            for (List<T> prefix : all) {
                for (T value : values) {
                    List<T> next = new ArrayList<>(prefix);
                    next.add(value);
                    longer.add(next);
                }
            }
            all = longer;
        }
        return all;
    }
}
