package dev.ariadne.kvstore.cli;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The syntax of the text after a setting's equals sign: a value, which may be quoted, and an optional comment. */
final class SettingText {
    private static final String COMMENT = "(?s:(?:#|;|//).*)";
    private static final Pattern QUOTED = Pattern.compile("([\"'])(.*?)\\1\\s*(?:" + COMMENT + ")?");
    private static final Pattern TRAILING_COMMENT = Pattern.compile("\\s+" + COMMENT);

    /** Matches a marker that does not follow a space but looks like the start of a comment, as in "a# b" or "#b". */
    private static final Pattern AMBIGUOUS = Pattern.compile("^[#;]|(?:#|;|//)\\s");

    /** Matches a semicolon between addresses. As a comment, it would silently remove members from the cluster. */
    private static final Pattern ADDRESS_LIST = Pattern.compile("[^#;]+:\\d+/?\\s+;\\s*\\S+:\\d");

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
        boolean isUnclear =
                AMBIGUOUS.matcher(value).find() || ADDRESS_LIST.matcher(text).lookingAt();
        return isUnclear ? Optional.empty() : Optional.of(value);
    }

    /** Returns the value that version 0.6 read from the text. That version kept comments and single quotes. */
    static String literal(String text) {
        boolean isQuoted = text.length() >= 2 && text.startsWith("\"") && text.endsWith("\"");
        return isQuoted ? text.substring(1, text.length() - 1) : text;
    }

    /**
     * Returns the longest existing part of the {@link #literal} path, if that part includes a comment marker or a quote.
     * A node may have its data in such a directory, or be meant to create it there, as in "/mnt/Disk #2/data".
     */
    static Optional<Path> existingLiteralPath(String text) {
        if (value(text).equals(Optional.of(literal(text)))) {
            return Optional.empty();
        }
        try {
            Path whole = Path.of(literal(text));
            return Stream.iterate(whole, Objects::nonNull, Path::getParent)
                    .filter(path -> path.equals(whole) || !isPlain(path.toString()))
                    .filter(path -> Files.exists(path, LinkOption.NOFOLLOW_LINKS))
                    .findFirst();
        } catch (InvalidPathException notAPath) {
            return Optional.empty();
        }
    }

    private static boolean isPlain(String text) {
        return value(text).equals(Optional.of(text));
    }

    /** Returns a text that is read as the given value. */
    static String of(String value) {
        return isPlain(value) ? value : '"' + value + '"';
    }
}
