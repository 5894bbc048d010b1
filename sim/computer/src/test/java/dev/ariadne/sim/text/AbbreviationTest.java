package dev.ariadne.sim.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AbbreviationTest {
    private static String numbered(String format, int count, String separator) {
        return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining(separator));
    }

    @Test
    void short_texts_and_unbalanced_brackets_are_unchanged() {
        for (String text : new String[] {"expected: [1, 2, 3] but was: {a=1}", "range [0, 5) ]}", "{[", "$1 \\"}) {
            assertThat(Abbreviation.of(text)).containsExactly(text);
            assertThat(Abbreviation.omitsSomething(text)).isFalse();
        }
    }

    @Test
    void collection_with_one_element_per_line_becomes_one_line() {
        String text = "\nExpecting:\n  [" + numbered("\"note %d\"", 100, ",\n    ") + "]\nto be empty\n";
        assertThat(Abbreviation.of(text))
                .containsExactly(
                        "Expecting:",
                        "  [\"note 0\", \"note 1\", \"note 2\", ... 95 more ..., \"note 98\", \"note 99\"]",
                        "to be empty");
        assertThat(Abbreviation.omitsSomething(text)).isTrue();
    }

    @Test
    void nested_collections_count_their_own_elements() {
        assertThat(Abbreviation.of("{" + numbered("k%d=[a, b]", 20, ", ") + "}"))
                .containsExactly("{k0=[a, b], k1=[a, b], k2=[a, b], ... 15 more ..., k18=[a, b], k19=[a, b]}");
    }

    @Test
    void long_text_keeps_its_first_and_last_lines() {
        assertThat(Abbreviation.of(numbered("line %d", 100, "\n")))
                .hasSize(16)
                .containsSubsequence("line 0", "line 10", "... 85 lines omitted ...", "line 96", "line 99");
    }
}
