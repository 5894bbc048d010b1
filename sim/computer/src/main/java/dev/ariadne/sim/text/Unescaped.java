package dev.ariadne.sim.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A text without one level of the escapes of URLs, JSON, XML and dumps. An escaped byte becomes the character with its number. */
final class Unescaped {
    private static final Pattern ESCAPE = Pattern.compile(
            "(?:%|\\\\x)(\\p{XDigit}{2})|\\\\u(\\p{XDigit}{4})|<(\\p{XDigit}{2})>"
                    + "|&#x(\\p{XDigit}{1,4});|&#(?<decimal>\\d{1,4});|&(?<entity>amp|lt|gt|quot|apos);|\\\\(?<letter>[nrt]|\\p{Punct})");

    final String text;

    /** The position of each character in the original text, followed by that text's length. */
    private final int[] origins;

    Unescaped(String original) {
        StringBuilder plain = new StringBuilder(original.length());
        origins = new int[original.length() + 1];
        Matcher escape = ESCAPE.matcher(original);
        for (int at = 0; at < original.length(); ) {
            origins[plain.length()] = at;
            char next = original.charAt(at);
            boolean isEscape =
                    beginsEscape(next) && escape.region(at, original.length()).lookingAt();
            plain.append(isEscape ? decode(escape) : next);
            at = isEscape ? escape.end() : at + 1;
        }
        origins[plain.length()] = original.length();
        text = plain.toString();
    }

    static boolean mayHaveEscapes(String text) {
        return text.indexOf('%') >= 0 || text.indexOf('\\') >= 0 || text.indexOf('&') >= 0 || text.indexOf('<') >= 0;
    }

    private static boolean beginsEscape(char next) {
        return next == '%' || next == '\\' || next == '&' || next == '<';
    }

    int originOf(int position) {
        return origins[position];
    }

    private static char decode(Matcher escape) {
        for (int group = 1; group <= 5; group++) {
            if (escape.start(group) >= 0) {
                return (char) Integer.parseInt(escape.group(group), escape.start("decimal") >= 0 ? 10 : 16);
            }
        }
        String name = escape.group(escape.start("entity") >= 0 ? "entity" : "letter");
        return switch (name) {
            case "amp" -> '&';
            case "lt" -> '<';
            case "gt" -> '>';
            case "quot" -> '"';
            case "apos" -> '\'';
            case "n" -> '\n';
            case "r" -> '\r';
            case "t" -> '\t';
            default -> name.charAt(0);
        };
    }
}
