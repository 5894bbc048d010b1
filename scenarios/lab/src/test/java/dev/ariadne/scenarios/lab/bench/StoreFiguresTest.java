package dev.ariadne.scenarios.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.ariadne.scenarios.lab.bench.LoadGenerator.Load;
import dev.ariadne.scenarios.lab.bench.StoreFigures.Case;
import dev.ariadne.scenarios.lab.bench.StoreFigures.Measured;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class StoreFiguresTest {
    private final StoreFigures figures = new StoreFigures();

    @Test
    void ratios_compare_the_same_round_and_only_shared_operations() {
        add(new Case("ours", "put", 64), 900, 200, 400);
        add(new Case("theirs", "put", 64), 300, 100, 50);
        add(new Case("ours", "lease get", 64), 1, 2, 3);
        StringWriter text = new StringWriter();
        figures.printMedians(new PrintWriter(text));
        figures.printRatios("ours", "theirs", new PrintWriter(text));
        assertThat(text.toString().replaceAll("\\s+", " "))
                .contains("ours put 64 400 ", "theirs put 64 100 ")
                .endsWith(
                        "ours / theirs clients per s: median (rounds) p99 put 64 3.00 (3.00 2.00 8.00) 0.33 (0.33 0.50 0.12) ");
    }

    @Test
    void a_latency_is_compared_with_the_syncs_of_its_round() {
        Case put = new Case("ours", "put", 1);
        add(put, 1_000, 2_000, 500);
        StringWriter text = new StringWriter();
        figures.printBySyncs(put, List.of(1.0, 1.0, 0.5), new PrintWriter(text));
        assertThat(text.toString().strip()).endsWith("two syncs with three concurrent writers: 0.50 (0.50 0.25 2.00)");
    }

    @Test
    void results_of_turns_are_summed() {
        Measured both = second(1_000).plus(second(100));
        assertThat(both.load().perSecond()).isEqualTo(550);
        assertThat(both.load().millis(50)).isCloseTo(1, within(0.01));
        assertThat(both.load().millis(99)).isCloseTo(10, within(0.01));
        assertThat(both.cost()).isEqualTo(new ProcessCost(2, 6));
    }

    private void add(Case what, long... perSecond) {
        for (long operations : perSecond) {
            figures.add(what, second(operations));
        }
    }

    /** Returns the result of one client that runs for one second. */
    private static Measured second(long operations) {
        Histogram latencies = new Histogram(3);
        latencies.recordValueWithCount(1_000_000_000 / operations, operations);
        return new Measured(new Load(operations, 0, 1, latencies), new ProcessCost(1, 3));
    }
}
