package dev.ariadne.scenarios.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.Jvms;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JvmLogTest {
    @TempDir
    Path directory;

    @Test
    void parses_heap_usage_and_pauses() throws Exception {
        Files.writeString(directory.resolve("jvm-7.log"), """
                [1000000ns] Using G1
                [5000000ns] GC(0) Pause Young (Normal) (G1 Evacuation Pause) 25M->3M(512M) 1.5ms
                [5100000ns] Safepoint "G1CollectForAllocation", Time since last: 9 ns, Reaching safepoint: 3 ns, At safepoint: 4 ns, Total: 1600000 ns
                [7000000ns] Safepoint "ICBufferFull", Time since last: 9 ns, Reaching safepoint: 3 ns, Cleanup: 2 ns, At safepoint: 4 ns, Total: 1000 ns
                [9000000ns] GC(1) Pause Young (Normal) (G1 Evacuation Pause) 20M->4M(512M) 1.5ms
                """);
        JvmLog log = JvmLog.read(directory, 7);
        assertThat(log.usedMiBMax()).isEqualTo(25);
        assertThat(log.leftMiBMax()).isEqualTo(4);
        assertThat(log.pauses())
                .containsExactly(new TimeInterval(3_500_000, 5_100_000), new TimeInterval(6_999_000, 7_000_000));
        assertThat(log.pauseMax()).isEqualTo(1_600_000);
    }

    /** Uses the log of a real JVM, so that the test fails if a JDK changes the format. */
    @Test
    @Tag("live")
    void parses_the_log_format_of_the_current_jdk() throws Exception {
        Process process = Jvms.of(List.of("-Xmx32m", "-XX:+UseSerialGC", JvmLog.option(directory)), Collecting.class)
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        long[] around = said.lines().mapToLong(Long::parseLong).toArray();
        JvmLog log = JvmLog.read(directory, process.pid());
        assertThat(log.usedMiBMax()).isPositive();
        assertThat(log.pauses()).anyMatch(pause -> pause.from() > around[0] && pause.to() < around[1]);
    }

    static final class Collecting {
        public static void main(String[] arguments) {
            System.out.println(System.nanoTime());
            List<byte[]> kept = List.of(new byte[8 << 20]);
            System.gc();
            System.out.println(System.nanoTime() + kept.size() - 1);
        }
    }
}
