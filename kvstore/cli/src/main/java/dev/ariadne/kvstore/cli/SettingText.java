package dev.ariadne.kvstore.cli;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The syntax of the text after a setting's equals sign: a value, which may be quoted, and an optional comment. */
final class SettingText {
    private static final String COMMENT = "(?s:(?:#|;|//).*)";
    private static final Pattern QUOTED = Pattern.compile("([\"'])(.*?)\\1\\s*(?:" + COMMENT + ")?");
    private static final Pattern TRAILING_COMMENT = Pattern.compile("\\s+" + COMMENT);

    /** Matches a marker that does not follow a space but looks like the start of a comment, as in "a# b" or "#b". */
    private static final Pattern AMBIGUOUS = Pattern.compile("^(?:#|;|//\\s)|[#;]\\s");

    private SettingText() {}

    static boolean isComment(String line) {
        return line.matches(COMMENT);
    }

    /** Returns the value without its quotes and its comment, or nothing if it is unclear where the value ends. */
    static Optional<String> value(String text) {
        Matcher quoted = QUOTED.matcher(text);
        if (quoted.matches()) {
            return Optional.of(quoted.group(2));
        }
        String value = TRAILING_COMMENT.matcher(text).replaceFirst("");
        return AMBIGUOUS.matcher(value).find() ? Optional.empty() : Optional.of(value);
    }

    /**
     * Returns the path that version 0.6 read from the text, if that path exists and differs from {@link #value}. That
     * version kept comments and single quotes, so a node may have its data in a directory whose name includes them.
     */
    static Optional<String> existingLiteralPath(String text) {
        boolean isQuoted = text.length() >= 2 && text.startsWith("\"") && text.endsWith("\"");
        String literal = isQuoted ? text.substring(1, text.length() - 1) : text;
        try {
            boolean differs = !value(text).equals(Optional.of(literal));
            return differs && Files.exists(Path.of(literal), LinkOption.NOFOLLOW_LINKS)
                    ? Optional.of(literal)
                    : Optional.empty();
        } catch (InvalidPathException notAPath) {
            return Optional.empty();
        }
    }

    /** Returns a text that is read as the given value. */
    static String of(String value) {
        return value(value).equals(Optional.of(value)) ? value : '"' + value + '"';
    }
}
