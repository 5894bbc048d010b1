package dev.ariadne.sim.effects.rows;

import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Finds the columns that contain the numeric keys of another table, although the schema declares no foreign key. A wrong guess would give rows to the
 * wrong operation, so it considers only rows without an owner, and omits a column that has several explanations.
 */
public final class UndeclaredReferences {
    private final Set<Row> earlier = new HashSet<>();

    /** Ignores the given rows, so that a small constant no longer resembles a key. */
    public UndeclaredReferences(List<StoredRow> rows) {
        rows.forEach(row -> earlier.add(Row.whole(row.table, row.cells)));
    }

    /** Returns whether {@link #findIn} may find a column after further operations. */
    public static boolean mayExistIn(Snapshot snapshot) {
        return !new UndeclaredReferences(List.of()).candidatesIn(snapshot).isEmpty();
    }

    /** Returns the table to which each such column refers. */
    public Map<Column, String> findIn(Snapshot snapshot) {
        Map<Column, String> targets = candidatesIn(snapshot);
        return new LinkedHashMap<>(Maps.filterKeys(targets, column -> !hasRival(column, targets, snapshot.reader)));
    }

    private Map<Column, String> candidatesIn(Snapshot snapshot) {
        SetMultimap<String, String> keys = LinkedHashMultimap.create();
        snapshot.ownedRows().filter(row -> isNew(row) && row.key.contains("=")).forEach(row -> {
            int equals = row.key.indexOf('=');
            keys.put(row.key.substring(0, equals), row.key.substring(equals + 1));
        });
        SetMultimap<Column, String> values = LinkedHashMultimap.create();
        for (StoredRow row : Iterables.filter(snapshot.unowned, this::isNew)) {
            Maps.filterKeys(row.cells, name -> !row.links.containsKey(name))
                    .forEach((name, value) -> values.put(new Column(row.table, name), value));
        }
        Map<Column, String> targets = new LinkedHashMap<>();
        values.asMap().forEach((column, all) -> {
            List<String> tables = keys.keySet().stream()
                    .filter(table -> keys.get(table).containsAll(all))
                    .toList();
            if (all.size() > 1 && tables.size() == 1) {
                targets.put(column, tables.get(0));
            }
        });
        return targets;
    }

    private boolean isNew(StoredRow row) {
        return !earlier.contains(Row.whole(row.table, row.cells));
    }

    /** One of two such columns may be a serial number that merely keeps step with the keys. A message or a JSON value often repeats a key. */
    private static boolean hasRival(Column column, Map<Column, String> targets, StoreReader reader) {
        return !reader.isExternal(column.table())
                && targets.keySet().stream()
                                .filter(other -> other.table().equals(column.table())
                                        && !other.name().contains("/"))
                                .filter(other -> Objects.equals(targets.get(other), targets.get(column)))
                                .count()
                        > 1;
    }
}
