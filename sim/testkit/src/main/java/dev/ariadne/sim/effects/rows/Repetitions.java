package dev.ariadne.sim.effects.rows;

import com.google.common.collect.Maps;
import dev.ariadne.sim.effects.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds the requests to a stub that have no further effect, because they repeat a PUT or a DELETE (RFC 9110, section 9.2.2). A repetition that arrives
 * last, after a newer request for its path, has undone that request, and therefore still counts.
 */
public final class Repetitions {
    private record Resource(String stub, String path) {}

    private static final class History {
        /** The index of the latest copy of each distinct request. */
        final Map<Map<String, String>, Integer> copies = new HashMap<>();

        Map<String, String> newest = Map.of();

        /** The index of the copy that the last request replaces, if that request has undone a newer one. Otherwise -1. */
        int revived = -1;
    }

    private Repetitions() {}

    /**
     * Keeps only the last copy of each request, and returns the others. The rows must be in the order of their arrival.
     *
     * @param compared returns the cells in which two copies are equal. Their paths must be equal in any case.
     */
    public static <T> List<T> removeFrom(
            List<T> rows, Function<T, StoredRow> stored, Function<T, Map<String, String>> compared) {
        List<T> all = List.copyOf(rows);
        Map<Resource, History> histories = new HashMap<>();
        Set<Integer> repeated = new HashSet<>();
        for (int i = 0; i < all.size(); i++) {
            StoredRow row = stored.apply(all.get(i));
            if (row.origin == Table.Origin.STUB) {
                History history = histories.computeIfAbsent(
                        new Resource(row.table, row.cells.getOrDefault("path", "")), any -> new History());
                Map<String, String> request = requestOf(compared.apply(all.get(i)));
                Integer earlier = history.copies.put(request, i);
                if (earlier != null && row.cells.getOrDefault("method", "").matches("PUT|DELETE")) {
                    repeated.add(earlier);
                    history.revived = request.equals(history.newest) ? -1 : earlier;
                } else {
                    history.newest = request;
                    history.revived = -1;
                }
            }
        }
        histories.values().forEach(history -> repeated.remove(history.revived));
        List<T> removed = new ArrayList<>();
        if (!repeated.isEmpty()) {
            rows.clear();
            for (int i = 0; i < all.size(); i++) {
                (repeated.contains(i) ? removed : rows).add(all.get(i));
            }
        }
        return removed;
    }

    private static Map<String, String> requestOf(Map<String, String> cells) {
        return Map.copyOf(Maps.filterKeys(cells, column -> !column.startsWith("response")));
    }
}
