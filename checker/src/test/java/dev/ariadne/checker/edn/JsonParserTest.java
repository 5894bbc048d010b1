package dev.ariadne.checker.edn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.GsonBuilder;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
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

    /** The parser predicts names and has short cuts within its buffer, so the text varies its layout and exceeds that buffer. */
    @Test
    void random_values_are_parsed_as_they_were_written() {
        Random random = new Random(1);
        List<Object> values =
                Stream.generate(() -> value(random, 0)).limit(20_000).toList();
        for (GsonBuilder builder : List.of(new GsonBuilder(), new GsonBuilder().setPrettyPrinting())) {
            byte[] text = builder.create().toJson(values).getBytes(StandardCharsets.UTF_8);
            assertThat(new JsonParser(TextSource.of("in", new ByteArrayInputStream(text))).next())
                    .isEqualTo(values);
        }
    }

    private static Object value(Random random, int depth) {
        List<String> words = List.of("", "a", "ab", "a\"b", "a\\", "é\n", "a\":");
        return switch (random.nextInt(depth < 3 ? 7 : 4)) {
            case 0 -> random.nextLong() >> random.nextInt(64);
            case 1 -> words.get(random.nextInt(words.size()));
            case 2 -> random.nextBoolean();
            case 3 -> random.nextGaussian();
            case 4 ->
                Stream.generate(() -> value(random, depth + 1))
                        .limit(random.nextInt(4))
                        .toList();
            default -> {
                Map<String, Object> members = new LinkedHashMap<>();
                for (int i = random.nextInt(4); i > 0; i--) {
                    members.put(words.get(random.nextInt(words.size())), value(random, depth + 1));
                }
                yield members;
            }
        };
    }

    @Test
    void lone_surrogate_is_written_as_an_escape() {
        assertThat(JsonWriter.print("\ud800 \ud83d\ude00")).isEqualTo("\"\\ud800 \ud83d\ude00\"");
    }
}
