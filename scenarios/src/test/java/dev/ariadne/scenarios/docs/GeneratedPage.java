package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks the generated part of a page of the manual. With {@code -Ddocs.update}, it rewrites that part instead. */
final class GeneratedPage {
    private GeneratedPage() {}

    static void check(String name, Class<?> generator, String generated) throws IOException {
        check(
                name,
                "<!-- " + generator.getSimpleName() + " generates the rest of this page. -->\n",
                generated,
                "(?s).*");
    }

    /** Checks a table in the middle of a page. */
    static void checkTable(String name, Class<?> generator, String table) throws IOException {
        check(name, "<!-- " + generator.getSimpleName() + " generates this table. -->\n\n", table, "(\\|.*\n)*");
    }

    /** @param old matches the generated text, which follows the marker */
    private static void check(String name, String marker, String generated, String old) throws IOException {
        Path file = DocumentedBlock.TOP.resolve("docs").resolve(name);
        String page = Files.readString(file);
        assertThat(page).contains(marker);
        String expected = page.replaceFirst(Pattern.quote(marker) + old, Matcher.quoteReplacement(marker + generated));
        if (System.getProperty("docs.update") != null) {
            Files.writeString(file, expected);
        }
        assertThat(Files.readAllLines(file))
                .as("docs/%s is out of date; run this test with -Ddocs.update", name)
                .containsExactlyElementsOf(expected.lines().toList());
    }
}
