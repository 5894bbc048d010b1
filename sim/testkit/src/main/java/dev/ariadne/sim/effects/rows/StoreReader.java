package dev.ariadne.sim.effects.rows;

import com.google.common.base.Ascii;
import com.google.common.collect.BiMap;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dev.ariadne.sim.effects.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the rows of all stores, and finds the IDs and the keys in them. It parses each version of a row once. */
public final class StoreReader {

    private final Settings settings;
    private final Pattern id;

    /** Matches the name of one of several equal servers, any of which may do the work after a failover. */
    private final Pattern instance;

    /** The ID of the operation to which each value of the placeholder for UUIDs belongs. */
    final BiMap<String, String> operationsByUuid = HashBiMap.create();

    public final Set<String> usedIgnores = new TreeSet<>();
    private final Set<String> furtherTables = new TreeSet<>();

    /** The columns whose format is unknown, with the kinds of their tables. */
    public final Map<String, Table.Kind> unreadable = new TreeMap<>();

    /** The table whose keys each of the {@link UndeclaredReferences} contains. */
    private final Map<Column, String> undeclared = new HashMap<>();

    private final Set<Column> amounts = new HashSet<>();
    private final Formats formats = new Formats();
    private final Map<String, Parsed> parsed = new HashMap<>();

    /** The values of a row, and the keys of the parents that {@link ForeignKeys} has found. */
    private record Version(Map<String, String> stored, Map<List<String>, String> links) {}

    /** The latest state of a table, and all versions of its rows so far. */
    private static final class Parsed {
        final Map<Version, StoredRow> versions = new HashMap<>();

        @Nullable
        Table table;

        List<StoredRow> rows = List.of();
    }

    StoreReader(Settings settings) {
        this.settings = settings;

        // A service may change the case and the separators of an ID, for example in the slug of a title.
        id = Pattern.compile("(?i)" + settings.workload().replaceAll("[^\\p{L}\\d]+", "[\\\\W_]{0,3}")
                + "[\\W_]?(\\d{5})(?!\\d|\\p{XDigit}{3}-\\p{XDigit}{4}-)");
        instance = Pattern.compile(settings.machines().stream()
                .filter(name -> name.matches(".*\\d"))
                .map(name -> "|" + Pattern.quote(name))
                .collect(Collectors.joining("", "\\b(?:(?!)", ")\\b")));
    }

    /**
     * The rows at one moment.
     *
     * @param further the rows of the {@code FurtherDatabases}
     */
    record Reading(List<StoredRow> usual, List<StoredRow> further) {
        List<StoredRow> all() {
            return Stream.concat(usual.stream(), further.stream()).toList();
        }
    }

    Reading read() {
        Map<String, List<Table>> byStore = new LinkedHashMap<>();
        settings.stores()
                .forEach((store, source) -> byStore.put(store, isIgnored(store + ":*") ? List.of() : source.tables()));
        Reading reading = new Reading(new ArrayList<>(), new ArrayList<>());
        Map<String, Table> all = new LinkedHashMap<>();
        // The further databases come last, so that they change neither the names nor the links of the other tables.
        for (boolean isFurther : List.of(false, true)) {
            // If the test has no other table, the service's own data must be in the further databases.
            boolean isSeparate = isFurther && !all.isEmpty();
            List<StoredRow> rows = isSeparate ? reading.further : reading.usual;
            List<Map<String, Table>> stores = new ArrayList<>();
            byStore.forEach((store, ofStore) -> {
                Map<String, Table> tables = new LinkedHashMap<>();
                for (Table table : ofStore) {
                    if ((table.origin == Table.Origin.FURTHER_DATABASE) == isFurther) {
                        tables.put(all.containsKey(table.name()) ? store + ":" + table.name() : table.name(), table);
                    }
                }
                all.putAll(tables);
                stores.add(tables);
            });
            stores.forEach(tables -> addRows(tables, rows));
        }
        reading.further.forEach(row -> furtherTables.add(row.table));
        return reading;
    }

    private void addRows(Map<String, Table> tables, List<StoredRow> rows) {
        ForeignKeys foreignKeys = new ForeignKeys(tables);
        tables.forEach((name, table) -> {
            if (isIgnored(name)) {
                return;
            }
            Parsed known = parsed.computeIfAbsent(name, any -> new Parsed());
            if (known.table != table || !table.foreignKeys().isEmpty()) {
                known.table = table;
                known.rows = rowsOf(name, known, tables, foreignKeys);
            }
            rows.addAll(known.rows);
        });
    }

    private List<StoredRow> rowsOf(String name, Parsed known, Map<String, Table> tables, ForeignKeys foreignKeys) {
        Table table = Objects.requireNonNull(tables.get(name));
        Map<String, Optional<String>> targets = new HashMap<>();
        Function<String, Optional<String>> target = column -> targets.computeIfAbsent(
                column,
                any -> declaredTarget(name, column, tables)
                        .or(() -> Optional.ofNullable(undeclared.get(new Column(name, column)))));
        Set<Map<String, String>> seen = new HashSet<>();
        Set<StoredRow> used = new HashSet<>();
        List<StoredRow> rows = new ArrayList<>();
        for (Map<String, String> stored : table.rows()) {
            Version version = new Version(stored, foreignKeys.linksOf(table, stored, parent -> keyOf(parent, tables)));
            StoredRow row = known.versions.computeIfAbsent(version, any -> {
                StoredRow fresh = parse(name, table, stored, target);
                if (table.key().size() != 1 && foreignKeys.refersTo(table)) {
                    fresh.key = keyOf(new ForeignKeys.Parent(name, stored), tables);
                }
                version.links.forEach((columns, link) -> {
                    if (columns.stream().noneMatch(column -> isIgnored(name + "." + column))) {
                        fresh.links.put("(" + String.join(", ", columns) + ")", link);
                    }
                });
                return fresh;
            });
            if (table.kind != Table.Kind.MESSAGES || (used.add(row) && seen.add(row.cells))) {
                rows.add(row);
            }
        }
        return rows;
    }

    /** Returns the link with which other rows refer to a row. A table without a primary key is referred to by a unique column. */
    private static String keyOf(ForeignKeys.Parent parent, Map<String, Table> tables) {
        Table table = Objects.requireNonNull(tables.get(parent.table()));
        if (table.key().size() == 1) {
            String column = table.key().get(0);
            String value = parent.row().getOrDefault(column, "");
            return Objects.requireNonNull(Iterables.getLast(
                    StoredRow.linksIn(value),
                    declaredTarget(parent.table(), column, tables).orElse(parent.table()) + "=" + value));
        }
        Stream<String> columns = !table.key().isEmpty()
                ? table.key().stream()
                : tables.values().stream()
                        .flatMap(child -> child.foreignKeys().stream())
                        .filter(key -> key.table().equals(table.name()))
                        .flatMap(key -> key.targets().stream())
                        .distinct();
        return columns.map(column -> parent.row().getOrDefault(column, "null"))
                .collect(Collectors.joining(", ", parent.table() + "=", ""));
    }

    private StoredRow parse(
            String name, Table table, Map<String, String> stored, Function<String, Optional<String>> target) {
        StoredRow row = new StoredRow(
                name,
                table,
                stored,
                column -> isIgnored(name + "." + column),
                column -> amounts.contains(new Column(name, column)),
                formats);
        row.unreadable.forEach(column -> unreadable.put(name + "." + column, table.kind));
        row.cells.forEach((column, value) -> {
            Stream.of(column, value)
                    .flatMap(text -> id.matcher(text).results())
                    .map(this::idOf)
                    .filter(operationsByUuid::containsValue)
                    .forEach(row.operations::add);
            List<String> links = StoredRow.linksIn(value);
            links.forEach(
                    link -> Optional.ofNullable(operationsByUuid.get(link)).ifPresent(row.operations::add));
            row.links.putAll(column, links);
            if (links.isEmpty()) {
                target.apply(column).ifPresent(parent -> row.links.put(column, parent + "=" + value));
            }
            if (table.key().equals(List.of(column))) {
                row.key = Objects.requireNonNull(Iterables.getLast(row.links.get(column), ""));
            }
        });
        return row;
    }

    /** Returns the table whose keys a column contains. A primary key that is also a foreign key has the keys of its parent. */
    private static Optional<String> declaredTarget(String name, String column, Map<String, Table> tables) {
        Table table = Objects.requireNonNull(tables.get(name));
        String parent = table.references().get(column);
        return (parent == null ? Map.<String, Table>of() : tables)
                .entrySet().stream()
                        .filter(each -> each.getValue().name().equals(parent)
                                && each.getValue().key().size() == 1)
                        .findFirst()
                        .flatMap(each -> each.getKey().equals(name)
                                ? (table.key().contains(column)
                                        ? Optional.of(name)
                                        : declaredTarget(name, table.key().get(0), tables))
                                : declaredTarget(
                                        each.getKey(),
                                        each.getValue().key().get(0),
                                        Maps.filterKeys(tables, other -> !other.equals(name))))
                        .or(() -> Optional.of(name).filter(any -> table.key().equals(List.of(column))));
    }

    /** Treats further columns as foreign keys from now on. */
    public void addReferences(Map<Column, String> targets) {
        undeclared.putAll(targets);
        targets.keySet().forEach(column -> parsed.remove(column.table()));
    }

    /** Compares the numbers in some columns from now on, although they resemble times. */
    public void addAmounts(Set<Column> columns) {
        amounts.addAll(columns);
        columns.forEach(column -> parsed.remove(column.table()));
    }

    /** Returns a phrase for each part of the data so far that the check cannot compare completely. */
    public List<String> gaps() {
        List<String> gaps = new ArrayList<>();
        settings.stores().values().forEach(store -> gaps.addAll(store.gaps()));
        // A binary column of a table is usually a hash or a file, so only the coverage page lists it.
        unreadable.forEach((column, kind) -> {
            if (kind != Table.Kind.ROWS) {
                gaps.add("the contents of " + column + ", whose format the check of effects could not read");
            }
        });
        furtherTables.stream()
                .map(table -> table.substring(0, table.indexOf('.')))
                .distinct()
                .forEach(database ->
                        gaps.add("the shared rows and the rows without an owner in the database " + database));
        return gaps;
    }

    /** Returns whether a table has the requests to a stub, or the messages of a topic. */
    public boolean isExternal(String name) {
        Parsed known = parsed.get(name);
        return known != null && known.table != null && known.table.kind != Table.Kind.ROWS;
    }

    public boolean isFurther(String table) {
        return furtherTables.contains(table);
    }

    private String idOf(MatchResult found) {
        return settings.workload() + "-" + found.group(1);
    }

    String renameIds(String text, String owner) {
        return id.matcher(instance.matcher(text).replaceAll("<instance>"))
                .replaceAll(found -> idOf(found).equals(owner)
                        ? "{id}"
                        : operationsByUuid.containsValue(idOf(found)) ? Row.FOREIGN_ID : "$0");
    }

    /** Decodes a row that no store has. */
    Map<String, String> cellsOf(String name, Map<String, String> values) {
        return parse(name, Table.of(name, List.of()), values, any -> Optional.empty()).cells;
    }

    public boolean isIgnored(String name) {
        List<String> matching = settings.ignored().stream()
                .filter(each -> each.endsWith("*")
                        ? name.regionMatches(true, 0, each, 0, each.length() - 1)
                                && (each.endsWith(":*") || !name.endsWith(":*"))
                        : Ascii.equalsIgnoreCase(name, each))
                .toList();
        usedIgnores.addAll(matching);
        return !matching.isEmpty();
    }
}
