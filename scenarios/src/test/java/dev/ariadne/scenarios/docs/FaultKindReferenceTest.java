package dev.ariadne.scenarios.docs;

import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.KindInfo;
import java.io.IOException;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/faults.md} describes each {@link FaultKind}. With {@code -Ddocs.update}, the test rewrites the table instead. */
class FaultKindReferenceTest {
    @Test
    void the_manual_matches_the_table_of_kinds() throws IOException {
        String rows = KindInfo.all().stream().map(FaultKindReferenceTest::row).collect(Collectors.joining());
        GeneratedPage.checkTable(
                "faults.md",
                getClass(),
                "| `FaultKind` | effect | needs | sweep | usual |\n|---|---|---|---|---|\n" + rows);
    }

    private static String row(KindInfo info) {
        String need = switch (info.need()) {
            case NOTHING -> "";
            case SERVER -> "server";
            case LINK -> "link";
            case TWO_SERVERS -> "two servers";
            case ROLE -> "two servers, `targeting`";
            case SCENARIO -> "built-in scenario";
        };
        String usual = switch (info.usual()) {
            case ALWAYS -> "always";
            case WITH_PEERS -> "with peers";
            case WITH_FILES -> "with files";
            case NEVER -> "";
        };
        String places = info.places().stream()
                .map(place -> place.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", "));
        return "| `%s` | %s | %s | %s | %s |\n"
                .formatted(info.kind(), info.effect(), need, places, usual)
                .replace("  ", " ");
    }
}
