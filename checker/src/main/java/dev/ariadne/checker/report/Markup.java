package dev.ariadne.checker.report;

import com.google.common.html.HtmlEscapers;
import com.google.common.io.Resources;
import dev.ariadne.checker.edn.JsonWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Escapes text and data for HTML and SVG, and loads the page's resources. */
final class Markup {
    private static final Pattern UNSAFE_IN_SCRIPT = Pattern.compile("[<>&]|[^ -~]");

    private Markup() {}

    /** Escapes text for element content or a quoted attribute. Characters that XML forbids become Unicode escapes. */
    static String escape(String text) {
        StringBuilder out = new StringBuilder();
        HtmlEscapers.htmlEscaper()
                .escape(text)
                .codePoints()
                .forEach(c -> out.append(isPrintable(c) ? Character.toString(c) : String.format("\\u%04x", c)));
        return out.toString();
    }

    private static boolean isPrintable(int c) {
        return !Character.isISOControl(c) && Character.getType(c) != Character.SURROGATE && c != 0xfffe && c != 0xffff;
    }

    /** Returns a value as JSON in ASCII without {@code <}, {@code >} or {@code &}, so it is safe inside a script element. */
    static String json(@Nullable Object value) {
        return UNSAFE_IN_SCRIPT
                .matcher(JsonWriter.print(value))
                .replaceAll(
                        match -> String.format("\\\\u%04x", (int) match.group().charAt(0)));
    }

    /** Returns the content of a resource in this package. */
    static String resource(String name) {
        try {
            return Resources.toString(Resources.getResource(Markup.class, name), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
