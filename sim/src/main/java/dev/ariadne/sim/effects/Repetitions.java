package dev.ariadne.sim.effects;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the requests to a stub that have no further effect, because they repeat a PUT or a DELETE (RFC 9110, section 9.2.2). A repetition that arrives
 * last, after a newer request for its path, has undone that request, and therefore still counts.
 */
final class Repetitions {
    private record Resource(String stub, String path) {}

    private static final class History {
        final Set<Map<String, String>> requests = new HashSet<>();
        Map<String, String> newest = Map.of();
        int lastIndex;
    }

    private Repetitions() {}

    /** Removes the repetitions from rows that are in the order of their arrival, and returns them. */
    static List<StoredRow> removeFrom(List<StoredRow> rows) {
        List<StoredRow> all = List.copyOf(rows);
        Map<Resource, History> histories = new HashMap<>();
        Set<Integer> repeated = new HashSet<>();
        for (int i = 0; i < all.size(); i++) {
            StoredRow row = all.get(i);
            if (row.origin == Table.Origin.STUB) {
                History history = histories.computeIfAbsent(
                        new Resource(row.table, row.cells.getOrDefault("path", "")), any -> new History());
                history.lastIndex = i;
                if (history.requests.add(requestOf(row))
                        || !row.cells.getOrDefault("method", "").matches("PUT|DELETE")) {
                    history.newest = requestOf(row);
                } else {
                    repeated.add(i);
                }
            }
        }
        for (History history : histories.values()) {
            if (!requestOf(all.get(history.lastIndex)).equals(history.newest)) {
                repeated.remove(history.lastIndex);
            }
        }
        List<StoredRow> removed = new ArrayList<>();
        if (!repeated.isEmpty()) {
            rows.clear();
            for (int i = 0; i < all.size(); i++) {
                (repeated.contains(i) ? removed : rows).add(all.get(i));
            }
        }
        return removed;
    }

    private static Map<String, String> requestOf(StoredRow row) {
        return Map.copyOf(Maps.filterKeys(row.cells, column -> !column.startsWith("response")));
    }
}
