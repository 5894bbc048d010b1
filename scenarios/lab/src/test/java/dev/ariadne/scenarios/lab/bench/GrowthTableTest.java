package dev.ariadne.scenarios.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.lab.bench.GrowthTable.Feature;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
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
                .containsExactly("quadratic");
        assertThat(text.toString()).containsPattern("linear +5 +5.0 +50.0 +10.0\\Rquadratic +5 +25.0 +2,500.0 +100.0");
    }
}
