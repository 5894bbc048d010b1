package planted;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import java.io.FileOutputStream;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import searching.Launches;

@Tag("live")
class InterruptedWriteTest {
    @Test
    void history_marks_the_write_that_a_crash_has_interrupted() {
        String report = new Launches(Bug.class).report("file_rewritten_in_place", "failures=1");

        assertThat(report.lines().filter(line -> line.contains(" s  store wrote")))
                .satisfiesExactly(
                        first -> assertThat(first).doesNotContain("crashed"),
                        second -> assertThat(second).endsWith(", but it crashed before that call returned"));
    }

    static class Bug {
        @SimTest(seeds = 1)
        void file_rewritten_in_place(Sim sim) {
            Machine store = sim.server("store", () -> {
                for (int i = 0; i < 2; i++) {
                    try (var out = new FileOutputStream("users")) {
                        Thread.sleep(1_000);
                        out.write("user-17".getBytes(UTF_8));
                    }
                }
                Thread.sleep(60_000);
            });
            sim.runFor(Duration.ofMillis(1_500));
            sim.supervisor()
                    .process(store.id())
                    .disk()
                    .faults()
                    .stall(sim.world().now(), 3_000_000_000L);
            sim.runFor(Duration.ofSeconds(1));
            store.kill();
            sim.runFor(Duration.ofSeconds(1));
            throw new AssertionError("user-17 is missing");
        }
    }
}
