package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Keeps the README and the manual short enough to read. Words are counted as {@code wc -w} counts them. */
class ManualSizeTest {
    private static final Pattern WORD = Pattern.compile("\\S+");

    @Test
    void readme_has_at_most_900_words() throws IOException {
        assertThat(words(Path.of("../README.md")))
                .as("words of the README; move details to the manual")
                .isBetween(1L, 900L);
    }

    @Test
    void manual_has_at_most_42_pages_and_50_000_words() throws IOException {
        List<Path> pages = DocumentedBlock.pages().stream()
                .filter(page -> page.startsWith("../docs"))
                .toList();
        long words = 0;
        for (Path page : pages) {
            words += words(page);
        }
        assertThat(pages).hasSizeBetween(1, 42);
        assertThat(words).as("words of docs/*.md; remove as much as you add").isLessThanOrEqualTo(50_000);
    }

    private static long words(Path page) throws IOException {
        return WORD.matcher(Files.readString(page)).results().count();
    }
}
