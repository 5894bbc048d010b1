package dev.ariadne.scenarios.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.Jvms;
import java.lang.ProcessBuilder.Redirect;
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
                [0.001s] Using G1
                [0.005s] GC(0) Pause Young (Normal) (G1 Evacuation Pause) 25M->3M(512M) 1.5ms
                [0.005s] Safepoint "G1CollectForAllocation", Time since last: 9 ns, Reaching safepoint: 3 ns, At safepoint: 4 ns, Total: 1600000 ns
                [0.007s] Safepoint "ICBufferFull", Time since last: 9 ns, Reaching safepoint: 3 ns, Cleanup: 2 ns, At safepoint: 4 ns, Total: 1000 ns
                [0.009s] GC(1) Pause Young (Normal) (G1 Evacuation Pause) 20M->4M(512M) 1.5ms
                """);
        JvmLog log = JvmLog.read(directory, 7);
        assertThat(log.usedMiBMax()).isEqualTo(25);
        assertThat(log.leftMiBMax()).isEqualTo(4);
        assertThat(log.pauseNanosMax()).isEqualTo(1_600_000);
    }

    /** Uses the log of a real JVM, so that the test fails if a JDK changes the format. */
    @Test
    @Tag("live")
    void parses_the_log_format_of_the_current_jdk() throws Exception {
        Process process = Jvms.of(List.of("-Xmx32m", "-XX:+UseSerialGC", JvmLog.option(directory)), Collecting.class)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD)
                .start();
        assertThat(process.waitFor()).isZero();
        JvmLog log = JvmLog.read(directory, process.pid());
        assertThat(log.usedMiBMax()).isPositive();
        assertThat(log.pauseNanosMax()).isPositive();
    }

    static final class Collecting {
        public static void main(String[] arguments) {
            List<byte[]> kept = List.of(new byte[8 << 20]);
            System.gc();
            System.out.println(kept.size());
        }
    }
}
