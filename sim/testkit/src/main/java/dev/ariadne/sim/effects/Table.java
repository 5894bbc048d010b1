package dev.ariadne.sim.effects;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** The rows of a table, or the messages of a topic, at one moment. This class is immutable. */
public final class Table {
    private final String name;
    private final List<Map<String, String>> rows;

    @Internal
    public final Kind kind;

    private final List<String> key;
    private final Map<String, String> references;
    private final List<ForeignKey> foreignKeys;

    @Internal
    public final Origin origin;

    /** Whether the database generates the primary key. */
    @Internal
    public final boolean hasSerialKey;

    /** A foreign key of any kind. Its columns contain the values of the target columns in a table of the same store. */
    @Internal
    public record ForeignKey(List<String> columns, String table, List<String> targets) {}

    /** Selects the rules that depend on the source of a table. */
    @Internal
    public enum Origin {
        USUAL,
        /** The rows are HTTP requests, with the columns method, path, body and response. */
        STUB,
        /** The test has not declared the table's database. It may belong to another program, so it is compared separately. */
        FURTHER_DATABASE
    }

    @Internal
    public enum Kind {
        ROWS,
        MESSAGES,
        REQUESTS
    }

    private Table(
            String name,
            List<Map<String, String>> rows,
            Kind kind,
            List<String> key,
            Map<String, String> references,
            List<ForeignKey> foreignKeys,
            Origin origin,
            boolean hasSerialKey) {
        this.name = name;
        this.rows = rows;
        this.kind = kind;
        this.key = key;
        this.references = references;
        this.foreignKeys = foreignKeys;
        this.origin = origin;
        this.hasSerialKey = hasSerialKey;
    }

    /**
     * Returns a table whose rows map column names to values. Ariadne compares the values as text, and the members of JSON, XML and forms separately. A null
     * value is the same as an absent one.
     */
    public static Table of(String name, List<? extends Map<String, ? extends @Nullable Object>> rows) {
        return create(name, rows, Kind.ROWS);
    }

    /** Like {@link #of}, for messages that are delivered at least once. Identical messages count once. */
    public static Table ofMessages(String name, List<? extends Map<String, ? extends @Nullable Object>> messages) {
        return create(name, messages, Kind.MESSAGES);
    }

    /** Like {@link #of}, for the requests on which an external service has acted. Each one counts, and only another request can undo it. */
    public static Table ofRequests(String name, List<? extends Map<String, ? extends @Nullable Object>> requests) {
        return create(name, requests, Kind.REQUESTS);
    }

    private static Table create(String name, List<? extends Map<String, ? extends @Nullable Object>> rows, Kind kind) {
        return new Table(
                name,
                rows.stream().map(Table::asText).toList(),
                kind,
                List.of(),
                Map.of(),
                List.of(),
                Origin.USUAL,
                /* hasSerialKey= */ false);
    }

    private static Map<String, String> asText(Map<String, ? extends @Nullable Object> row) {
        ImmutableMap.Builder<String, String> cells = ImmutableMap.builderWithExpectedSize(row.size());
        // The order of Map.of differs between JVMs, and would change the report of a replay.
        boolean isOrdered = row instanceof LinkedHashMap || row instanceof ImmutableMap;
        (isOrdered ? row : new TreeMap<String, @Nullable Object>(row)).forEach((column, value) -> {
            if (value != null) {
                cells.put(column, value.toString());
            }
        });
        return cells.buildOrThrow();
    }

    /** Declares the primary key, with which Ariadne recognizes a row after an update. */
    public Table withKey(String column, String... others) {
        return new Table(
                name,
                rows,
                kind,
                List.copyOf(Lists.asList(column, others)),
                references,
                foreignKeys,
                origin,
                hasSerialKey);
    }

    /** Declares that a column contains the primary key of a table in the same store. That key must have one column. */
    public Table withReference(String column, String table) {
        Map<String, String> all = new LinkedHashMap<>(references);
        all.put(column, table);
        return new Table(name, rows, kind, key, ImmutableMap.copyOf(all), foreignKeys, origin, hasSerialKey);
    }

    /** Declares the foreign keys that {@link #withReference} cannot express. */
    @Internal
    public Table withForeignKeys(List<ForeignKey> all) {
        return new Table(name, rows, kind, key, references, List.copyOf(all), origin, hasSerialKey);
    }

    @Internal
    public Table withOrigin(Origin source) {
        return new Table(name, rows, kind, key, references, foreignKeys, source, hasSerialKey);
    }

    @Internal
    public Table withSerialKey(boolean isSerial) {
        return new Table(name, rows, kind, key, references, foreignKeys, origin, isSerial);
    }

    @Internal
    public List<ForeignKey> foreignKeys() {
        return foreignKeys;
    }

    public String name() {
        return name;
    }

    /** Returns the rows as text, without their null values. */
    public List<Map<String, String>> rows() {
        return rows;
    }

    /** Returns the columns of the primary key, or none. */
    public List<String> key() {
        return key;
    }

    /** Returns the referenced table of each foreign key column. */
    public Map<String, String> references() {
        return references;
    }
}
