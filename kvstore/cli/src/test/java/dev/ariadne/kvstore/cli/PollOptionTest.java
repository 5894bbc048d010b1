package dev.ariadne.kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class PollOptionTest {
    private static final List<String> THREE = List.of("cpu  9 0", "cpu0 3 0", "cpu1 3 0", "cpu2 3 0", "intr 7");

    @Test
    void a_node_polls_if_it_has_all_of_several_processors() {
        assertThat(PollOption.usualMicros(3, THREE)).isEqualTo(500);
        assertThat(PollOption.usualMicros(2, THREE)).as("under a quota").isZero();
        assertThat(PollOption.usualMicros(1, List.of("cpu  3 0", "cpu0 3 0"))).isZero();
    }

    @Test
    void option_overrides_the_default() {
        assertThat(nanos("0")).isZero();
        assertThat(nanos("200")).isEqualTo(200_000);
        assertThatThrownBy(() -> nanos("-1")).hasMessage("--poll-micros must be between 0 and 10000, not -1");
        assertThatThrownBy(() -> nanos("10001")).isInstanceOf(UsageException.class);
    }

    private static long nanos(String micros) {
        return CommandLine.populateCommand(new PollOption(), "--poll-micros=" + micros)
                .nanos();
    }
}
