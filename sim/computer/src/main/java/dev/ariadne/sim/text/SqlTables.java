package dev.ariadne.sim.text;

import com.google.common.base.Ascii;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the tables of a statement in its text. Names are compared without their schemas, their quotation marks and their case. */
public final class SqlTables {
    private static final String NAME = "([\\p{L}\\w$.\"`]+)";

    /** A write can be nested in a query, for example to return a generated key. */
    private static final Pattern WRITE = Pattern.compile("(?i)\\b(?:(insert|merge|replace)\\s+(?:\\w+\\s+)?into"
            + "|delete\\s+(?:\\w+\\s+)?from|update(?=\\s+\\S+(?:\\s+\\S+){0,2}\\s+set\\b))\\s+" + NAME);

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\w$]+");

    private SqlTables() {}

    /** Returns the table that a statement changes, or nothing for a query or a call. */
    public static Optional<String> writtenBy(String sql) {
        return WRITE.matcher(sql).results().findFirst().map(write -> simpleName(write.group(2)));
    }

    public static boolean writes(String sql, String table) {
        return writtenBy(sql).equals(Optional.of(simpleName(table)));
    }

    public static boolean insertsInto(String sql, String table) {
        return WRITE.matcher(sql).results().anyMatch(write -> write.group(1) != null && isSame(write.group(2), table));
    }

    public static boolean mentions(String sql, String table) {
        return WORD.matcher(sql).results().map(MatchResult::group).anyMatch(simpleName(table)::equalsIgnoreCase);
    }

    public static boolean isSame(String table, String other) {
        return simpleName(table).equals(simpleName(other));
    }

    private static String simpleName(String table) {
        return Ascii.toLowerCase(table.substring(table.lastIndexOf('.') + 1).replaceAll("[\"`]", ""));
    }
}
