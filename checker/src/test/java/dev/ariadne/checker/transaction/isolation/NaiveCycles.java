package dev.ariadne.checker.transaction.isolation;

import dev.ariadne.checker.transaction.graph.Graph.Time;
import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cycles of a small history by the definitions of Adya's phenomena. It computes the dependency between every
 * pair of transactions and walks every cycle. For each component, it keeps only the cycles that are not implied by a
 * worse cycle.
 */
final class NaiveCycles {
    private static final List<String> KINDS = List.of("ww", "wr", "rw", "process", "realtime");

    /** The classes that each class implies within a component. */
    private static final Map<String, List<String>> IMPLIED = Map.of(
            "G0", List.of("G1c"),
            "G1c", List.of(),
            "G-single-item", List.of("G-nonadjacent-item", "G2-item"),
            "G-nonadjacent-item", List.of("G2-item"),
            "G2-item", List.of());

    private final TransactionHistory history;
    private final boolean lists;
    private final int size;

    /** For each pair, the index of its strongest dependency in {@link #KINDS}, or -1. */
    private final int[][] edges;

    /** The length of the shortest cycle, by the component's first transaction and the cycle's name. */
    private final Map<Integer, Map<String, Integer>> found = new TreeMap<>();

    private NaiveCycles(TransactionHistory history, Time time) {
        this.history = history;
        this.lists = history.kind() == ObjectKind.LIST_APPEND;
        this.size = history.size();
        this.edges = new int[size][size];
        for (int a = 0; a < size; a++) {
            for (int b = 0; b < size; b++) {
                edges[a][b] = a == b || history.failed(a) || history.failed(b) ? -1 : kind(a, b, time);
            }
        }
    }

    /** Returns the name of each kind of cycle with the length of its shortest instance. */
    static Map<String, Integer> of(TransactionHistory history, Time time) {
        NaiveCycles cycles = new NaiveCycles(history, time);
        for (int start = 0; start < cycles.size; start++) {
            cycles.walk(new ArrayList<>(List.of(start)));
        }
        Map<String, Integer> names = new TreeMap<>();
        cycles.found.values().forEach(component -> {
            Map<String, Integer> left = new LinkedHashMap<>(component);
            String suffix = time == Time.PROCESS ? "-process" : "-realtime";
            IMPLIED.forEach((name, implied) -> {
                if (component.containsKey(name)) {
                    left.remove(name + suffix);
                    implied.forEach(each -> {
                        left.remove(each);
                        left.remove(each + suffix);
                    });
                }
                if (component.containsKey(name + suffix)) {
                    implied.forEach(each -> left.remove(each + suffix));
                }
            });
            left.forEach((name, length) -> names.merge(name, length, Math::min));
        });
        return names;
    }

    private void walk(List<Integer> path) {
        int last = path.get(path.size() - 1);
        int first = path.get(0);
        if (path.size() > 1 && edges[last][first] >= 0) {
            List<Integer> kinds = new ArrayList<>();
            for (int i = 0; i < path.size(); i++) {
                kinds.add(edges[path.get(i)][path.get((i + 1) % path.size())]);
            }
            found.computeIfAbsent(component(first), unused -> new TreeMap<>())
                    .merge(name(kinds), path.size(), Math::min);
        }
        for (int next = first + 1; next < size; next++) { // walk each cycle only from its first transaction
            if (edges[last][next] >= 0 && !path.contains(next)) {
                path.add(next);
                walk(path);
                path.remove(path.size() - 1);
            }
        }
    }

    /** Returns the first transaction that shares a cycle with the given one. */
    private int component(int transaction) {
        boolean[][] reach = new boolean[size][size];
        for (int a = 0; a < size; a++) {
            for (int b = 0; b < size; b++) {
                reach[a][b] = edges[a][b] >= 0;
            }
        }
        for (int k = 0; k < size; k++) {
            for (int a = 0; a < size; a++) {
                for (int b = 0; b < size; b++) {
                    reach[a][b] |= reach[a][k] && reach[k][b];
                }
            }
        }
        for (int other = 0; other < transaction; other++) {
            if (reach[other][transaction] && reach[transaction][other]) {
                return other;
            }
        }
        return transaction;
    }

    private static String name(List<Integer> kinds) {
        int antidependencies = 0;
        boolean adjacent = false;
        for (int i = 0; i < kinds.size(); i++) {
            if (kinds.get(i) == 2) {
                antidependencies++;
                adjacent |= kinds.get((i + 1) % kinds.size()) == 2;
            }
        }
        String name = antidependencies == 0
                ? kinds.contains(1) ? "G1c" : "G0"
                : antidependencies == 1 ? "G-single-item" : adjacent ? "G2-item" : "G-nonadjacent-item";
        return name + (kinds.contains(3) ? "-process" : kinds.contains(4) ? "-realtime" : "");
    }

    private int kind(int a, int b, Time time) {
        for (int kind = 0; kind < 3; kind++) {
            for (int first = history.firstStep(a); first < history.stepsEnd(a); first++) {
                for (int second = history.firstStep(b); second < history.stepsEnd(b); second++) {
                    if (history.key(first) == history.key(second) && depends(KINDS.get(kind), first, second)) {
                        return kind;
                    }
                }
            }
        }
        boolean before = history.ok(a) && history.ended(a) < history.invoked(b);
        if (before && time == Time.REALTIME) {
            return 4;
        }
        boolean next = before && history.ok(b) && history.process(a) == history.process(b);
        for (int other = a + 1; other < b; other++) {
            next &= !history.ok(other) || history.process(other) != history.process(a);
        }
        return next && time == Time.PROCESS ? 3 : -1;
    }

    /** Returns whether two steps on the same key have the given kind of dependency. */
    private boolean depends(String kind, int first, int second) {
        boolean firstReads = history.isRead(first);
        boolean secondReads = history.isRead(second);
        int key = history.key(first);
        return switch (kind) {
            case "ww" -> lists && !firstReads && !secondReads && Objects.equals(before(key, second), argument(first));
            case "wr" ->
                !firstReads
                        && secondReads
                        && known(second)
                        && outer(second)
                        && argument(first).equals(last(second));
            case "rw" -> {
                if (!firstReads || secondReads || !known(first)) {
                    yield false;
                }
                yield lists
                        ? Objects.equals(before(key, second), last(first))
                        : outer(first) && replaced(first, second);
            }
            default -> throw new AssertionError(kind);
        };
    }

    private boolean known(int read) {
        return history.value(read) != TransactionHistory.UNKNOWN;
    }

    private Object argument(int write) {
        return Objects.requireNonNull(history.argument(write));
    }

    /** Returns whether a register read precedes its transaction's writes to the key. Always true for lists. */
    private boolean outer(int read) {
        for (int step = history.firstStep(history.transactionOf(read)); step < read; step++) {
            if (!lists && !history.isRead(step) && history.key(step) == history.key(read)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns whether a write replaced the version that a read saw. That version must be the initial state, or a
     * version that the writer had also read.
     */
    private boolean replaced(int read, int write) {
        if (history.argument(read) == null) {
            return true;
        }
        for (int step = history.firstStep(history.transactionOf(write)); step < write; step++) {
            boolean same = history.isRead(step) && history.key(step) == history.key(read) && known(step);
            if (same && outer(step) && Objects.equals(history.argument(step), history.argument(read))) {
                return history.ok(history.transactionOf(write));
            }
        }
        return false;
    }

    private @Nullable Object last(int read) {
        if (!lists) {
            return history.argument(read);
        }
        List<?> list = (List<?>) Objects.requireNonNull(history.argument(read));
        return list.isEmpty() ? null : list.get(list.size() - 1);
    }

    /**
     * Returns the element that precedes an append in the longest read. If that read does not show the append, returns
     * the read's last element.
     */
    private @Nullable Object before(int key, int append) {
        List<?> longest = List.of();
        for (int step = 0; step < history.steps(); step++) {
            boolean read = history.isRead(step) && history.key(step) == key && known(step);
            if (read && !history.failed(history.transactionOf(step))) {
                List<?> list = (List<?>) Objects.requireNonNull(history.argument(step));
                longest = list.size() > longest.size() ? list : longest;
            }
        }
        int place = longest.indexOf(history.argument(append));
        place = place < 0 ? longest.size() : place;
        return place == 0 ? null : longest.get(place - 1);
    }
}
