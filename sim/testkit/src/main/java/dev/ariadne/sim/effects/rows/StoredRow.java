package dev.ariadne.sim.effects.rows;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.text.BinaryText;
import dev.ariadne.sim.text.StrictJson;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A row as its store has it, but with a cell for each member of JSON, XML or a form, and without times. */
@SuppressWarnings("serial")
public final class StoredRow implements Serializable {
    private static final String UUID = "\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";

    /** Matches a UUID, or a long word with a digit, which may be a generated key. */
    static final Pattern TOKEN =
            Pattern.compile(UUID + "|(?<![A-Za-z0-9])(?=[A-Za-z]*+\\d)[A-Za-z0-9]{16,}+(?!-\\p{XDigit}{4}-)");

    public static final Predicate<String> IS_UUID = Pattern.compile(UUID).asMatchPredicate();
    public static final Predicate<String> IS_NUMBER =
            Pattern.compile("-?\\d+(\\.\\d+)?([eE][+-]?\\d{1,3})?").asMatchPredicate();
    public static final String TIME = "<time>";

    private static final Pattern ISO_TIME = Pattern.compile(
            "(?<![\\w-])\\d{4}-\\d\\d-\\d\\d(?:[T ]\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d+)?)?(?:Z|[+-]\\d\\d(?::?\\d\\d)?)?)?(?!\\d)");
    /** Matches the seconds since 1970, or a smaller unit, within a few years of the date at which all runs begin. */
    private static final Pattern EPOCH = Pattern.compile("1[78]\\d{8}(\\d{3}){0,3}(\\.\\d+)?");

    /** Matches a date or a time as Jackson 2 writes it by default. It omits the last fields if they are zero. */
    private static final Pattern TIME_AS_ARRAY = Pattern.compile(
            "\\[(20\\d\\d),(1[0-2]|[1-9]),([12]?\\d|3[01])(?:,(\\d\\d?),(\\d\\d?)(?:,\\d\\d?(?:,\\d{1,9})?)?)?]");

    public final String table;
    public final Table.Kind kind;
    final Table.Origin origin;

    /** The tables to which the schema lets this row refer. */
    public final Set<String> parentTables;

    /** Whether the database generates the primary key. */
    final boolean hasSerialKey;

    public final Map<String, String> cells = new LinkedHashMap<>();

    /** The columns whose format is unknown. Their values are compared as text, and may contain an amount that has no cell. */
    public final Set<String> unreadable = new TreeSet<>();

    /** The original text of each cell that contains a time. */
    public final Map<String, String> times = new LinkedHashMap<>();

    /** Stays the same when the row is updated. A row without a primary key is recognized by everything except its amounts. */
    public final String identity;

    /** The IDs of the operations that the row mentions. */
    public final Set<String> operations = new TreeSet<>();

    /** The possible keys in each cell. A short key is unique only within its table, so it has the form {@code table=7}. */
    public final SetMultimap<String, String> links = LinkedHashMultimap.create();

    /** The link with which other rows refer to this one, or an empty string. */
    public String key = "";

    /**
     * @param isIgnored selects the columns and members that the test ignores
     * @param formats null if only JSON is decoded
     */
    public StoredRow(
            String table,
            Table source,
            Map<String, String> stored,
            Predicate<String> isIgnored,
            @Nullable Formats formats) {
        this(table, source, stored, isIgnored, any -> false, formats);
    }

    /** @param isAmount selects the columns and members whose numbers only resemble times */
    StoredRow(
            String table,
            Table source,
            Map<String, String> stored,
            Predicate<String> isIgnored,
            Predicate<String> isAmount,
            @Nullable Formats formats) {
        this.table = table;
        kind = source.kind;
        origin = source.origin;
        parentTables = Set.copyOf(source.references().values());
        hasSerialKey = source.hasSerialKey;
        stored.forEach((column, value) -> {
            boolean isKey = source.key().contains(column) || source.references().containsKey(column);
            add(column, value, new Decoding(isIgnored, isAmount, isKey, isKey ? null : formats));
        });
        identity = source.key().isEmpty()
                ? Maps.filterEntries(
                                cells,
                                cell -> source.references().containsKey(cell.getKey())
                                        || !IS_NUMBER.test(cell.getValue()))
                        .toString()
                : source.key().stream().map(stored::get).collect(Collectors.joining(", "));
    }

    private record Decoding(
            Predicate<String> isIgnored,
            Predicate<String> isAmount,
            boolean isKey,
            @Nullable Formats formats) {}

    private void add(String column, String value, Decoding decoding) {
        if (decoding.isIgnored.test(column)) {
            return;
        }
        JsonElement json = parseContainer(value);
        Matcher time = TIME_AS_ARRAY.matcher(json instanceof JsonArray ? json.toString() : "");
        if (time.matches()) {
            add(column, asIso(time), decoding);
            return;
        } else if (json instanceof JsonObject object && !object.isEmpty()) {
            new TreeMap<>(object.asMap()).forEach((name, member) -> addMember(column + "/" + name, member, decoding));
        } else if (json instanceof JsonArray array && !array.isEmpty()) {
            IntStream.range(0, array.size()).forEach(i -> addMember(column + "/" + i, array.get(i), decoding));
        } else if (!decoding.isKey && EPOCH.matcher(value).matches() && !decoding.isAmount.test(column)) {
            cells.put(column, TIME);
        } else if (json != null || !addDecoded(column, value, decoding)) {
            cells.put(
                    column,
                    value.indexOf('-') < 0 ? value : ISO_TIME.matcher(value).replaceAll(TIME));
        }
        if (cells.getOrDefault(column, "").contains(TIME)) {
            times.put(column, value);
        }
    }

    /** Returns null unless a text is a JSON object or array. */
    private static @Nullable JsonElement parseContainer(String value) {
        String text = value.stripLeading();
        return text.startsWith("{") || text.startsWith("[")
                ? StrictJson.parse(text).orElse(null)
                : null;
    }

    private static String asIso(Matcher time) {
        IntFunction<String> field = group -> Strings.padStart(time.group(group), 2, '0');
        return time.group(1) + "-" + field.apply(2) + "-" + field.apply(3)
                + (time.group(4) == null ? "" : "T" + field.apply(4) + ":" + field.apply(5));
    }

    /** Adds the members of XML, a form or a request's query, and returns whether the value has any. */
    private boolean addDecoded(String column, String value, Decoding decoding) {
        if (decoding.formats == null) {
            return false;
        }
        boolean isPath = origin == Table.Origin.STUB && column.equals("path");
        boolean isBody = origin == Table.Origin.STUB && column.equals("body");
        int query = value.indexOf('?');
        // In a column, a single field such as "cn=Ann" is more likely to be a text.
        Map<String, String> members = isPath
                ? Formats.ofForm(query < 0 ? "" : value.substring(query + 1), 1)
                : decoding.formats.membersOf(value, isBody ? 1 : 2);
        if (members.isEmpty()) {
            if (isPath ? query >= 0 : isBody ? !value.isBlank() : BinaryText.isBinary(value)) {
                unreadable.add(column);
            }
            return false;
        } else if (isPath) {
            add(column, value.substring(0, query), decoding);
        }
        members.forEach((path, member) -> {
            if (IntStream.range(0, path.length())
                    .noneMatch(i ->
                            path.charAt(i) == '/' && decoding.isIgnored.test(column + "/" + path.substring(0, i)))) {
                add(column + "/" + path, member, decoding);
            }
        });
        return true;
    }

    private void addMember(String column, JsonElement member, Decoding decoding) {
        StrictJson.text(member).ifPresent(text -> add(column, text, decoding));
    }

    /** Returns the link for a match of {@link #TOKEN}. It is the same for all spellings of a UUID. */
    static String linkOf(String token) {
        String lower = Ascii.toLowerCase(token);
        return token.length() == 32 && lower.matches("\\p{XDigit}+")
                ? BinaryText.asUuid(lower)
                : IS_UUID.test(token) ? lower : token;
    }

    public static List<String> linksIn(String text) {
        return TOKEN.matcher(text).results().map(found -> linkOf(found.group())).toList();
    }
}
