package dev.ariadne.checker.transaction.graph;

import dev.ariadne.checker.transaction.history.Ints;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the shortest cycle of a class in a region. It searches breadth-first over pairs of transaction and automaton
 * state, from every possible start, and abandons paths that are as long as the best known cycle.
 */
final class CycleSearch {
    private final Region region;

    /** The maximum number of edges to examine. */
    private final long budget;

    private long steps;

    /**
     * For each node and automaton state, 1 plus the number of the last start node from which the search reached that
     * pair.
     */
    private int[] reached = new int[0];

    /** For each junction and state, the node from which it was first reached. */
    private int[] passed = new int[0];

    /**
     * Marks the transactions that have a data dependency on the current transaction. A marked entry equals
     * {@link #relation}.
     */
    private int[] related = new int[0];

    private int relation;

    /** The nodes with their states, in the order reached. {@link #origins} has the index of each one's predecessor. */
    private final Ints queue = new Ints(64);

    private final Ints origins = new Ints(64);

    private CycleClass kind = CycleClass.G0;
    private boolean timed;
    private int origin;

    /** The queue index of the last node of a closed cycle, or -1. */
    private int closed;

    CycleSearch(Region region, long budget) {
        this.region = region;
        this.budget = budget;
    }

    /** Returns the shortest cycle found, or null. It has a time edge if {@code withTime} is true. */
    @Nullable
    Cycle shortest(CycleClass wanted, boolean withTime) {
        kind = wanted;
        timed = withTime;
        reached = new int[region.nodes() * CycleClass.STATES];
        passed = new int[reached.length];
        related = new int[region.size()];
        relation = 0;
        steps = 0;
        Cycle best = null;
        for (int start = 0; start < region.size() && steps < budget; start++) {
            int longest = best == null ? Integer.MAX_VALUE : best.transactions().size() - 1;
            if (longest < 2) {
                return best;
            }
            List<Integer> path = search(start, longest);
            Cycle found = path == null ? null : simple(path);
            if (found != null
                    && (best == null
                            || found.transactions().size() < best.transactions().size())) {
                best = found;
            }
        }
        return best;
    }

    /** Returns a cycle of any class through the first transaction, or null if none is found within the budget. */
    @Nullable
    Cycle any() {
        steps = 0;
        int[] before = new int[region.size()];
        Arrays.fill(before, -1);
        Ints open = new Ints(region.size());
        open.add(0);
        for (int at = 0; at < open.size(); at++) {
            int node = open.get(at);
            for (int next = 0; next < region.size(); next++) {
                if (++steps > 2 * budget) {
                    return null;
                }
                if (next != node && before[next] < 0 && region.leads(node, next)) {
                    before[next] = node;
                    if (next == 0) {
                        return cycle(back(before));
                    }
                    open.add(next);
                }
            }
        }
        return null;
    }

    private static List<Integer> back(int[] before) {
        List<Integer> nodes = new ArrayList<>();
        int node = 0;
        do {
            node = before[node];
            nodes.add(0, node);
        } while (node != 0);
        return nodes;
    }

    private @Nullable List<Integer> search(int start, int longest) {
        origin = start;
        closed = -1;
        queue.truncate(0);
        origins.truncate(0);
        int first = kind.first().code;
        for (int edge = region.start(start); edge < region.end(start); edge++) {
            if (region.kind(edge) == first && region.counts(edge, start)) {
                reach(region.target(edge), kind.begin(), -1);
            }
        }
        int levelEnd = queue.size();
        int length = 2; // the length of a cycle that the next edge would close
        for (int at = 0; at < queue.size() && length <= longest && steps < budget; at++) {
            if (at == levelEnd) {
                levelEnd = queue.size();
                if (++length > longest) {
                    break;
                }
            }
            follow(at);
            if (closed >= 0) {
                return path(closed);
            }
        }
        return null;
    }

    /** Visits a node. A junction is not part of the path, so its targets are visited immediately. */
    private void reach(int node, int state, int from) {
        int place = node * CycleClass.STATES + state;
        boolean again = reached[place] == origin + 1;
        if (node < region.size()) {
            if (!again) {
                reached[place] = origin + 1;
                queue.add(place);
                origins.add(from);
            }
            return;
        }
        int before = from < 0 ? origin : queue.get(from) / CycleClass.STATES;
        if (again) {
            // the first visit already reached every target of this junction, except the node that it came from
            int first = passed[place];
            if (first != before && region.isTarget(node, first)) {
                arrive(first, state, from);
            }
            return;
        }
        reached[place] = origin + 1;
        passed[place] = before;
        for (int edge = region.start(node); edge < region.end(node); edge++) {
            steps++;
            if (region.target(edge) != before) {
                arrive(region.target(edge), state, from);
            }
        }
    }

    private void arrive(int node, int state, int from) {
        if (node != origin) {
            reach(node, state, from);
        } else if (from >= 0 && kind.ends(state, timed)) {
            closed = from;
        }
    }

    private void follow(int at) {
        int node = queue.get(at) / CycleClass.STATES;
        int state = queue.get(at) % CycleClass.STATES;
        for (int edge = region.start(node); edge < region.end(node) && closed < 0; edge++) {
            steps++;
            int next = region.counts(edge, node) ? kind.step(state, region.kind(edge)) : -1;
            if (next >= 0) {
                int target = region.target(edge);
                if (target < region.size()) {
                    arrive(target, next, at);
                } else {
                    reach(target, next, at);
                }
            }
        }
        if (timed && closed < 0) {
            followTime(node, kind.step(state, Dependency.REALTIME.code), at);
        }
    }

    /**
     * Follows the process and real-time edges to later transactions. It skips transactions that also have a data
     * dependency on this node.
     */
    private void followTime(int node, int state, int at) {
        if (state < 0) {
            return;
        }
        mark(node, node);
        int next = region.next(node);
        if (next >= 0 && related[next] != relation) {
            arrive(next, state, at);
        }
        int after = region.after(node);
        if (after <= origin && related[origin] != relation && kind.ends(state, true)) {
            closed = at;
        }
        for (int later = after; later < region.size() && closed < 0; later++) {
            steps++;
            if (later != origin && related[later] != relation) {
                reach(later, state, at);
            }
        }
    }

    /**
     * Marks every target of a node as dependent on {@code transaction}, including the targets that are reached through
     * junctions.
     */
    private void mark(int node, int transaction) {
        relation += node == transaction ? 1 : 0;
        for (int edge = region.start(node); edge < region.end(node); edge++) {
            steps++;
            int target = region.target(edge);
            if (target < region.size()) {
                related[target] = relation;
            } else {
                mark(target, transaction);
            }
        }
    }

    private List<Integer> path(int last) {
        List<Integer> path = new ArrayList<>();
        for (int at = last; at >= 0; at = origins.get(at)) {
            path.add(0, queue.get(at) / CycleClass.STATES);
        }
        path.add(0, origin);
        return path;
    }

    /** Returns the shortest simple cycle of the wanted class within a closed walk. */
    private @Nullable Cycle simple(List<Integer> walk) {
        Map<Integer, Integer> places = new LinkedHashMap<>();
        List<Integer> open = new ArrayList<>();
        Cycle best = null;
        for (int node : walk) {
            Integer before = places.get(node);
            if (before != null) {
                best = better(best, open.subList(before, open.size()));
                for (int dropped : open.subList(before + 1, open.size())) {
                    places.remove(dropped);
                }
                open.subList(before + 1, open.size()).clear();
            } else {
                places.put(node, open.size());
                open.add(node);
            }
        }
        return better(best, open);
    }

    private @Nullable Cycle better(@Nullable Cycle best, List<Integer> nodes) {
        if (nodes.size() < 2) {
            return best;
        }
        Cycle cycle = cycle(nodes);
        boolean fits = cycle.kind() == kind && (cycle.time() != Graph.Time.NONE) == timed;
        boolean shorter = best == null || nodes.size() < best.transactions().size();
        return fits && shorter ? cycle : best;
    }

    private Cycle cycle(List<Integer> nodes) {
        int first = nodes.indexOf(Collections.min(nodes));
        List<Integer> transactions = new ArrayList<>();
        List<Dependency> dependencies = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            int node = nodes.get((first + i) % nodes.size());
            int next = nodes.get((first + i + 1) % nodes.size());
            transactions.add(region.transaction(node));
            dependencies.add(region.between(node, next));
        }
        return new Cycle(transactions, dependencies);
    }
}
