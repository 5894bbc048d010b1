package dev.ariadne.sim.effects.rows;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rows that existed before the load. Each has a name that is the same in every run, even if its key is random. */
public final class SharedRows {
    final List<StoredRow> rows;
    private final ImmutableMultiset<StoredRow> originals;
    private final Map<List<String>, String> namesByIdentity = new HashMap<>();

    /** The names of the links that connect no row with an operation, because all operations may use them. */
    final Map<String, String> namesByLink = new HashMap<>();

    final Set<String> links = new HashSet<>();

    /** The named rows, with the names of their links instead of the values. */
    public final List<Row> named = new ArrayList<>();

    /** @param learned the named rows of the run that has learned the effects, or none in that run */
    SharedRows(List<StoredRow> rows, Map<String, String> constants, List<Row> learned) {
        this.rows = rows;
        originals = ImmutableMultiset.copyOf(rows);
        constants.forEach((name, value) -> StoredRow.linksIn(value).forEach(link -> namesByLink.put(link, name)));
        links.addAll(namesByLink.keySet());
        Map<String, RowMatcher> free = new HashMap<>();
        learned.forEach(row ->
                free.computeIfAbsent(row.table(), any -> new RowMatcher()).add(row));
        // A row is recognized by the names of its parents, and a parent usually has fewer links than its children.
        for (StoredRow row : rows.stream()
                .sorted(Comparator.comparingInt(each -> each.links.size()))
                .toList()) {
            links.addAll(row.links.values());
            namesByIdentity.computeIfAbsent(
                    identityOf(row), any -> name(row, free.computeIfAbsent(row.table, table -> new RowMatcher())));
        }
    }

    private String name(StoredRow row, RowMatcher free) {
        Map<String, String> cells = new LinkedHashMap<>(row.cells);
        row.links.forEach(
                (column, link) -> cells.compute(column, (any, value) -> namesByLink.getOrDefault(link, value)));
        String own = StoredRow.linksIn(row.identity).equals(List.of(row.key))
                ? namesByLink.getOrDefault(row.key, row.identity)
                : row.identity;
        Row probe = new Row(row.table, own.isEmpty() ? "its row" : own, cells);
        String name = free.takeNameFor(probe);
        named.add(new Row(row.table, name, cells));
        if (!row.key.isEmpty()) {
            namesByLink.putIfAbsent(row.key, name);
        }
        return name;
    }

    private static List<String> identityOf(StoredRow row) {
        return List.of(row.table, row.identity);
    }

    boolean isUnchanged(StoredRow row) {
        return originals.contains(row);
    }

    /** Removes the current versions of the shared rows from a list, and returns them. */
    List<StoredRow> takeFrom(List<StoredRow> all) {
        Multiset<StoredRow> original = HashMultiset.create(rows);
        List<StoredRow> taken = new ArrayList<>();
        all.removeIf(row -> original.remove(row) && taken.add(row));
        Multiset<List<String>> changed = HashMultiset.create(Iterables.transform(original, SharedRows::identityOf));
        all.removeIf(row -> changed.remove(identityOf(row)) && taken.add(row));
        return taken;
    }

    /** Returns the differences between the current versions of the shared rows and the first ones. */
    Counts changesIn(List<StoredRow> current, Function<StoredRow, Row> rename) {
        Multiset<StoredRow> before = originals;
        Multiset<StoredRow> after = LinkedHashMultiset.create(current);
        Set<List<String>> present = current.stream().map(SharedRows::identityOf).collect(Collectors.toSet());
        Function<Multiset<StoredRow>, Counts> total = some -> Counts.sum(some.stream()
                .flatMap(row -> termsOf(
                        row,
                        present.contains(identityOf(row)) ? rename.apply(row).cells() : Map.of())));
        return total.apply(Multisets.difference(after, before)).minus(total.apply(Multisets.difference(before, after)));
    }

    private Stream<Map.Entry<Row, BigDecimal>> termsOf(StoredRow row, Map<String, String> cells) {
        String name = Objects.requireNonNull(namesByIdentity.get(identityOf(row)));
        return Stream.concat(
                Stream.of(Map.entry(new Row(row.table, name, Map.of()), BigDecimal.ONE)),
                cells.entrySet().stream()
                        .map(cell -> StoredRow.IS_NUMBER.test(cell.getValue())
                                ? Map.entry(
                                        new Row(row.table, name, Map.of(cell.getKey(), Row.NUMBER)),
                                        new BigDecimal(cell.getValue()))
                                : Map.entry(new Row(row.table, name, Map.ofEntries(cell)), BigDecimal.ONE)));
    }
}
