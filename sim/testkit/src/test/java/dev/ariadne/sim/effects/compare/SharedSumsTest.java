package dev.ariadne.sim.effects.compare;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Row;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class SharedSumsTest {
    private static Counts randomCounts(Random random, int bound) {
        return Counts.sum(Stream.of("a", "b")
                .map(table ->
                        Map.entry(Row.whole(table, Map.of()), BigDecimal.valueOf(random.nextInt(-bound, bound + 1)))));
    }

    @Property(tries = 100)
    void verdict_equals_that_of_trying_every_choice(@ForAll Random random) {
        List<List<Counts>> operations = Stream.generate(() -> Stream.generate(() -> randomCounts(random, 2))
                        .limit(random.nextInt(1, 4))
                        .toList())
                .limit(5)
                .toList();
        Counts actual = randomCounts(random, 3);
        SharedSums sums = new SharedSums(actual);
        operations.forEach(sums::addOneOf);

        assertThat(sums.excess().isEmpty())
                .isEqualTo(Lists.cartesianProduct(operations).stream()
                        .anyMatch(choice -> choice.stream()
                                .reduce(Counts.NONE, Counts::plus)
                                .equals(actual)));
    }
}
