package dev.ariadne.sim.redis.fallback;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.redis.common.Command;
import dev.ariadne.sim.redis.common.ServerProgram;
import dev.ariadne.sim.redis.common.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RejectionsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SAVE",
                "BGREWRITEAOF",
                "REPLICAOF NO ONE",
                "SHUTDOWN",
                "MEMORY stats",
                "CONFIG set hz 5 MaxMemory 1mb",
                "CONFIG SET appendonly no",
                "CONFIG SET save 60",
                "CONFIG REWRITE"
            })
    void unsupported_command_is_rejected_by_name(String text) {
        assertThatThrownBy(() -> UnsupportedCommands.check(Command.of(text.split(" ")), false))
                .hasMessageStartingWith(
                        "The Redis command " + text + " is not supported in the fallback mode, because ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INFO",
                "MEMORY USAGE k",
                "CONFIG GET save",
                "CONFIG SET notify-keyspace-events Ex",
                "CONFIG SET maxmemory 0"
            })
    void similar_command_is_accepted(String text) {
        assertThatCode(() -> UnsupportedCommands.check(Command.of(text.split(" ")), false))
                .doesNotThrowAnyException();
    }

    @Test
    void info_is_rejected_inside_a_transaction() {
        assertThatThrownBy(() -> UnsupportedCommands.check(Command.of("info"), true))
                .hasMessageContaining("inside MULTI");
    }

    @ParameterizedTest
    @CsvSource({
        "Port, 6380, The setting Port is not supported",
        "save, 60, The setting save must be empty or have pairs",
        "appendfsync, often, The setting appendfsync must be one of",
        "'hz 5', '', A setting must be one directive",
        "hz, '5\nhz 6', A setting must be one directive"
    })
    void unsupported_setting_is_rejected_by_name(String name, String value, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Settings(true).put(name, value))
                .withMessageStartingWith(message);
    }

    @Test
    void missing_program_is_named() {
        assertThatThrownBy(() -> ServerProgram.find("/no/such/redis-server"))
                .hasMessage(
                        "-Dsim.redis must name redis-server or valkey-server, but /no/such/redis-server is not an executable file.");
    }
}
