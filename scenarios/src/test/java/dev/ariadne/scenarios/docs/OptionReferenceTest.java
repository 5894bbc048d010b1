package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.option.SimOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/options.md} shows the registered options. With {@code -Ddocs.update}, the test rewrites the page's generated part instead. */
class OptionReferenceTest {
    private static final Path PAGE = Path.of("../docs/options.md");
    private static final String MARKER = "<!-- OptionReferenceTest generates the rest of this page. -->";

    @Test
    void the_reference_matches_the_registry() throws IOException {
        String page = Files.readString(PAGE);
        assertThat(page).contains(MARKER);
        String expected = page.substring(0, page.indexOf(MARKER)) + MARKER + "\n" + reference();
        if (System.getProperty("docs.update") != null) {
            Files.writeString(PAGE, expected);
        }
        assertThat(Files.readAllLines(PAGE))
                .as("docs/options.md is out of date; run this test with -Ddocs.update")
                .containsExactlyElementsOf(expected.lines().toList());
    }

    private static String reference() {
        StringBuilder text = new StringBuilder();
        for (SimOption.Scope scope : SimOption.Scope.values()) {
            if (scope != SimOption.Scope.INTERNAL) {
                text.append(
                        "\n## %s\n\nThese options apply to %s.\n\n| option | example values | effect |\n|---|---|---|\n"
                                .formatted(scope.title, scope.tests));
                Stream.of(SimOption.values())
                        .filter(option -> option.scope == scope)
                        .forEach(option -> text.append(row(option)));
            }
        }
        return text.toString();
    }

    private static String row(SimOption option) {
        String values = Stream.of(option.examples.split(" "))
                .filter(value -> !value.isEmpty())
                .map(value -> "`" + value + "`")
                .collect(Collectors.joining(", "));
        return "| `%s` | %s | %s |\n".formatted(option, values, option.description);
    }
}
