package dev.ariadne.sim.effects.rows;

import dev.ariadne.sim.effects.Table;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Resolves the {@linkplain Table.ForeignKey foreign keys} of one store at one moment. The values of such a key are not a row's primary key, or have
 * several columns, so the parent row must be looked up.
 */
public final class ForeignKeys {
    private record Target(String table, List<String> columns) {}

    /** A row, and the name of its table among all stores. */
    public record Parent(String table, Map<String, String> row) {}

    private final Map<Target, Map<List<String>, Parent>> parents = new HashMap<>();

    public ForeignKeys(Map<String, Table> tables) {
        tables.values().stream()
                .flatMap(table -> table.foreignKeys().stream())
                .forEach(key -> parents.put(new Target(key.table(), key.targets()), new HashMap<>()));
        parents.forEach((target, byValues) -> tables.forEach((name, table) -> {
            if (table.name().equals(target.table)) {
                table.rows().stream()
                        .filter(row -> row.keySet().containsAll(target.columns))
                        .forEach(row -> byValues.putIfAbsent(valuesOf(target.columns, row), new Parent(name, row)));
            }
        }));
    }

    private static List<String> valuesOf(List<String> columns, Map<String, String> row) {
        return columns.stream().map(column -> row.getOrDefault(column, "")).toList();
    }

    boolean refersTo(Table table) {
        return parents.keySet().stream().anyMatch(target -> target.table.equals(table.name()));
    }

    /** Returns the key of each parent of a row, by the columns that refer to it. A foreign key with a null value refers to no row. */
    public Map<List<String>, String> linksOf(Table table, Map<String, String> row, Function<Parent, String> keyOf) {
        Map<List<String>, String> links = new LinkedHashMap<>();
        for (Table.ForeignKey key : table.foreignKeys()) {
            Parent parent = Objects.requireNonNull(parents.get(new Target(key.table(), key.targets())))
                    .get(valuesOf(key.columns(), row));
            if (parent != null && row.keySet().containsAll(key.columns())) {
                links.put(key.columns(), keyOf.apply(parent));
            }
        }
        return links;
    }
}
