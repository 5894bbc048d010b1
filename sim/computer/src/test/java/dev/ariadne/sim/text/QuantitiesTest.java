package dev.ariadne.sim.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuantitiesTest {
    @ParameterizedTest
    @ValueSource(longs = {0, 7, 999, 1_000, 123_456, 1_002_003, 999_999_999, 1_234_000_056_789L, Long.MAX_VALUE})
    void numbers_look_like_those_of_the_jdks_formatter(long n) {
        assertThat(Quantities.count(n, "run")).isEqualTo(String.format(Locale.ROOT, "%,d runs", n));
        assertThat(Quantities.count(-n, "run")).isEqualTo(String.format(Locale.ROOT, "%,d runs", -n));
        assertThat(Quantities.millis(n))
                .isEqualTo(String.format(Locale.ROOT, "%,d.%03d", n / 1_000_000, n / 1_000 % 1_000));
        assertThat(Quantities.seconds(n))
                .isEqualTo(String.format(Locale.ROOT, "%d.%03d s", n / 1_000_000_000, n / 1_000_000 % 1_000));
    }
}
