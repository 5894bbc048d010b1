package dev.ariadne.scenarios.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.lab.bench.GrowthTable.Feature;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

class GrowthTableTest {
    private long nanos;

    @Test
    void quadratic_cost_is_named_and_linear_cost_is_not() {
        StringWriter text = new StringWriter();
        List<Feature> features = List.of(
                new Feature("linear", 5, size -> () -> nanos += 1_000_000L * size),
                new Feature("quadratic", 5, size -> () -> nanos += 1_000_000L * size * size));

        assertThat(new GrowthTable(new PrintWriter(text), () -> nanos).print(features, 1))
                .containsExactly("the cost grows too fast for quadratic");
        assertThat(text.toString()).containsPattern("linear +5 +5.0 +50.0 +10.0\\Rquadratic +5 +25.0 +2,500.0 +100.0");
    }

    @Test
    void page_is_named_if_it_costs_more_than_twice_its_run_at_either_size() {
        List<Feature> features = List.of(
                pageOf("cheap", size -> 2 * size),
                pageOf("small", size -> size + 10),
                pageOf("large", size -> 3 * size - 5));

        assertThat(new GrowthTable(new PrintWriter(new StringWriter()), () -> nanos).print(features, 1))
                .containsExactly(
                        "the page of small costs more than 2 times as much as its run",
                        "the page of large costs more than 2 times as much as its run");
    }

    private Feature pageOf(String name, IntUnaryOperator millis) {
        return new Feature(name, 5, size -> () -> nanos += 1_000_000L * size)
                .page(size -> () -> nanos += 1_000_000L * millis.applyAsInt(size));
    }
}
