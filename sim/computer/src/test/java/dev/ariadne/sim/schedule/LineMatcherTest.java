package dev.ariadne.sim.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.agent.bytecode.MethodLines;
import dev.ariadne.sim.agent.bytecode.MethodLines.Line;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineMatcherTest {
    /** Returns a method that has one line for each letter. */
    private static MethodLines method(String className, String name, int firstLine, String letters) {
        return new MethodLines(
                className,
                name,
                IntStream.range(0, letters.length())
                        .mapToObj(i -> new Line(firstLine + i, letters.charAt(i)))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "abcd, 1 2 3 4",
        "abxcd, 1 2 100052 3 4",
        "acd, 1 3 4",
        "acbd, 1 3 2 4",
        "axcd, 1 2 3 4",
        "axycd, 1 100051 100052 3 4"
    })
    void lines_keep_their_numbers_and_new_lines_get_unused_ones(String edited, String numbers) {
        MethodLines current = method("A", "pay", 50, edited);

        assertThat(LineMatcher.match(List.of(current), List.of(method("A", "pay", 1, "abcd")))
                        .get(current)
                        .lines())
                .map(line -> Integer.toString(line.number()))
                .containsExactly(numbers.split(" ", -1));
    }

    @Test
    void lambdas_and_anonymous_classes_are_matched_by_their_code() {
        MethodLines added = method("A$2", "lambda$run$0", 10, "xy");
        MethodLines moved = method("A$2", "lambda$run$1", 20, "ab");
        MethodLines old = method("A$1", "lambda$run$0", 10, "ab");

        assertThat(LineMatcher.match(List.of(added, moved), List.of(old))).isEqualTo(Map.of(moved, old));
    }
}
