package dev.ariadne.sim.effects.rows;

import com.google.common.base.Ascii;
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
import java.util.function.Predicate;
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
    private static final Pattern EPOCH = Pattern.compile("\\d{10,}(\\.\\d+)?");

    public final String table;
    public final Table.Kind kind;
    final Table.Origin origin;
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
        this.table = table;
        kind = source.kind;
        origin = source.origin;
        stored.forEach((column, value) -> {
            boolean isKey = source.key().contains(column) || source.references().containsKey(column);
            add(column, value, new Decoding(isIgnored, isKey ? null : formats));
        });
        identity = source.key().isEmpty()
                ? Maps.filterEntries(cells, cell -> !isAmount(cell.getKey(), cell.getValue()))
                        .toString()
                : source.key().stream().map(stored::get).collect(Collectors.joining(", "));
    }

    public static boolean isAmount(String column, String value) {
        return IS_NUMBER.test(value) && !Ascii.toLowerCase(column).matches("(.*[_/])?id_?") && !column.endsWith("Id");
    }

    private record Decoding(
            Predicate<String> isIgnored, @Nullable Formats formats) {}

    private void add(String column, String value, Decoding decoding) {
        if (decoding.isIgnored.test(column)) {
            return;
        }
        JsonElement json = value.startsWith("{") || value.startsWith("[")
                ? StrictJson.parse(value).orElse(null)
                : null;
        if (json instanceof JsonObject object && !object.isEmpty()) {
            new TreeMap<>(object.asMap()).forEach((name, member) -> addMember(column + "/" + name, member, decoding));
        } else if (json instanceof JsonArray array && !array.isEmpty()) {
            IntStream.range(0, array.size()).forEach(i -> addMember(column + "/" + i, array.get(i), decoding));
        } else if (EPOCH.matcher(value).matches() && Vocabulary.TIME.matchesColumn(column)) {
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
