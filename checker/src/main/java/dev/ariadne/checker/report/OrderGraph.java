package dev.ariadne.checker.report;

import com.google.common.collect.Lists;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.model.CellModel;
import dev.ariadne.checker.model.Model;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A graph of all partial orders that the model allows. An edge applies one operation. A node is a state and the set of
 * operations that can still follow, so equivalent prefixes share a node.
 *
 * <p>If few operations are relevant to the core, the graph starts at the initial state and shows only those operations.
 * They are the core and, for a single-value object, the writes of the values that the core requires. Otherwise it shows
 * the end of the whole history, starting from every configuration that was possible a few completions before the
 * failing completion. If that graph is too large, it shows the core with the nearest other operations, and reports how
 * many were omitted. If the core is large too, the graph is empty.
 *
 * @param nodes the nodes, with the start nodes first
 * @param operations the number of operations in the graph
 * @param since the completion after which the graph starts, or 0 if it starts at the initial state
 * @param omitted the number of omitted operations that may also have taken effect
 * @param complete false if some nodes are not shown
 */
record OrderGraph(List<Node> nodes, List<Edge> edges, int operations, int since, int omitted, boolean complete) {
    private static final int NODES_MAX = 60;
    private static final int OPERATIONS_MAX = 7;
    private static final int CORE_MAX = 20;

    /** The maximum number of completions that the graph shows at the end of a history. */
    private static final int COMPLETIONS_MAX = 3;

    /**
     * A state in the graph.
     *
     * @param depth the length of the longest path to this node
     * @param maximal whether no operation can follow
     * @param refused the core's operations that could come next in real-time order but that the model rejects, each
     *     with the reason
     */
    record Node(String state, int depth, boolean maximal, List<Refusal> refused) {
        Node {
            refused = List.copyOf(refused);
        }
    }

    /** An operation that the model rejects in some state. */
    record Refusal(Operation operation, String reason) {}

    /** An operation that leads from one node index to another. */
    record Edge(int from, int to, Operation operation) {}

    OrderGraph {
        nodes = List.copyOf(nodes);
        edges = List.copyOf(edges);
    }

    static <S> OrderGraph of(
            Model<S> model, Prefix prefix, Core core, List<Operation> related, PossibleStates possibleStates) {
        OrderGraph aroundCore = core.operations().size() > CORE_MAX
                ? new OrderGraph(List.of(), List.of(), core.operations().size(), 0, 0, false)
                : aroundCore(model, prefix, core, related);
        if ((aroundCore.complete && aroundCore.omitted == 0) || !possibleStates.complete()) {
            return aroundCore;
        }
        for (int completions = COMPLETIONS_MAX; completions > 0; completions--) {
            OrderGraph end = end(model, prefix, completions);
            if (end.complete) {
                return end;
            }
        }
        return aroundCore;
    }

    private static <S> OrderGraph aroundCore(Model<S> model, Prefix prefix, Core core, List<Operation> related) {
        Set<Operation> offered = new LinkedHashSet<>(related);
        offered.removeIf(operation -> operation.outcome() == Outcome.FAIL);
        if (model instanceof CellModel) {
            offered.addAll(Lists.reverse(core.suppliers()));
        } else {
            Set<Operation> inCore = new LinkedHashSet<>(core.operations());
            for (int number = prefix.size() - 1; number >= 0; number--) {
                Operation operation = prefix.operation(number);
                if (!inCore.contains(operation) && !model.readOnly(operation)) {
                    offered.add(operation);
                }
            }
        }
        int room = Math.min(Math.max(0, OPERATIONS_MAX - core.operations().size()), offered.size());
        List<Operation> operations = new ArrayList<>(core.operations());
        offered.stream().limit(room).forEach(operations::add);
        Walk<S> walk = new Walk<>(model, operations, core.operations().size());
        BitSet all = new BitSet();
        all.set(0, operations.size());
        walk.number(new Place<>(model.initial(), all));
        return walk.walk(0, offered.size() - room);
    }

    /**
     * Builds the graph for the given number of completions at the end of the history. {@link PossibleStates} must have
     * been able to track the states that far.
     */
    private static <S> OrderGraph end(Model<S> model, Prefix prefix, int completions) {
        Frontier<S> frontier = new Frontier<>(model, Long.MAX_VALUE);
        BitSet needed = prefix.completed();
        int[] slots = new int[prefix.size()];
        int left = needed.cardinality() - completions;
        int step = 0;
        int since = 0;
        while (left > 0) {
            int number = prefix.numberAt(step);
            Operation operation = prefix.operation(number);
            if (!prefix.isCompletion(step)) {
                if (needed.get(number) || !model.readOnly(operation)) {
                    slots[number] = frontier.invoke(operation, needed.get(number));
                }
            } else {
                frontier.complete(slots[number]);
                since = operation.deadline();
                left--;
            }
            step++;
        }
        return after(model, prefix, frontier, since);
    }

    /** Builds the graph for the part of the history after the completion at event {@code since}. */
    private static <S> OrderGraph after(Model<S> model, Prefix prefix, Frontier<S> frontier, int since) {
        List<Operation> operations = new ArrayList<>();
        List<Operation> others = new ArrayList<>();
        for (int number = 0; number < prefix.size(); number++) {
            Operation operation = prefix.operation(number);
            if (operation.deadline() > since) {
                if (prefix.isCompleted(number)) {
                    operations.add(operation);
                } else if (!model.readOnly(operation)) {
                    others.add(operation);
                }
            }
        }
        int core = operations.size();
        operations.addAll(others);
        Walk<S> walk = new Walk<>(model, operations, core);
        for (Frontier.Configuration<S> configuration : frontier.configurations()) {
            BitSet left = new BitSet();
            left.set(0, operations.size());
            for (int slot = 0; slot < frontier.slots(); slot++) {
                if (frontier.open(slot) != null && configuration.has(slot)) {
                    left.clear(operations.indexOf(frontier.open(slot)));
                }
            }
            walk.number(new Place<>(configuration.state(), left));
        }
        return walk.walk(since, 0);
    }

    /** A state, and the operations that must or may still follow. */
    private record Place<S>(S state, BitSet left) {}

    private static final class Walk<S> {
        private final Model<S> model;

        /** The operations, with the core first. */
        private final List<Operation> operations;

        private final int core;

        private final Map<Place<S>, Integer> numbers = new LinkedHashMap<>();
        private final List<Place<S>> places = new ArrayList<>();
        private final List<Edge> edges = new ArrayList<>();
        private final List<List<Refusal>> refused = new ArrayList<>();
        private boolean complete = true;

        Walk(Model<S> model, List<Operation> operations, int core) {
            this.model = model;
            this.operations = operations;
            this.core = core;
        }

        OrderGraph walk(int since, int omitted) {
            for (int number = 0; number < places.size(); number++) {
                refused.add(visit(number, places.get(number)));
            }
            return new OrderGraph(nodes(), edges, operations.size(), since, omitted, complete);
        }

        private int number(Place<S> place) {
            Integer known = numbers.get(place);
            if (known != null) {
                return known;
            }
            if (places.size() == NODES_MAX) {
                complete = false;
                return -1;
            }
            numbers.put(place, places.size());
            places.add(place);
            return places.size() - 1;
        }

        /** Adds an edge for every operation that can follow a node, and returns the rejected operations. */
        private List<Refusal> visit(int number, Place<S> place) {
            List<Refusal> refusals = new ArrayList<>();
            for (int next = place.left.nextSetBit(0); next >= 0; next = place.left.nextSetBit(next + 1)) {
                Operation operation = operations.get(next);
                if (mustWait(place, operation)) {
                    continue;
                }
                S after = model.step(place.state, operation);
                if (after != null && (next < core || !after.equals(place.state))) {
                    int to = number(new Place<>(after, left(place, next)));
                    if (to >= 0) {
                        edges.add(new Edge(number, to, operation));
                    }
                } else if (after == null && next < core) {
                    refusals.add(new Refusal(operation, Labels.reason(model.explain(place.state, operation))));
                }
            }
            return refusals;
        }

        /** Returns whether a pending core operation completed before {@code operation} was invoked. */
        private boolean mustWait(Place<S> place, Operation operation) {
            return place.left.stream()
                    .filter(each -> each < core)
                    .anyMatch(each -> operations.get(each).deadline()
                            < operation.invoked().event());
        }

        /**
         * Returns the operations that remain after {@code next}, excluding those that completed before it was invoked.
         */
        private BitSet left(Place<S> place, int next) {
            BitSet left = new BitSet();
            place.left.stream()
                    .filter(each -> each != next)
                    .filter(each -> operations.get(each).deadline()
                            > operations.get(next).invoked().event())
                    .forEach(left::set);
            return left;
        }

        private List<Node> nodes() {
            int[] depth = new int[places.size()];
            BitSet goesOn = new BitSet();
            for (int round = 0; round < operations.size(); round++) {
                for (Edge edge : edges) {
                    depth[edge.to] = Math.max(depth[edge.to], depth[edge.from] + 1);
                    goesOn.set(edge.from);
                }
            }
            List<Node> nodes = new ArrayList<>();
            for (int number = 0; number < places.size(); number++) {
                String state = Labels.shorten(Labels.clean(model.describe(places.get(number).state)));
                nodes.add(new Node(state, depth[number], !goesOn.get(number), refused.get(number)));
            }
            return nodes;
        }
    }
}
