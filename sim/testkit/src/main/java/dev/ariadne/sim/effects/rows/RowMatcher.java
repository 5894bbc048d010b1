package dev.ariadne.sim.effects.rows;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Matches the shared rows of one table with those of the learning run, whose keys may differ. The cost of a match does not grow with the table. */
final class RowMatcher {
    /** A row is compared with all remaining rows if there are at most this many. Otherwise indexes select the candidates. */
    private static final int SCANNED_MAX = 200;

    private static final int CANDIDATES_PER_INDEX = 8;

    /** Each index costs a pass over the table. Without this limit, rows with different JSON members could each create an index. */
    private static final int INDEXES_MAX = 64;

    /** The rows without a match so far, by their names and in the order of their insertion. */
    private final Map<String, Row> free = new LinkedHashMap<>();

    private final Set<Map.Entry<String, String>> knownCells = new HashSet<>();
    private final Map<Set<String>, Index> indexes = new HashMap<>();

    /** The names of the rows by their values in some columns. It may still contain names that are taken. */
    private record Index(Map<Map<String, String>, Set<String>> names) {}

    void add(Row learned) {
        free.put(learned.sharedRow(), learned);
        learned.cells().forEach((column, value) -> knownCells.add(Map.entry(column, value)));
    }

    /** Returns the name of the most similar free row, or else the row's own name. Among equally similar rows, the order of their insertion decides. */
    String takeNameFor(Row row) {
        String name = row.equals(free.get(row.sharedRow()))
                ? row.sharedRow()
                : candidatesFor(row).stream()
                        .min(Comparator.comparingInt(
                                other -> 2 * row.differences(other).size()
                                        + (other.sharedRow().equals(row.sharedRow()) ? 0 : 1)))
                        .orElse(row)
                        .sharedRow();
        free.remove(name);
        return name;
    }

    private List<Row> candidatesFor(Row row) {
        if (free.size() <= SCANNED_MAX) {
            return List.copyOf(free.values());
        }
        // A value that no learned row has, such as a random key, differs from all rows alike.
        Set<String> columns = new LinkedHashSet<>();
        row.cells().forEach((column, value) -> {
            if (knownCells.contains(Map.entry(column, value))) {
                columns.add(column);
            }
        });
        List<Row> candidates = new ArrayList<>();
        addEqualIn(columns, row, candidates);
        if (candidates.isEmpty()) {
            columns.forEach(column -> addEqualIn(Set.of(column), row, candidates));
            candidates.add(free.values().iterator().next());
        }
        Row withSameName = free.get(row.sharedRow());
        if (withSameName != null) {
            candidates.add(withSameName);
        }
        return candidates;
    }

    private void addEqualIn(Set<String> columns, Row row, List<Row> candidates) {
        if (indexes.size() >= INDEXES_MAX && !indexes.containsKey(columns)) {
            return;
        }
        Iterator<String> names = indexes.computeIfAbsent(columns, this::newIndex)
                .names
                .getOrDefault(cellsIn(columns, row), new LinkedHashSet<>())
                .iterator();
        for (int end = candidates.size() + CANDIDATES_PER_INDEX; names.hasNext() && candidates.size() < end; ) {
            Row candidate = free.get(names.next());
            if (candidate == null) {
                names.remove();
            } else {
                candidates.add(candidate);
            }
        }
    }

    private Index newIndex(Set<String> columns) {
        Index index = new Index(new HashMap<>());
        free.forEach((name, row) -> index.names
                .computeIfAbsent(cellsIn(columns, row), any -> new LinkedHashSet<>())
                .add(name));
        return index;
    }

    private static Map<String, String> cellsIn(Set<String> columns, Row row) {
        Map<String, String> cells = new HashMap<>(row.cells());
        cells.keySet().retainAll(columns);
        return cells;
    }
}
