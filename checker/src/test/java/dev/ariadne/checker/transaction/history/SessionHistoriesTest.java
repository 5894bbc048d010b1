package dev.ariadne.checker.transaction.history;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionHistoriesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'[x:=1]\r--- [x==2]' | line 2: expected a session separator",
                "[[{\"events\":[{\"Read\":{\"version\":1}}]}]] | must have a \"variable\"",
                "w(1,1,1,1) r(1,2,1,1) | line 1: expected r(",
                "[[{\"events\":[]}]] [[]] | expected the end",
                "[[{\"events\":[{\"Read\":{\"variable\":0},\"Write\":{\"variable\":0}}]}]] | must have one member",
                "[[{\"events\":[{\"read\":{\"variable\":0}}]}]] | must have one member"
            })
    void no_part_of_the_input_is_skipped(String text, String message) {
        assertThatThrownBy(() -> SessionHistories.read("in", text)).hasMessageContaining(message);
    }
}
