package dev.ariadne.kvstore.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.kvstore.machine.KvState;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.sim.junit.OnMachine;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Backups, and clusters that are restored from them. */
@OnMachine
@Tag("rotated")
class KvNodeBackupTest extends KvNodeFixture {
    @Test
    void restored_cluster_has_the_data_of_the_backup() throws Exception {
        startThree();
        for (int i = 0; i < 30; i++) {
            assertThat(ask(1 + i % 3, "PUT", "/v1/kv/k" + i, "v".repeat(10_000)))
                    .isEqualTo("204 ");
        }
        Path file = temporary.resolve("backup");
        BackupFile downloaded = BackupCall.to(nodes.get(2).clients()).into(file);
        assertThat(downloaded).isEqualTo(BackupFile.verify(file));
        Backup backup = Backup.read(file);
        assertThat(ask(1, "PUT", "/v1/kv/later", "v")).isEqualTo("204 ");
        assertThat(backup.state().map()).hasSize(30).doesNotContainKey(Bytes.utf8("later"));
        stop_all();
        nodes.clear();

        choose_ports();
        restore(file, "drill");
        startThree();
        assertThat(ask(3, "GET", "/v1/kv/k29", "")).isEqualTo("200 " + "v".repeat(10_000));
        assertThat(ask(1, "GET", "/v1/kv/later", "")).startsWith("404 ");
        assertThat(ask(2, "PUT", "/v1/kv/later", "again")).isEqualTo("204 ");
        Backup second = Backup.read(BackupCall.to(nodes.get(1).clients())
                .into(temporary.resolve("second"))
                .file());
        assertThat(second.clusterId()).isNotEqualTo(backup.clusterId());
        assertThat(second.snapshot().index()).isGreaterThan(backup.snapshot().index());
        assertThat(second.state().map().get(Bytes.utf8("k0")))
                .as("the key keeps its revision")
                .isEqualTo(backup.state().map().get(Bytes.utf8("k0")));
        nodes.remove(1).close();
        start(1);
        assertThat(ask(1, "GET", "/v1/kv/later", "")).isEqualTo("200 again");
    }

    @Test
    void old_client_cannot_use_a_new_session_after_an_identical_restore() throws Exception {
        startThree();
        Path file = backUp("backup");
        List<Long> sessions = new ArrayList<>();
        for (String key : List.of("first", "second")) {
            stop_all();
            restore(file, "drill");
            startThree();
            List<Long> old = List.copyOf(sessions);
            for (int i = 0; i < 10; i++) {
                sessions.add(openSession());
            }
            for (long session : old) {
                assertThat(ask(1, "PUT", "/v1/kv/old?sequence=1&session=" + session, "v"))
                        .startsWith("409 ");
            }
            long session = sessions.get(old.size() + 5);
            assertThat(ask(2, "PUT", "/v1/kv/" + key + "?sequence=1&session=" + session, "v"))
                    .isEqualTo("204 ");
            assertThat(ask(3, "GET", "/v1/kv/" + key, "")).isEqualTo("200 v");
        }
        assertThat(sessions).doesNotHaveDuplicates();
    }

    @Test
    void session_ids_increase_along_a_quick_series_of_restores() throws Exception {
        List<Address> three = cluster;
        startThree();
        List<Long> sessions = new ArrayList<>();
        for (int size : List.of(3, 1, 1, 1)) {
            Path file = backUp("backup-" + sessions.size());
            sessions.add(openSession()); // the backup lacks this session
            stop_all();
            nodes.clear();
            cluster = three.subList(0, size);
            restore(file, "drill");
            for (int id = 1; id <= size; id++) {
                start(id);
            }
            sessions.add(openSession());
        }
        assertThat(sessions).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void watch_from_a_restore_that_is_a_minute_newer_is_rejected() throws Exception {
        restore(smallBackup(), "drill");
        start(1);
        long revision = send(1, "PUT", "/v1/kv/k", "v")
                .headers()
                .firstValueAsLong("Revision")
                .orElseThrow();

        assertThat(ask(1, "GET", "/v1/watch?wait=0&after=" + (revision + 10), ""))
                .startsWith("200 ");
        assertThat(ask(1, "GET", "/v1/watch?wait=0&after=" + (revision + 60_000_000), ""))
                .startsWith("410 ");
    }

    @Test
    void restore_to_several_nodes_needs_a_name() throws Exception {
        List<Address> three = cluster;
        Backup backup = Backup.read(smallBackup());
        Path directory = temporary.resolve("restored");
        assertThatThrownBy(() -> backup.restore(1, three, "", directory)).hasMessageContaining("needs a cluster name");
        assertThat(directory).doesNotExist();
    }

    private long openSession() throws Exception {
        return Long.parseLong(send(1, "POST", "/v1/sessions", "").body().replaceAll("\\D", ""));
    }

    private Path backUp(String name) throws Exception {
        assertThat(ask(1, "PUT", "/v1/kv/k", "v")).isEqualTo("204 ");
        return BackupCall.to(nodes.get(1).clients())
                .into(temporary.resolve(name))
                .file();
    }

    @Test
    void nodes_restored_with_different_names_reject_each_other() throws Exception {
        Path file = smallBackup();
        choose_ports();
        wipe(1);
        Backup.read(file).restore(1, cluster, "one", data(1));
        Backup.read(file).restore(2, cluster, "another", data(2));
        start(1);
        start(2);
        eventually("they refuse each other", () -> !events.get(1).refusals.isEmpty());
    }

    @Test
    void aborted_snapshot_download_frees_its_slot() throws Exception {
        cluster = cluster.subList(0, 1);
        start(1);
        for (int i = 0; i < 12; i++) {
            assertThat(ask(1, "PUT", "/v1/kv/k" + i, "v".repeat(1 << 20))).isEqualTo("204 ");
        }
        List<Socket> asking = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            Socket socket = new Socket();
            socket.connect(nodes.get(1).clients().resolve());
            asking.add(socket);
            socket.getOutputStream().write("GET /v1/snapshot HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(UTF_8));
            byte[] status = socket.getInputStream().readNBytes("HTTP/1.1 200".length());
            assertThat(new String(status, UTF_8)).isEqualTo(i < 2 ? "HTTP/1.1 200" : "HTTP/1.1 503");
        }
        for (Socket socket : asking) {
            socket.close();
        }
        eventually("a download slot is free again", () -> {
            try {
                return BackupCall.to(nodes.get(1).clients())
                                .into(temporary.resolve("backup"))
                                .keys()
                        == 12;
            } catch (IOException busy) {
                return false;
            }
        });
    }

    @Test
    void restore_into_a_non_empty_directory_is_rejected() throws Exception {
        Path file = smallBackup();
        assertThatThrownBy(() -> Backup.read(file).restore(1, cluster, "drill", data(1)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is not empty");
    }

    @Test
    void corruption_anywhere_in_a_backup_is_detected() throws Exception {
        Path file = smallBackup();
        byte[] intact = Files.readAllBytes(file);
        for (int at = 0; at < intact.length; at++) {
            byte[] damaged = intact.clone();
            damaged[at] ^= 4;
            refuses(damaged);
        }
        for (int length = 0; length < intact.length; length++) {
            refuses(Arrays.copyOf(intact, length));
        }
        refuses(Arrays.copyOf(intact, intact.length + 1));
    }

    private void refuses(byte[] bytes) throws IOException {
        Path file = temporary.resolve("damaged");
        Files.write(file, bytes);
        assertThatThrownBy(() -> Backup.read(file))
                .isInstanceOf(IOException.class)
                .satisfies(e -> assertThat(e.getMessage()).contains("damaged").hasLineCount(1));
    }

    /** Takes a backup of a single-node cluster and stops the node. */
    private Path smallBackup() throws Exception {
        cluster = List.of(cluster.get(0));
        start(1);
        assertThat(ask(1, "PUT", "/v1/kv/k", "v")).isEqualTo("204 ");
        Path file = temporary.resolve("backup");
        BackupCall.to(nodes.get(1).clients()).into(file);
        KvState state = Backup.read(file).state();
        assertThat(state.map()).containsKey(Bytes.utf8("k"));
        nodes.remove(1).close();
        return file;
    }

    private void restore(Path file, String name) throws IOException {
        for (int id = 1; id <= cluster.size(); id++) {
            wipe(id);
            Backup.read(file).restore(id, cluster, name, data(id));
        }
    }

    @Test
    void backup_from_an_unreachable_node_fails_without_creating_a_file() {
        Address nobody = new Address("127.0.0.1", cluster.get(0).port());
        Path file = temporary.resolve("backup");
        assertThatThrownBy(() -> BackupCall.to(nobody).into(file))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("cannot reach a node at " + nobody);
        assertThat(file).doesNotExist();
    }
}
