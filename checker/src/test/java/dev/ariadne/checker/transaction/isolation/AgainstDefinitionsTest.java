package dev.ariadne.checker.transaction.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.Samples;
import dev.ariadne.checker.transaction.history.ObjectKind;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks small random histories. {@code -Dfuzz.transactions} sets their number. */
class AgainstDefinitionsTest {
    @ParameterizedTest
    @EnumSource
    @Tag("sampled")
    void models_and_cycles_are_as_defined(ObjectKind kind) {
        long count = Long.getLong("fuzz.transactions", Samples.count(2_000));
        assertThat(LongStream.range(0, count)
                        .parallel()
                        .mapToObj(seed -> AgainstDefinitions.disagreement(kind, seed))
                        .filter(wrong -> wrong != null)
                        .findFirst())
                .isEmpty();
    }
}
