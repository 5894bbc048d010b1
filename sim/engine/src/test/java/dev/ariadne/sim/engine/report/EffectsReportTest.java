package dev.ariadne.sim.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dev.ariadne.sim.effects.compare.EffectsSummary;
import dev.ariadne.sim.effects.compare.EffectsSummary.Changes;
import dev.ariadne.sim.observe.RowChange;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EffectsReportTest {
    private static Changes changes(RowChange... owned) {
        return new Changes(List.of(owned), List.of(), List.of());
    }

    @Test
    void wide_row_follows_its_count_and_is_folded_and_shown_once() {
        Map<String, String> cells =
                Maps.toMap(IntStream.range(0, 30).mapToObj(i -> "doc/field" + i).toList(), any -> "x");
        String note = "A long note. ".repeat(9);
        var request = new EffectsSummary.OfRequest(
                "POST /tickets",
                "returned 200",
                changes(
                        new RowChange("user", "note", "user.note", ImmutableMap.of(), "null", note),
                        new RowChange("ticket", "", "ticket", cells, "0 rows", "1 row")),
                "returned 200",
                changes(new RowChange("ticket", "", "ticket", cells, "1 row", "2 rows")));
        EffectsReport report = new EffectsReport();
        report.add(
                new EffectsSummary("user", List.of(request), ImmutableMap.of(), ImmutableMap.of(), List.of(), 1, 0),
                () -> "");

        assertThat(report.html())
                .containsSubsequence(
                        "<code>0 rows</code> → <code>1 row</code>",
                        "doc/field3=",
                        "<summary>26 more values</summary>",
                        "doc/field4=",
                        "user.note",
                        "…</code></summary><code>" + note,
                        "Its repetition",
                        "<code>2 rows</code>",
                        "the same values as above")
                .containsOnlyOnce("doc/field0=");
    }
}
