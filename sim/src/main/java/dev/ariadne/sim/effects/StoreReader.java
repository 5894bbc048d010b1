package dev.ariadne.sim.effects;

import com.google.common.base.Ascii;
import com.google.common.collect.BiMap;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the rows of all stores, and finds the IDs and the keys in them. It parses each version of a row once. */
final class StoreReader {
    private static final Pattern REFERENCE_NAME = Pattern.compile("(?:.*/)?(\\w+?)(?:_id|_ID|Id)");

    private final Settings settings;
    private final Pattern id;

    /** Matches the name of one of several equal servers, any of which may do the work after a failover. */
    private final Pattern instance;

    /** The ID of the operation to which each value of the placeholder for UUIDs belongs. */
    final BiMap<String, String> operationsByUuid = HashBiMap.create();

    final Set<String> usedIgnores = new TreeSet<>();
    private final Map<String, Map<Map<String, String>, StoredRow>> parsed = new HashMap<>();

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

    List<StoredRow> read() {
        List<StoredRow> rows = new ArrayList<>();
        Map<String, Table> all = new LinkedHashMap<>();
        List<Map<String, Table>> stores = new ArrayList<>();
        settings.stores().forEach((store, source) -> {
            Map<String, Table> tables = new LinkedHashMap<>();
            for (Table table : isIgnored(store + ":*") ? List.<Table>of() : source.tables()) {
                tables.put(all.containsKey(table.name()) ? store + ":" + table.name() : table.name(), table);
            }
            all.putAll(tables);
            stores.add(tables);
        });
        Map<String, Optional<String>> guesses = new HashMap<>();
        stores.forEach(tables -> tables.forEach((name, table) -> {
            Function<String, Optional<String>> target = column -> declaredTarget(name, column, tables)
                    .or(() -> guesses.computeIfAbsent(column, any -> guessTarget(column, all)));
            rows.addAll(isIgnored(name) ? List.of() : rowsOf(name, table, target));
        }));
        return rows;
    }

    private List<StoredRow> rowsOf(String name, Table table, Function<String, Optional<String>> target) {
        Map<Map<String, String>, StoredRow> known = parsed.computeIfAbsent(name, any -> new HashMap<>());
        Set<Map<String, String>> seen = new HashSet<>();
        Set<StoredRow> used = new HashSet<>();
        List<StoredRow> rows = new ArrayList<>();
        for (Map<String, String> stored : table.rows()) {
            StoredRow row = known.computeIfAbsent(stored, any -> parse(name, table, stored, target));
            if (table.kind != Table.Kind.MESSAGES || (used.add(row) && seen.add(withoutAttempts(row)))) {
                rows.add(row);
            }
        }
        return rows;
    }

    /** The versions of an entity are different messages, but the attempts to deliver one message are not. */
    private static Map<String, String> withoutAttempts(StoredRow message) {
        return Maps.filterKeys(message.cells, column -> !column.contains("ttempt") && !column.contains("retry"));
    }

    private StoredRow parse(
            String name, Table table, Map<String, String> stored, Function<String, Optional<String>> target) {
        StoredRow row = new StoredRow(name, table, stored, column -> isIgnored(name + "." + column));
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
                                ? Optional.of(name)
                                : declaredTarget(
                                        each.getKey(),
                                        each.getValue().key().get(0),
                                        Maps.filterKeys(tables, other -> !other.equals(name))))
                        .or(() -> Optional.of(name).filter(any -> table.key().equals(List.of(column))));
    }

    /** Many schemas declare no foreign keys, but name a column such as {@code order_id} after its table. */
    private static Optional<String> guessTarget(String column, Map<String, Table> tables) {
        Matcher name = REFERENCE_NAME.matcher(column);
        if (!name.matches()) {
            return Optional.empty();
        }
        Pattern spelling = Pattern.compile("(?i)(.*[.:])?" + name.group(1).replace("_", "") + "(e?s)?");
        List<Map.Entry<String, Table>> found = tables.entrySet().stream()
                .filter(each -> each.getValue().key().size() == 1
                        && spelling.matcher(each.getKey().replace("_", "")).matches())
                .toList();
        return found.size() == 1
                ? declaredTarget(
                        found.get(0).getKey(), found.get(0).getValue().key().get(0), tables)
                : Optional.empty();
    }

    private String idOf(MatchResult found) {
        return settings.workload() + "-" + found.group(1);
    }

    String renameIds(String text, String owner) {
        return id.matcher(instance.matcher(text).replaceAll("<instance>"))
                .replaceAll(found -> idOf(found).equals(owner)
                        ? "{id}"
                        : operationsByUuid.containsValue(idOf(found)) ? "{another ID}" : "$0");
    }

    private boolean isIgnored(String name) {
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
