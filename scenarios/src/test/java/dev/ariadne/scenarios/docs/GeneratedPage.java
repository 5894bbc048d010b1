package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks the generated part of a page of the manual. With {@code -Ddocs.update}, it rewrites that part instead. */
final class GeneratedPage {
    private GeneratedPage() {}

    static void check(String name, Class<?> generator, String generated) throws IOException {
        Path file = Path.of("../docs", name);
        String marker = "<!-- " + generator.getSimpleName() + " generates the rest of this page. -->\n";
        String page = Files.readString(file);
        assertThat(page).contains(marker);
        String expected = page.substring(0, page.indexOf(marker)) + marker + generated;
        if (System.getProperty("docs.update") != null) {
            Files.writeString(file, expected);
        }
        assertThat(Files.readAllLines(file))
                .as("docs/%s is out of date; run this test with -Ddocs.update", name)
                .containsExactlyElementsOf(expected.lines().toList());
    }
}
