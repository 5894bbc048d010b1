package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that log lines appear in the trace with their machine and its time. */
class LoggersTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "java.util.logging | 12:00:01 AM programs.LoggerCases main | INFO: kept 3",
                "slf4j and logback | 00:00:01.234 [main] INFO notes | kept 3",
                "log4j | 2026-01-01T00:00:01.234 | ERROR kept 3"
            })
    void log_line_shows_the_machine_and_the_virtual_time(String library, String time, String text) {
        List<String> lines = new ArrayList<>();
        Sim sim = Plays.play(7, new Trace(lines::add), played -> {
            played.server("other", Idle.class);
            played.server("server", LoggerCases.class, library);
            played.runFor(Duration.ofSeconds(10));
        });
        assertThat(sim.violation()).isNull();
        List<String> printed = lines.stream()
                .filter(line -> line.matches("1234\\.\\d+ ms  (out|err)  +2  .*"))
                .toList();
        assertThat(printed).anyMatch(line -> line.contains(time)).anyMatch(line -> line.contains(text));
    }
}
