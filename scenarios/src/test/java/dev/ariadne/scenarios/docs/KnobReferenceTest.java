package dev.ariadne.scenarios.docs;

import dev.ariadne.sim.nemesis.Knob;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/faults.md} describes each {@link Knob}. With {@code -Ddocs.update}, the test rewrites the table instead. */
class KnobReferenceTest {
    @Test
    void the_manual_matches_the_declarations_of_the_knobs() throws IOException {
        String rows = Stream.of(Knob.values()).map(KnobReferenceTest::row).collect(Collectors.joining());
        GeneratedPage.checkTable(
                "faults.md",
                getClass(),
                "| knob | effect | new run | plan without the knob |\n|---|---|---|---|\n" + rows);
    }

    private static String row(Knob knob) {
        return "| `%s` | %s | %s | %s |\n"
                .formatted(knob.label, knob.effect, knob.forNewRun.description, knob.forOldPlan.description)
                .replace("  ", " ");
    }
}
