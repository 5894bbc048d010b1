package dev.ariadne.sim.effects.rows;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.SetMultimap;
import dev.ariadne.sim.effects.Table;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The data at one moment, with the owner of each row. */
public final class Snapshot {
    private static final String KEY = "<key>";

    public final StoreReader reader;
    public final SharedRows sharedRows;
    private final ListMultimap<String, StoredRow> owned = LinkedListMultimap.create();

    private final ListMultimap<String, StoredRow> claimed = LinkedListMultimap.create();

    /** The owner of the row that has each key, or an empty string for a row without an owner. */
    private final Map<String, String> ownersOfKeys = new HashMap<>();

    final List<StoredRow> shared;
    public final List<StoredRow> unowned;

    /**
     * A row of an operation, and the same row with placeholders for its IDs and generated keys.
     *
     * @param isClaim whether this is a shared row that names the operation, such as a seat that it has taken. Only that fact is compared.
     */
    public record Owned(StoredRow stored, Row renamed, boolean isClaim) implements Serializable {}

    Snapshot(StoreReader reader, SharedRows sharedRows, List<StoredRow> rows) {
        this.reader = reader;
        this.sharedRows = sharedRows;
        unowned = new ArrayList<>(rows);
        shared = sharedRows.takeFrom(unowned);
        unowned.forEach(row -> ownersOfKeys.put(row.key, ""));
        SetMultimap<String, String> users = HashMultimap.create();
        assign(row -> row.operations, users);
        // A child goes to its parent's owner first. Only then is it known whether several operations use a further row.
        boolean hasAssigned = true;
        while (hasAssigned) {
            hasAssigned = assign(row -> only(linksOf(row).map(link -> ownersOfKeys.getOrDefault(link, ""))), users)
                    || assign(
                            row -> only(linksOf(row)
                                    .map(users::get)
                                    .filter(ids -> ids.size() == 1)
                                    .flatMap(Set::stream)),
                            users);
        }

        for (String id : List.copyOf(owned.keySet())) {
            Repetitions.removeFrom(owned.get(id), row -> row, row -> row.cells);
        }
        // Most shared rows never change, and an unchanged row is not linked to the rows of an operation.
        for (StoredRow row :
                Iterables.filter(shared, each -> !each.operations.isEmpty() || !sharedRows.isUnchanged(each))) {
            only(Stream.concat(row.operations.stream(), linksOf(row).map(link -> ownersOfKeys.getOrDefault(link, ""))))
                    .forEach(id -> claimed.put(id, row));
        }
    }

    private static Set<String> only(Stream<String> claims) {
        Set<String> owners = claims.filter(id -> !id.isEmpty()).collect(Collectors.toSet());
        return owners.size() == 1 ? owners : Set.of();
    }

    private Stream<String> linksOf(StoredRow row) {
        return row.links.values().stream().filter(link -> !sharedRows.links.contains(link) && isKey(link));
    }

    private boolean isKey(String link) {
        return ownersOfKeys.containsKey(link) || StoredRow.IS_UUID.test(link);
    }

    /** Gives rows to their owners, and returns whether any row had one. */
    private boolean assign(Function<StoredRow, Set<String>> owners, SetMultimap<String, String> users) {
        ListMultimap<String, StoredRow> assigned = LinkedListMultimap.create();
        unowned.removeIf(row -> {
            Set<String> ids = owners.apply(row);
            ids.forEach(id -> assigned.put(id, row));
            return !ids.isEmpty();
        });
        assigned.forEach((id, row) -> {
            ownersOfKeys.put(row.key, row.operations.size() > 1 ? "" : id);
            row.links.values().forEach(link -> users.put(link, id));
        });
        return owned.putAll(assigned);
    }

    public List<Owned> rowsOf(Operation operation) {
        return Stream.concat(
                        owned.get(operation.id).stream()
                                .map(row -> new Owned(row, rename(row, operation.id), /* isClaim= */ false)),
                        claimed.get(operation.id).stream()
                                .map(row -> new Owned(
                                        row, Row.whole(row.table, Map.of("taken by", "{id}")), /* isClaim= */ true)))
                .toList();
    }

    Stream<StoredRow> ownedRows() {
        return owned.values().stream();
    }

    public Counts allOwned() {
        return Counts.of(owned.entries().stream().map(each -> rename(each.getValue(), each.getKey())));
    }

    /** Returns the changes of the shared rows, and the rows without an owner. */
    public Counts common() {
        return sharedRows
                .changesIn(shared, this::rename)
                .plus(Counts.of(unowned.stream().map(this::rename)));
    }

    /**
     * Returns the requests without an owner that only repeat an idempotent request. They remain in {@link #common}, because different operations may
     * have sent them, but the data is also right without them.
     */
    public Counts repetitions(UnaryOperator<Row> mask) {
        return repetitionsIn(Stream.concat(shared.stream(), unowned.stream()), mask)
                .minus(repetitionsIn(shared.stream(), mask))
                .positive();
    }

    private Counts repetitionsIn(Stream<StoredRow> rows, UnaryOperator<Row> mask) {
        List<StoredRow> requests =
                rows.filter(row -> row.origin == Table.Origin.STUB).collect(Collectors.toCollection(ArrayList::new));
        return Counts.of(Repetitions.removeFrom(
                        requests, row -> row, row -> mask.apply(rename(row)).cells())
                .stream()
                .map(this::rename));
    }

    public Row rename(StoredRow row) {
        return rename(row, "");
    }

    private Row rename(StoredRow row, String owner) {
        Map<String, String> cells = new LinkedHashMap<>();
        row.cells.forEach((column, value) -> {
            String link = Objects.requireNonNull(Iterables.getFirst(row.links.get(column), ""));
            boolean isShortKey =
                    link.contains("=") && (StoredRow.IS_NUMBER.test(value) || sharedRows.namesByLink.containsKey(link));
            cells.put(
                    column.contains("/") ? renameText(column, owner) : column,
                    isShortKey ? nameOf(link, owner) : renameText(value, owner));
        });
        // A foreign key that needs a lookup has no cell of its own.
        row.links.forEach((column, link) -> {
            if (!row.cells.containsKey(column)) {
                cells.put(column, nameOf(link, owner));
            }
        });
        return Row.whole(row.table, cells);
    }

    private String renameText(String text, String owner) {
        return StoredRow.TOKEN.matcher(reader.renameIds(text, owner)).replaceAll(found -> {
            String link = StoredRow.linkOf(found.group());
            return Matcher.quoteReplacement(
                    isKey(link) || sharedRows.namesByLink.containsKey(link) ? nameOf(link, owner) : found.group());
        });
    }

    private String nameOf(String link, String owner) {
        String other = reader.operationsByUuid.getOrDefault(link, ownersOfKeys.getOrDefault(link, ""));
        boolean isForeign = !other.isEmpty() && !other.equals(owner);
        return sharedRows.namesByLink.getOrDefault(
                link, isForeign ? Row.FOREIGN_KEY : reader.operationsByUuid.containsKey(link) ? "{uuid}" : KEY);
    }
}
