package dev.ariadne.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import dev.ariadne.kvstore.host.Backup;
import dev.ariadne.kvstore.host.KvNode;
import dev.ariadne.kvstore.host.KvNodeConfig;
import dev.ariadne.kvstore.host.NodeListener;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.Backups;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.raft.replica.ReplicatedState;
import dev.ariadne.raft.replica.RequestId;
import dev.ariadne.scenarios.run.Run;
import dev.ariadne.sim.engine.finding.AcceptOption;
import dev.ariadne.sim.engine.finding.AcceptedEntries;
import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.finding.ShownFinding;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens the data that each release has written. Every folder of {@code ../shared/data/released} is one release, and has these files:
 *
 * <ul>
 *   <li>{@code nodes.tar.gz} and {@code backup}: the data directories and a backup of a store with three nodes
 *   <li>{@code expected.json}: the store's pairs, and a session whose first update has created the key {@code once}
 *   <li>a plan of a scenario
 *   <li>optionally {@code replica.tar.gz}: the directory and a backup of a counter that has reached 51, and the ID of its last request
 *   <li>optionally an accepted file
 * </ul>
 */
@EnabledIf(value = "hasSamples", disabledReason = "the samples of earlier releases are not in ../shared/data/released")
class ReleasedDataTest {
    private static final List<Address> PEERS = Stream.of(19021, 19022, 19023)
            .map(port -> new Address("127.0.0.1", port))
            .toList();
    private static final List<String> REPLICAS = List.of("127.0.0.1:19031");

    /** The first release's store has these keys, although its {@code expected.json} omits them. */
    private static final Set<String> UNLISTED_KEYS = Set.of("bin", "once");

    private static final long COUNT = 51;

    private static Path samples() {
        return Path.of(System.getProperty("ariadne.top"), "../shared/data/released");
    }

    static boolean hasSamples() {
        return Files.isDirectory(samples());
    }

    static List<Path> releases() throws IOException {
        try (Stream<Path> folders = Files.list(samples())) {
            return folders.filter(Files::isDirectory).sorted().toList();
        }
    }

    static Stream<Path> replicas() throws IOException {
        return releases().stream()
                .map(folder -> folder.resolve("replica.tar.gz"))
                .filter(Files::exists);
    }

    static Stream<Path> acceptedFiles() throws IOException {
        return releases().stream()
                .map(folder -> folder.resolve(AcceptedFile.NAME))
                .filter(Files::exists);
    }

    @ParameterizedTest
    @MethodSource("releases")
    @SimTest(seeds = 1)
    @Tag("live")
    void nodes_and_backup_have_all_pairs_and_the_session(Path release, Sim sim) throws IOException {
        Map<String, byte[]> files = unpack(release.resolve("nodes.tar.gz"));
        files.put("backup", Files.readAllBytes(release.resolve("backup")));
        String expected = Files.readString(release.resolve("expected.json"));

        addClient(sim, files, () -> {
            checkStore("node-", expected);
            for (int id = 1; id <= PEERS.size(); id++) {
                Backup.read(Path.of("backup")).restore(id, PEERS, "drill", Path.of("restored-" + id));
            }
            checkStore("restored-", expected);
        });
        sim.run();
    }

    @ParameterizedTest
    @MethodSource("replicas")
    @SimTest(seeds = 1)
    @Tag("live")
    void replica_and_its_backup_have_the_state_and_the_last_request(Path archive, Sim sim) throws IOException {
        Map<String, byte[]> files = unpack(archive);
        String request = new String(files.get("./request"), UTF_8);
        Instant now = sim.call(() -> Instant.now());

        Machine machine = addClient(sim, files, () -> {
            Backups.restore(Path.of("backup"), Path.of("restored"), 1, REPLICAS);
            for (String directory : List.of("node", "restored")) {
                try (var replica = Replica.builder(new Counter(), Path.of(directory), 1, REPLICAS)
                        .start()) {
                    assertThat(replica.execute(RequestId.parse(request), Bytes.utf8("+"))
                                    .join())
                            .as("the repeated request in %s", directory)
                            .isEqualTo(COUNT);
                    assertThat(replica.execute(Bytes.utf8("+")).join()).isEqualTo(COUNT + 1);
                }
            }
        });
        // A replica rejects a request from the future.
        machine.setClock(Duration.between(
                now, Instant.ofEpochMilli(RequestId.parse(request).createdMillis())));
        sim.run();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void plan_runs_with_all_its_faults_and_operations(Path release) throws IOException {
        Path file = release.resolve("swarm-17.plan");

        Plan plan = PlanText.read(file);

        assertThat(PlanText.write(plan).lines()).containsAll(Files.readAllLines(file));
        assertThat(Run.of(plan, new Trace()).violation()).isNull();
    }

    @ParameterizedTest
    @MethodSource("acceptedFiles")
    void accepted_file_keeps_its_entries_and_comments(Path file, @TempDir Path project) throws IOException {
        Path copy = Files.copy(file, project.resolve(AcceptedFile.NAME));
        List<String> entries = Files.readAllLines(file).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();

        AcceptedFile rewritten = AcceptedFile.update(project, unchanged -> {});

        assertThat(rewritten.findings()).isNotEmpty().hasSameSizeAs(entries);
        assertThat(Files.readAllLines(copy)).containsAll(entries);
    }

    /** All samples accept the same bugs, and the entries of version 0.8.0 have their current IDs. */
    @ParameterizedTest
    @MethodSource("acceptedFiles")
    void accepted_file_accepts_its_findings_after_one_migration(Path file, @TempDir Path project) throws IOException {
        Files.copy(file, project.resolve(AcceptedFile.NAME));
        List<ShownFinding> shown = new AcceptedFile(file.getParent().resolveSibling("af74534"))
                .findings().stream()
                        .map(entry -> new ShownFinding(entry.test(), entry.id(), true, true, "A new comment"))
                        .toList();

        new AcceptedEntries(project, "cases", new AcceptOption(AcceptOption.Mode.MIGRATE, Set.of())).save(shown, shown);

        AcceptedEntries migrated =
                new AcceptedEntries(project, "cases", new AcceptOption(AcceptOption.Mode.OFF, Set.of()));
        assertThat(shown).isNotEmpty().allMatch(finding -> migrated.accepts(finding, shown));
        assertThat(Files.readAllLines(project.resolve(AcceptedFile.NAME)))
                .filteredOn(line -> line.startsWith("finding "))
                .containsExactlyElementsOf(
                        Files.readAllLines(file.getParent()
                                        .resolveSibling("af74534")
                                        .resolve(AcceptedFile.NAME))
                                .stream()
                                .filter(line -> line.startsWith("finding "))
                                .toList());
    }

    private static Map<String, byte[]> unpack(Path archive) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (var tar = new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(archive)))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (entry.isFile()) {
                    files.put(entry.getName(), tar.readAllBytes());
                }
            }
        }
        return files;
    }

    /** Adds a client that writes the files to its disk, and then runs the check. */
    private static Machine addClient(Sim sim, Map<String, byte[]> files, Task check) {
        return sim.client("host", () -> {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                Path path = Path.of(file.getKey()).toAbsolutePath().normalize();
                Files.createDirectories(path.getParent());
                Files.write(path, file.getValue());
            }
            check.run();
        });
    }

    /** Starts a cluster from the directories with the given prefix, and compares each node's own copy with the expected contents. */
    private static void checkStore(String prefix, String json) throws Exception {
        Expected expected = new Gson().fromJson(json, Expected.class);
        List<KvNode> nodes = new ArrayList<>();
        for (int id = 1; id <= PEERS.size(); id++) {
            Address clients = new Address("127.0.0.1", 0);
            nodes.add(KvNode.start(
                    new KvNodeConfig(
                            id,
                            PEERS.get(id - 1),
                            PEERS,
                            false,
                            clients,
                            Path.of(prefix + id),
                            KvNodeConfig.RAFT,
                            KvNodeConfig.SERVER),
                    new FailingListener()));
        }
        Thread.sleep(5_000); // the nodes elect a leader, and apply their logs
        for (KvNode node : nodes) {
            Map<String, String> pairs = pairsOf(node);
            pairs.keySet().removeIf(key -> UNLISTED_KEYS.contains(key) && !expected.pairs.containsKey(key));
            assertThat(pairs).as("the pairs in %s*", prefix).isEqualTo(expected.pairs);
        }
        // The key exists, so this update succeeds only if the session remembers the first attempt.
        HttpURLConnection retry = connect(nodes.get(0), "/v1/kv/once?absent&sequence=1&session=" + expected.session);
        retry.setRequestMethod("PUT");
        retry.setDoOutput(true);
        retry.getOutputStream().write('x');
        assertThat(retry.getResponseCode())
                .as("the repeated update in %s*", prefix)
                .isEqualTo(204);
        for (KvNode node : nodes) {
            node.close();
        }
    }

    private static Map<String, String> pairsOf(KvNode node) throws IOException {
        byte[] body = connect(node, "/v1/kv?limit=1000&consistency=stale")
                .getInputStream()
                .readAllBytes();
        Map<String, String> pairs = new TreeMap<>();
        for (Pair pair : new Gson().fromJson(new String(body, UTF_8), Page.class).pairs) {
            pairs.put(
                    URLDecoder.decode(pair.key, UTF_8),
                    new String(Base64.getDecoder().decode(pair.value), UTF_8));
        }
        return pairs;
    }

    private static HttpURLConnection connect(KvNode node, String target) throws IOException {
        return (HttpURLConnection) URI.create(node.url() + target).toURL().openConnection();
    }

    private record Expected(Map<String, String> pairs, long session) {}

    private record Page(List<Pair> pairs) {}

    private record Pair(String key, String value) {}

    /** An assertion in any thread fails the run. */
    private static final class FailingListener implements NodeListener {
        @Override
        public void failed(String reason, @Nullable Throwable bug) {
            throw new AssertionError(reason, bug);
        }

        @Override
        public void refused(String line) {
            throw new AssertionError(line);
        }

        @Override
        public void removed() {
            throw new AssertionError("a node was removed");
        }
    }

    private static final class Counter implements ReplicatedState<Long> {
        private long value;

        @Override
        public Long apply(Bytes command) {
            return ++value;
        }

        @Override
        public Iterable<Bytes> snapshot() {
            return List.of(Bytes.utf8(Long.toString(value)));
        }

        @Override
        public void restore(Iterator<Bytes> pieces) {
            value = Long.parseLong(pieces.next().toUtf8());
        }
    }
}
