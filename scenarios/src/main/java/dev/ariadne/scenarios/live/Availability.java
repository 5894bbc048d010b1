package dev.ariadne.scenarios.live;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The faults of a cluster at one instant. Each method that returns an {@link Obstacle} explains which faults block an
 * action, and returns nothing if none does.
 *
 * @param cutOff the sets of nodes that are each partitioned from all other nodes
 */
record Availability(List<Integer> voters, Set<Integer> down, Set<Integer> paused, List<Set<Integer>> cutOff) {
    /** Why an action cannot succeed, and how the user can change that. Both are clauses without a full stop. */
    record Obstacle(String cause, String remedy) {
        String text() {
            return cause + "; " + remedy;
        }
    }

    Optional<Obstacle> toCommit() {
        if (!quorum().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(explain(needs("a commit", voters), faulty(voters)));
    }

    /** Covers a request to the node, and also its catching up with the leader. */
    Optional<Obstacle> toUse(int node) {
        List<Integer> quorum = quorum();
        if (!isRunning(node) || (!quorum.isEmpty() && !areConnected(node, quorum.get(0)))) {
            return Optional.of(explain("", List.of(node)));
        }
        return toCommit();
    }

    /** The leader rejects a removal unless it also reaches a majority of the remaining voters. */
    Optional<Obstacle> toRemove(int node) {
        List<Integer> quorum = quorum();
        if (quorum.isEmpty()) {
            return toCommit();
        }
        List<Integer> remaining = voters.stream().filter(id -> id != node).toList();
        List<Integer> missing =
                remaining.stream().filter(id -> !quorum.contains(id)).toList();
        return remaining.size() - missing.size() >= majority(remaining)
                ? Optional.empty()
                : Optional.of(explain(needs("the remaining cluster", remaining), missing));
    }

    Optional<Obstacle> toUseAllVoters() {
        List<Integer> faulty = faulty(voters);
        return faulty.isEmpty() ? Optional.empty() : Optional.of(explain("", faulty));
    }

    /** Returns the running voters that are connected and form a majority, or an empty list if there is no such group. */
    private List<Integer> quorum() {
        List<Integer> running = voters.stream().filter(this::isRunning).toList();
        return running.stream()
                .map(node -> running.stream()
                        .filter(peer -> areConnected(node, peer))
                        .toList())
                .filter(group -> group.size() >= majority(voters))
                .findFirst()
                .orElse(List.of());
    }

    private List<Integer> faulty(List<Integer> nodes) {
        return nodes.stream().filter(id -> !isRunning(id) || isCutOff(id)).toList();
    }

    private boolean isRunning(int node) {
        return !down.contains(node) && !paused.contains(node);
    }

    /** A cut has two sides. The side without the quorum counts as cut off, and otherwise the side that the user named. */
    private boolean isCutOff(int node) {
        List<Integer> quorum = quorum();
        return quorum.isEmpty()
                ? cutOff.stream().anyMatch(side -> side.contains(node))
                : !areConnected(node, quorum.get(0));
    }

    boolean areConnected(int one, int other) {
        return cutOff.stream().allMatch(side -> side.contains(one) == side.contains(other));
    }

    private static int majority(List<Integer> nodes) {
        return nodes.size() / 2 + 1;
    }

    private static String needs(String subject, List<Integer> nodes) {
        return subject + " needs "
                + (nodes.size() == 1 ? "its only voter" : majority(nodes) + " of " + nodes.size() + " voters")
                + ", but ";
    }

    private Obstacle explain(String need, List<Integer> missing) {
        List<String> causes = new ArrayList<>();
        List<String> remedies = new ArrayList<>();
        List<Integer> stopped = missing.stream().filter(down::contains).toList();
        if (!stopped.isEmpty()) {
            causes.add(are(stopped, "down"));
            remedies.add("restart " + names(stopped));
        }
        List<Integer> suspended = missing.stream().filter(paused::contains).toList();
        if (!suspended.isEmpty()) {
            causes.add(are(suspended, "paused"));
            remedies.add("resume " + names(suspended));
        }
        List<Integer> isolated = missing.stream().filter(this::isCutOff).toList();
        if (!isolated.isEmpty()) {
            causes.add(are(isolated, "cut off"));
            remedies.add("heal the network");
        }
        return new Obstacle(need + enumerate(causes), enumerate(remedies));
    }

    private static String are(List<Integer> nodes, String state) {
        return names(nodes) + (nodes.size() == 1 ? " is " : " are ") + state;
    }

    /** Returns a phrase such as "node 2" or "nodes 1, 2 and 3". */
    static String names(Collection<?> nodes) {
        return (nodes.size() == 1 ? "node " : "nodes ")
                + enumerate(nodes.stream().map(String::valueOf).toList());
    }

    private static String enumerate(List<String> items) {
        int last = items.size() - 1;
        return last <= 0
                ? String.join("", items)
                : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
    }
}
