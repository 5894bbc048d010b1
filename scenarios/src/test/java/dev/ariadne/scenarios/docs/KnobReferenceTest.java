package dev.ariadne.scenarios.docs;

import dev.ariadne.sim.nemesis.Knob;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/plans.md} describes each {@link Knob} that users may edit. With {@code -Ddocs.update}, the test rewrites the table instead. */
class KnobReferenceTest {
    private static final List<Knob> EDITABLE = List.of(
            Knob.FILESYSTEM, Knob.SCHEDULING, Knob.DENSE_RUN, Knob.DATA_RACES, Knob.RACE_DETECTOR, Knob.VARIATION);

    @Test
    void the_manual_matches_the_declarations_of_the_knobs() throws IOException {
        String rows = EDITABLE.stream().map(KnobReferenceTest::row).collect(Collectors.joining());
        GeneratedPage.checkTable("plans.md", getClass(), "| knob | effect | default |\n|---|---|---|\n" + rows);
    }

    private static String row(Knob knob) {
        return "| `%s` | %s | %s |\n"
                .formatted(knob.label, knob.effect, knob.byDefault.description)
                .replace("  ", " ");
    }
}
