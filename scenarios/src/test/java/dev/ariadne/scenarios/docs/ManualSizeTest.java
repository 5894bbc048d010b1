package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keeps the manual short enough to read. Words are counted as {@code wc -w} counts them. */
class ManualSizeTest {
    private static final Pattern WORD = Pattern.compile("\\S+");

    @ParameterizedTest
    @CsvSource({"README.md, 700", "docs/guide.md, 2000", "CHANGELOG.md, 2200", "CONTRIBUTING.md, 2200"})
    void page_keeps_its_limit(String page, long limit) throws IOException {
        assertThat(words(Path.of("..", page))).as("words of %s", page).isBetween(1L, limit);
    }

    @Test
    void manual_has_at_most_42_pages_and_48000_words() throws IOException {
        List<Path> pages = DocumentedBlock.pages().stream()
                .filter(page -> page.startsWith(DocumentedBlock.TOP.resolve("docs")))
                .toList();
        long words = 0;
        for (Path page : pages) {
            words += words(page);
        }
        assertThat(pages).hasSizeBetween(1, 42);
        assertThat(words).as("words of the manual; omit details").isLessThanOrEqualTo(48_000);
    }

    private static long words(Path page) throws IOException {
        return WORD.matcher(Files.readString(page)).results().count();
    }
}
