package dev.ariadne.checker.edn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonParserTest {
    @Test
    void integers_are_exact_and_differ_from_decimals() {
        assertThat(JsonParser.parseOne(
                        "in", "[9007199254740993,-9223372036854775808,9223372036854775808,1,1.0,1e2,-0]"))
                .isEqualTo(List.of(9007199254740993L, Long.MIN_VALUE, BigInteger.TWO.pow(63), 1L, 1.0, 100.0, 0L));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{} {}", "[1] x", "1 2", "{}}", "// remark\n1", "NaN"})
    void text_must_be_exactly_one_value(String text) {
        assertThatThrownBy(() -> JsonParser.parseOne("in", text))
                .isInstanceOf(EdnException.class)
                .hasMessageMatching("in:1:\\d+: .*JSON.*");
    }

    @Test
    void lone_surrogate_is_written_as_an_escape() {
        assertThat(JsonWriter.print("\ud800 \ud83d\ude00")).isEqualTo("\"\\ud800 \ud83d\ude00\"");
    }
}
