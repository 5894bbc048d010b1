package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that every message quoted in {@code docs/troubleshooting.md} still occurs in the sources. */
class TroubleshootingPageTest {
    private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| (`[^|]*) \\|");
    private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");

    /** Matches the seam between two concatenated string literals. */
    private static final Pattern SEAM = Pattern.compile("\"\\s+\\+\\s+\"");

    @Test
    void every_quoted_message_exists() throws IOException {
        StringBuilder sources = new StringBuilder();
        for (String module : List.of("sim", "checker")) {
            try (Stream<Path> files = Files.find(Path.of("..", module), 20, (file, attributes) -> isSource(file))) {
                for (Path file : files.toList()) {
                    sources.append(SEAM.matcher(Files.readString(file)).replaceAll(""));
                }
            }
        }
        List<String> quoted = FIRST_CELL
                .matcher(Files.readString(Path.of("../docs/troubleshooting.md")))
                .results()
                .flatMap(cell -> QUOTED.matcher(cell.group(1)).results())
                .map(message -> message.group(1))
                .toList();
        assertThat(quoted)
                .isNotEmpty()
                .filteredOn(message -> sources.indexOf(message) < 0)
                .as("messages that the sources do not contain")
                .isEmpty();
    }

    private static boolean isSource(Path file) {
        return file.toString().endsWith(".java")
                && file.toString().replace('\\', '/').contains("/src/main/");
    }
}
