package dev.ariadne.sim.postgres.common;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A word, literal, parameter or symbol of a statement.
 *
 * @param start the offset in the statement
 * @param depth the number of enclosing parentheses
 */
public record SqlToken(String text, int start, int depth) {
    /** All repetitions are possessive, so that long literals do not overflow the stack. */
    private static final Pattern TOKEN = Pattern.compile(
            String.join(
                    "|",
                    "(?<comment>--[^\\n]*+|/\\*.*?\\*/)",
                    "[eE]'(?:[^'\\\\]++|\\\\.|'')*+'",
                    "'(?:[^']++|'')*+'",
                    "\"(?:[^\"]++|\"\")*+\"",
                    "(?<quote>\\$(?:\\p{L}\\w*+|_\\w*+)?\\$).*?\\k<quote>",
                    "\\$\\d++",
                    "\\d++(?:\\.\\d++)?",
                    "[\\p{L}_][\\p{L}\\w$]*+",
                    "::|<=|>=|<>|!=|\\S"),
            Pattern.DOTALL);

    /** Splits a statement into tokens, without its comments. */
    public static List<SqlToken> split(String sql) {
        List<SqlToken> tokens = new ArrayList<>();
        int depth = 0;
        for (Matcher token = TOKEN.matcher(sql); token.find(); ) {
            if (token.group("comment") == null) {
                depth -= token.group().equals(")") ? 1 : 0;
                tokens.add(new SqlToken(token.group(), token.start(), depth));
                depth += token.group().equals("(") ? 1 : 0;
            }
        }
        return tokens;
    }

    /** Returns whether this is the given keyword or symbol. */
    public boolean is(String word) {
        return text.equalsIgnoreCase(word);
    }

    /** Returns the identifier as PostgreSQL reads it, or an empty string for other tokens. */
    public String name() {
        char first = text.charAt(0);
        if (first == '"' && text.length() > 1) {
            return text.substring(1, text.length() - 1);
        }
        return (Character.isLetter(first) || first == '_') && !isLiteral() ? text.toLowerCase(Locale.ROOT) : "";
    }

    public boolean isLiteral() {
        return Character.isDigit(text.charAt(0))
                || (text.length() > 1 && (text.endsWith("'") || (text.startsWith("$") && text.endsWith("$"))));
    }

    /** Returns the value of a number or of a string in single quotes. */
    String value() {
        return text.length() > 1 && text.endsWith("'")
                ? text.substring(text.indexOf('\'') + 1, text.length() - 1).replace("''", "'")
                : text;
    }

    /** Returns n for the parameter {@code $n}, or else 0. */
    int parameter() {
        return text.matches("\\$\\d{1,5}") ? Integer.parseInt(text.substring(1)) : 0;
    }

    int end() {
        return start + text.length();
    }

    /** Returns an identifier in double quotes. */
    public static String quoted(String identifier) {
        return "\"" + identifier.replace("\"", "\"\"") + "\"";
    }
}
