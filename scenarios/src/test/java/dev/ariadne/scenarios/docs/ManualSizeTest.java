package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Keeps the README short enough to read. Words are counted as {@code wc -w} counts them. */
class ManualSizeTest {
    private static final Pattern WORD = Pattern.compile("\\S+");

    @Test
    void readme_has_at_most_700_words() throws IOException {
        assertThat(words(Path.of("../README.md")))
                .as("words of the README; move details to the manual")
                .isBetween(1L, 700L);
    }

    private static long words(Path page) throws IOException {
        return WORD.matcher(Files.readString(page)).results().count();
    }
}
