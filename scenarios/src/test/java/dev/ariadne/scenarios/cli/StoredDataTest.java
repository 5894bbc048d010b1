package dev.ariadne.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.host.HttpLimits;
import dev.ariadne.kvstore.host.KvNode;
import dev.ariadne.kvstore.host.KvNodeConfig;
import dev.ariadne.kvstore.host.NodeListener;
import dev.ariadne.kvstore.host.Security;
import dev.ariadne.raft.Jvms;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.TestAuthority;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.sim.junit.OnMachine;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands for a node's stored data: wal, snapshot, backup and restore. */
@Tag("live")
@Tag("rotated")
class StoredDataTest {
    private static final int DAMAGED = 1;
    private static final int USAGE = 2;

    @TempDir
    Path temporary;

    private Path data;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    /** Creates a stopped single-node cluster and a backup of it. */
    @BeforeEach
    void store() throws Exception {
        data = temporary.resolve("node-1");
        try (KvNode node = start()) {
            put(node, "colour", "blue");
            put(node, "number", "\u0000");
            assertThat(run("backup", backup(), "--from", "http://" + node.clients()))
                    .isZero();
            assertThat(out.toString()).startsWith(backup() + ": keys 2, revision ");
            assertThat(run("wal", "verify", data.toString())).isEqualTo(USAGE);
            assertThat(err.toString())
                    .isEqualTo(
                            "ariadne: " + data
                                    + ": it is in use by this process; stop the node first, or look at a copy of the directory\n");
        }
        clear();
    }

    @Test
    @OnMachine
    void dump_shows_every_entry_with_its_position_and_changes_nothing() throws Exception {
        Map<String, String> before = contents();
        assertThat(run("wal", "dump", data.toString())).isZero();
        assertThat(out.toString())
                .contains("wal-0000000000000001 @0  segment of node 1 incarnation ")
                .contains("members: ")
                .containsPattern("wal-0000000000000001 @\\d+  term \\d+, vote 1, commit \\d+, entries \\d+")
                .containsPattern("session \\d+ sequence 1  Put\\[key=colour, value=blue]  \\(\\d+ bytes\\)")
                .contains("Put[key=number, value=0x00]");
        assertThat(contents()).isEqualTo(before);
    }

    @Test
    @OnMachine
    void an_intact_log_is_verified() {
        assertThat(run("wal", "verify", data.toString())).isZero();
        assertThat(out.toString()).startsWith("intact: node 1 incarnation ").contains(", snapshots 0, the newest to ");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    @OnMachine
    void corruption_is_reported_with_file_and_offset() throws Exception {
        Path log = data.resolve("wal-0000000000000001");
        byte[] bytes = Files.readAllBytes(log);
        int first = firstFrame();
        bytes[first + 20] ^= 1;
        Files.write(log, bytes);
        assertThat(run("wal", "verify", data.toString())).isEqualTo(DAMAGED);
        assertThat(err.toString())
                .startsWith("ariadne: wal-0000000000000001: the frame at byte " + first + " is damaged");
        clear();
        assertThat(run("wal", "dump", data.toString())).isEqualTo(DAMAGED);
        assertThat(out.toString()).contains("wal-0000000000000001 @" + first + "  no intact frame in the last ");
    }

    @Test
    @OnMachine
    void a_log_that_lacks_its_end_is_not_intact() throws Exception {
        Path log = data.resolve("wal-0000000000000001");
        byte[] before = Files.readAllBytes(log);
        try (KvNode node = start()) {
            put(node, "colour", "green");
        }
        Files.write(log, before);
        assertThat(run("wal", "verify", data.toString())).isEqualTo(DAMAGED);
        assertThat(err.toString()).startsWith("ariadne: the last records of the log are missing: it ends at entry ");
    }

    @Test
    @OnMachine
    void missing_or_empty_data_directory_is_a_usage_error() throws Exception {
        assertThat(run("wal", "verify", temporary.resolve("nowhere").toString()))
                .isEqualTo(USAGE);
        assertThat(run("wal", "dump", temporary.resolve("nowhere").toString())).isEqualTo(USAGE);
        assertThat(run(
                        "wal",
                        "verify",
                        Files.createDirectory(temporary.resolve("empty")).toString()))
                .isEqualTo(USAGE);
        assertThat(run("snapshot", "dump", temporary.resolve("none").toString()))
                .isEqualTo(USAGE);
        assertThat(err.toString().lines()).hasSize(4).allMatch(line -> line.startsWith("ariadne: "));
    }

    @Test
    @OnMachine
    void backup_is_shown_and_its_corruption_is_reported() throws Exception {
        assertThat(run("snapshot", "dump", backup())).isZero();
        assertThat(out.toString())
                .containsPattern("keys 2, sessions [12] of at most 10000")
                .containsPattern("key colour  revision \\d+  value blue  \\(4 bytes\\)")
                .contains("value 0x00  (1 bytes)");
        byte[] bytes = Files.readAllBytes(Path.of(backup()));
        bytes[bytes.length - 1] ^= 1;
        Files.write(Path.of(backup()), bytes);
        clear();
        assertThat(run("snapshot", "dump", backup())).isEqualTo(DAMAGED);
        assertThat(err.toString()).matches("ariadne: backup: the frame at byte \\d+ is damaged\n");
        clear();
        Path fresh = temporary.resolve("fresh");
        assertThat(restore(fresh, "1")).isEqualTo(DAMAGED);
        assertThat(err.toString()).contains("is damaged").hasLineCount(1);
        assertThat(fresh).doesNotExist();
    }

    @Test
    @OnMachine
    void backup_is_restored_only_into_an_empty_directory() {
        assertThat(restore(data, "1")).isEqualTo(DAMAGED);
        assertThat(err.toString()).contains(data + " is not empty: it holds ").hasLineCount(1);
        clear();
        assertThat(restore(temporary.resolve("fresh"), "2")).isEqualTo(USAGE);
        assertThat(err.toString()).isEqualTo("ariadne: --id 2 is out of range: --cluster has 1 addresses\n");
        clear();
        assertThat(restore(temporary.resolve("fresh"), "1")).isZero();
        assertThat(out.toString()).startsWith("node 1 is restored in ").contains(": keys 2, revision ");
        clear();
        assertThat(run("wal", "verify", temporary.resolve("fresh").toString())).isZero();
        assertThat(out.toString()).contains(", snapshots 1, ");
    }

    @Test
    @OnMachine
    void restore_warns_if_revisions_may_decrease() {
        assertThat(warningsOfRestore("--after=1"))
                .contains("--after 1 is not newer than " + backup())
                .hasLineCount(1);
        assertThat(warningsOfRestore("--after=1000000")).isEmpty();
        assertThat(warningsOfRestore("--after=0")).isEmpty();
    }

    private String warningsOfRestore(String option) {
        clear();
        String directory = "--data=" + temporary.resolve("restored" + option);
        assertThat(run(
                        "restore",
                        backup(),
                        "--cluster=127.0.0.1:1,127.0.0.1:2",
                        "--id=1",
                        "--name=drill",
                        directory,
                        option))
                .isZero();
        return err.toString();
    }

    @Test
    @OnMachine
    void backup_requires_an_administrator_if_authentication_is_enabled() throws Exception {
        Path tokens = temporary.resolve("tokens");
        TestAuthority.writeSecret(tokens, "0123456789abcdef0123456789abcdef\n");
        Path file = temporary.resolve("another");
        Security asking =
                Security.of(new Security.Files(null, null, null, null, null, null, null, tokens, null, false));
        try (KvNode node = start(asking)) {
            String from = "http://" + node.clients();
            assertThat(run("backup", file.toString(), "--from", from)).isEqualTo(1);
            assertThat(err.toString()).contains(" returned 401: ").hasLineCount(1);
            int code = 1;
            for (int i = 0; i < 100 && code != 0; i++) { // a single node cannot respond until it has become the leader
                code = run("backup", file.toString(), "--from", from, "--token-file", tokens.toString());
                LockSupport.parkNanos(100_000_000);
            }
            assertThat(code).as("%s", err).isZero();
        }
        assertThat(file).isRegularFile();
        assertThat(run("backup", "x", "--from", "https://127.0.0.1:1")).isEqualTo(USAGE);
        assertThat(err.toString()).endsWith("needs --ca, the CA certificate of the nodes\n");
    }

    @Test
    @OnMachine
    void backup_of_an_unreachable_cluster_fails() {
        Path file = temporary.resolve("another");
        assertThat(run("backup", file.toString(), "--from", "http://127.0.0.1:1"))
                .isEqualTo(1);
        assertThat(err.toString())
                .startsWith("ariadne: cannot reach a node at 127.0.0.1:1")
                .hasLineCount(1);
        assertThat(file).doesNotExist();
        assertThat(run("backup", backup(), "--from", "http://127.0.0.1:1")).isEqualTo(1);
        assertThat(err.toString()).contains(backup() + " already exists");
    }

    /** Starts the command as the launcher does, and pipes its output into a reader that closes the pipe early. */
    @Test
    void closed_pipe_causes_no_stack_trace() throws Exception {
        String java = Jvms.inShell(Main.class);
        Path errors = temporary.resolve("errors");
        for (String command : List.of("wal dump " + data, "snapshot dump " + backup())) {
            Process shell = new ProcessBuilder("/bin/sh", "-c", java + command + " | head -n 1")
                    .redirectError(errors.toFile())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            assertThat(shell.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(errors).isEmptyFile();
        }
    }

    private String backup() {
        return temporary.resolve("backup").toString();
    }

    private int restore(Path directory, String id) {
        return run("restore", backup(), "--cluster", "127.0.0.1:1", "--id", id, "--data", directory.toString());
    }

    private int firstFrame() {
        assertThat(run("wal", "dump", data.toString())).isZero();
        String second = out.toString().lines().skip(1).findFirst().orElseThrow();
        clear();
        return Integer.parseInt(second.substring(second.indexOf('@') + 1, second.indexOf("  ")));
    }

    private Map<String, String> contents() throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.list(data)) {
            for (Path file : files.toList()) {
                contents.put(file.toString(), Files.getLastModifiedTime(file) + " " + Files.size(file));
            }
        }
        return contents;
    }

    private KvNode start() throws IOException {
        return start(Security.NONE);
    }

    private KvNode start(Security security) throws IOException {
        Address any = new Address("127.0.0.1", 0);
        return KvNode.start(
                new KvNodeConfig(
                        1,
                        any,
                        List.of(any),
                        false,
                        any,
                        data,
                        RaftNodeConfig.DEFAULT,
                        KvNodeConfig.SERVER,
                        security,
                        HttpLimits.DEFAULT),
                new NodeListener() {
                    @Override
                    public void failed(String reason, Throwable bug) {
                        throw new AssertionError(reason, bug);
                    }

                    @Override
                    public void refused(String line) {
                        throw new AssertionError(line);
                    }

                    @Override
                    public void removed() {
                        throw new AssertionError("nobody removed it");
                    }
                });
    }

    private static void put(KvNode node, String key, String value) throws Exception {
        HttpRequest put = HttpRequest.newBuilder(URI.create("http://" + node.clients() + "/v1/kv/" + key))
                .PUT(BodyPublishers.ofString(value))
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(put, BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(204);
    }

    private void clear() {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
    }

    private int run(String... args) {
        return Console.run(out, err, List.of(args));
    }
}
