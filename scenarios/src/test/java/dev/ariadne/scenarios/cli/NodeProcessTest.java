package dev.ariadne.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.live.LiveCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks how the process of a node ends. */
@Tag("rotated")
class NodeProcessTest {
    private static final int CANNOT_RUN = 1;

    @TempDir
    Path temporary;

    @Test
    @Tag("live")
    void process_stops_on_request_and_rejects_a_corrupted_log() throws Exception {
        try (LiveCluster cluster = new LiveCluster(temporary, 1)) {
            Process node = cluster.start(1);
            Path log = temporary.resolve("node-1/wal-0000000000000001");
            int port = cluster.servers().values().iterator().next().port();
            String serves = ":" + port + ", other nodes at ";
            while (node.isAlive() && !Files.readString(cluster.log(1)).contains(serves)) {
                assertThat(node.waitFor(10, TimeUnit.MILLISECONDS)).isFalse();
            }
            node.getOutputStream().close();
            node.waitFor();
            assertThat(node.exitValue()).isZero();

            byte[] bytes = Files.readAllBytes(log);
            bytes[30] ^= 1;
            Files.write(log, bytes);
            Files.delete(cluster.log(1));
            Process damaged = cluster.start(1);
            damaged.waitFor();
            assertThat(damaged.exitValue()).isEqualTo(CANNOT_RUN);
            assertThat(Files.readAllLines(cluster.log(1)))
                    .filteredOn(line -> !line.startsWith("SLF4J")) // SLF4J is on the class path only in tests
                    .singleElement()
                    .asString()
                    .startsWith("ariadne: " + temporary.resolve("node-1") + " is damaged: " + log.getFileName() + ": ");
        }
    }

    @Test
    @Tag("live")
    void process_shuts_down_on_sigterm_and_exits_with_0() throws Exception {
        try (LiveCluster cluster = new LiveCluster(temporary, 1)) {
            Process node = cluster.start(1);
            while (node.isAlive() && !Files.readString(cluster.log(1)).contains("node 1 serves clients at ")) {
                assertThat(node.waitFor(10, TimeUnit.MILLISECONDS)).isFalse();
            }
            assertThat(node.toHandle().destroy()).isTrue(); // Process.destroy would also close standard input
            node.waitFor();
            assertThat(node.exitValue()).isZero();
            assertThat(Files.readAllLines(cluster.log(1)))
                    .anyMatch(line -> line.matches(".*INFO ariadne .*node=1 .*cluster=.* started"))
                    .anyMatch(line -> line.matches(".*INFO ariadne .*node=1 stopping"));
        }
    }
}
