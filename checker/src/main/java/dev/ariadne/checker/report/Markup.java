package dev.ariadne.checker.report;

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
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '&' -> out.append("&amp;");
                case '"' -> out.append("&quot;");
                case '\'' -> out.append("&#39;");
                default -> {
                    boolean belongs = (c >= ' ' && c < 0x7f) || (c > 0x9f && c < 0xfffe);
                    boolean pair = Character.isHighSurrogate(c)
                            && i + 1 < text.length()
                            && Character.isLowSurrogate(text.charAt(i + 1));
                    if (pair) {
                        out.append(c).append(text.charAt(++i));
                    } else if (belongs && !Character.isSurrogate(c)) {
                        out.append(c);
                    } else {
                        out.append(String.format("\\u%04x", (int) c));
                    }
                }
            }
        }
        return out.toString();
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
