package dev.ariadne.scenarios.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("nightly")
class StoreSoakTest {
    @TempDir
    Path directory;

    /** A short run prints the same report as a long one. */
    @Test
    @Timeout(120)
    void reports_memory_latency_disk_usage_and_restart_time() throws Exception {
        StringWriter said = new StringWriter();
        StoreSoak.Options options =
                new StoreSoak.Options(directory, 5_000, true, List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        new StoreSoak(options, new PrintWriter(said)).run();
        assertThat(said.toString().lines())
                .anyMatch(line -> line.matches(" +5,000 .* \\d+"))
                .noneMatch(line -> line.contains("failed"))
                .anyMatch(line -> line.matches("node \\d is down"))
                .anyMatch(line -> line.matches("node \\d had caught up \\S+ s after the last put"))
                .anyMatch(line -> line.matches("node 3: heap at most \\d+ MiB of 512, .* longest pause \\S+ ms"))
                .anyMatch(line -> line.matches("restart after killing all nodes: first put acknowledged after \\S+ s"));
    }
}
