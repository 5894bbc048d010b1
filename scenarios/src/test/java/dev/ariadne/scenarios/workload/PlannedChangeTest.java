package dev.ariadne.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlannedChangeTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "operator change auto v4",
                "operator change joint_implicit v4 l2 r3 u1",
                "operator change joint_explicit r1",
                "operator change auto",
                "operator transfer 2",
                "operator forget 2",
                "operator replace 3",
                "operator rush 1",
                "operator add 4",
                "operator add-absent 5",
                "operator promote 4",
                "operator lose 2",
                "operator copy-disk 2",
                "operator put-back 2",
                "operator backup 1",
                "operator restore 3",
                "operator renew 3"
            })
    void parsing_and_formatting_preserve_a_line(String line) {
        assertThat(PlannedChange.write(PlannedChange.parse(line))).isEqualTo(line);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    operator transfer       | a word is missing
                    operator dismiss 2      | 'dismiss' is not a known action
                    operator transfer two   | 'two' is not a node number
                    operator replace 0      | '0' is not a node number
                    operator replace 2 3    | unexpected argument '3'
                    operator change later   | 'later' is not one of auto, joint_implicit, joint_explicit
                    operator change auto x4 | "x4" is not a change such as v1, l2, r3 or u4
                    """)
    void an_invalid_line_is_rejected_with_the_line_and_the_reason(String line, String why) {
        assertThatThrownBy(() -> PlannedChange.parse(line))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("'" + line + "' is not 'operator change TRANSITION [v1 l2 r3 ...]', or 'operator WORD N'"
                        + " with one of transfer, forget, replace, rush, add, add-absent, promote, lose, copy-disk, put-back, backup, restore"
                        + " and renew: " + why);
    }
}
