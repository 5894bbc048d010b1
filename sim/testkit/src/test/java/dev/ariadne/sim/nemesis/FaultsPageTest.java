package dev.ariadne.sim.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/plans.md} shows every fault in plan syntax. */
class FaultsPageTest {
    private static final Pattern PLANNED = Pattern.compile("`(?!reseed )([a-z-]+ [a-z-]+=[^`]*)`");

    private final String page;

    FaultsPageTest() throws IOException {
        page = Files.readString(Path.of(System.getProperty("ariadne.top", ".."), "docs/plans.md"));
    }

    @Test
    void every_fault_is_documented_with_a_valid_example() {
        List<Object> shown = PLANNED.matcher(page)
                .results()
                .<Object>map(text ->
                        FaultText.read(text.group(1).replace("\\|", "|")).getClass())
                .distinct()
                .toList();
        assertThat(shown).containsExactlyInAnyOrder((Object[]) Fault.class.getPermittedSubclasses());
    }
}
