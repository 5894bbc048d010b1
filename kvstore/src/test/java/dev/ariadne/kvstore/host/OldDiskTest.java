package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.sim.junit.OnMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node whose disk lacks data that it has acknowledged reports this and refuses to start. */
@OnMachine
@Tag("rotated")
class OldDiskTest extends KvNodeFixture {
    @Test
    void old_copy_of_a_directory_is_rejected_and_the_cluster_continues() throws Exception {
        raft = electingAfter(200); // keeps the leader stable; a leader sends no acknowledgements
        startThree();
        assertThat(ask(1, "PUT", "/k", "v")).startsWith("204");
        int node = follower();
        eventually(
                "all have introduced themselves, as the copy will say",
                () -> !ask(node, "GET", "/v1/members", "").contains("false}"));
        Path copy = temporary.resolve("copy");
        nodes.remove(node).close();
        copy(data(node), copy);
        start(node);
        int leader = ask(3, "GET", "/v1/members", "").contains("\"leader\":3,") ? 3 : 3 - node;
        int third = 6 - node - leader;
        nodes.remove(third).close(); // so that every commit needs this node
        for (int i = 0; i < 5; i++) {
            assertThat(ask(node, "PUT", "/k" + i, "v")).startsWith("204");
            assertThat(ask(node, "GET", "/k" + i, "")).isEqualTo("200 v");
        }
        start(third);
        nodes.remove(node).close();
        copy(copy, data(node));
        refuses(config(node, cluster), "the disk of node " + node + " went back in time: " + data(node) + " ends at");
        assertThat(ask(leader, "GET", "/k4", "")).isEqualTo("200 v");
    }

    @Test
    void old_copy_of_the_leaders_directory_is_rejected_even_after_its_peers_restarted() throws Exception {
        raft = electingAfter(200);
        startThree();
        eventually(
                "all have introduced themselves, as the copy will say",
                () -> !ask(1, "GET", "/v1/members", "").contains("false}"));
        String members = ask(1, "GET", "/v1/members", "");
        int leader = IntStream.rangeClosed(1, 3)
                .filter(id -> members.contains("\"leader\":" + id + ","))
                .findFirst()
                .orElseThrow();
        Path copy = temporary.resolve("copy");
        copy(data(leader), copy);
        for (int i = 0; i < 30; i++) { // takes longer than a tick
            assertThat(ask(leader, "PUT", "/k" + i, "v")).isEqualTo("204 ");
        }
        for (int id = 1; id <= 3; id++) {
            nodes.remove(id).close();
        }
        copy(copy, data(leader));
        int other = leader % 3 + 1;
        start(other);
        refuses(config(leader, cluster), "the disk of node " + leader + " went back in time: " + data(leader));
    }

    @Test
    void truncated_log_is_detected_without_any_peer() throws Exception {
        cluster = List.of(cluster.get(0));
        start(1);
        Path log = data(1).resolve("wal-0000000000000001");
        assertThat(ask(1, "PUT", "/a", "v")).startsWith("204");
        byte[] early = withoutRoom(Files.readAllBytes(log));
        assertThat(ask(1, "PUT", "/b", "v")).startsWith("204");
        nodes.remove(1).close();
        Files.write(log, early);
        refuses(config(1, cluster), data(1) + " lacks the last records of its log: it ends at entry");
    }

    private int follower() throws Exception {
        String members = ask(1, "GET", "/v1/members", "");
        return members.contains("\"leader\":1,") ? 2 : 1;
    }

    /** Returns the log without its preallocated zeros. */
    private static byte[] withoutRoom(byte[] bytes) {
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] == 0) {
            end--;
        }
        return Arrays.copyOf(bytes, end);
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        MoreFiles.deleteDirectoryContents(to, RecursiveDeleteOption.ALLOW_INSECURE);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}
