package dev.ariadne.scenarios.docs;

import dev.ariadne.sim.option.SimOption;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/options.md} shows the registered options. With {@code -Ddocs.update}, the test rewrites the page's generated part instead. */
class OptionReferenceTest {
    private static final String TABLE_HEAD = "| option | example values | effect |\n|---|---|---|\n";

    @Test
    void the_reference_matches_the_registry() throws IOException {
        GeneratedPage.check("options.md", getClass(), reference());
    }

    private static String reference() {
        StringBuilder text = new StringBuilder();
        for (SimOption.Scope scope : SimOption.Scope.values()) {
            if (scope != SimOption.Scope.INTERNAL) {
                text.append("\n## %s\n\nThese options apply to %s.\n\n".formatted(scope.title, scope.tests))
                        .append(TABLE_HEAD);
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
