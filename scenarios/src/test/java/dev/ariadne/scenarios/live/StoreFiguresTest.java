package dev.ariadne.scenarios.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.live.LoadGenerator.Load;
import dev.ariadne.scenarios.live.StoreFigures.Case;
import dev.ariadne.scenarios.live.StoreFigures.Measured;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class StoreFiguresTest {
    private final StoreFigures figures = new StoreFigures();

    @Test
    void ratios_are_of_the_same_round_and_of_what_both_stores_do() {
        add(new Case("ours", "put", 64), 900, 200, 400);
        add(new Case("theirs", "put", 64), 300, 100, 50);
        add(new Case("ours", "lease get", 64), 1, 2, 3);
        StringWriter text = new StringWriter();
        figures.printMedians(new PrintWriter(text));
        figures.printRatios("ours", "theirs", new PrintWriter(text));
        assertThat(text.toString().replaceAll("\\s+", " "))
                .contains("ours put 64 400 ", "theirs put 64 100 ")
                .endsWith("ours / theirs clients median rounds put 64 3.00 3.00 2.00 8.00 ");
    }

    private void add(Case what, long... perSecond) {
        for (long operations : perSecond) {
            figures.add(what, new Measured(new Load(operations, 0, 1, new Histogram(3)), new ProcessCost(0, 0)));
        }
    }
}
