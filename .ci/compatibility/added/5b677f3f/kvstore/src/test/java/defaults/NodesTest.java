package defaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.command.KvOperation.Watch;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.host.Backup;
import dev.ariadne.kvstore.host.BackupCall;
import dev.ariadne.kvstore.host.BlockingKvClient;
import dev.ariadne.kvstore.host.HttpCalls;
import dev.ariadne.kvstore.host.Security;
import dev.ariadne.kvstore.server.ServerConfig;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.raft.replica.ReplicatedState;
import dev.ariadne.sim.junit.OnMachine;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** These procedures follow the release's manual. Later nodes probe their leader, compare digests and watch their files. */
@OnMachine
class NodesTest extends NodeFixture {
    @Test
    void secured_nodes_stay_ready_while_a_rolling_restart_changes_their_quota() throws Exception {
        String token = "0123456789abcdef0123456789abcdef";
        Path tokens = Files.writeString(directory.resolve("tokens"), token);
        Files.setPosixFilePermissions(tokens, PosixFilePermissions.fromString("rw-------"));
        security = Security.of(new Security.Files(null, null, null, null, null, null, null, tokens, null, false));
        startCluster(3);
        for (int id = 1; id <= 2; id++) {
            nodes.remove(id).shutdown();
            start(id, 3, new ServerConfig(10_000, 10_000, 10_000, 55_000_000_000L, 1_000_000_000, id << 20));
            awaitReady(id);
            for (int write = 0; write < 6; write++) {
                var put = request(id, "/v1/kv/key" + write).PUT(BodyPublishers.ofString("x".repeat(30_000)));
                assertThat(statusOf(put.header("Authorization", "Bearer " + token)))
                        .isEqualTo(204);
            }
        }
        Thread.sleep(10_000);
        for (int id : nodes.keySet()) {
            assertThat(statusOf(request(id, "/ready"))).isEqualTo(200);
        }
    }

    @Test
    @SuppressWarnings("deprecation")
    void cluster_that_is_restored_in_place_continues_with_higher_revisions() throws Exception {
        startCluster(1);
        Result before = resultOf(new BlockingKvClient(config(), HttpCalls.to(servers)).execute(PUT));
        Backup backup = BackupCall.to(servers.get(NodeId.of(1))).into(directory.resolve("backup"));
        nodes.remove(1).close();
        Files.move(directory.resolve("node1"), directory.resolve("retired"));
        long first = 0;
        for (int id = 1; id <= 3; id++) {
            first = backup.restore(id, peers(3), "second", 0, directory.resolve("node" + id));
        }
        startCluster(3);
        BlockingKvClient client = new BlockingKvClient(config(), HttpCalls.to(servers));
        Result after = resultOf(client.execute(PUT));
        Thread.sleep(5_000);
        assertThat(backup.firstRevision())
                .isStrictlyBetween(((Result.Written) before).revision(), ((Result.Written) after).revision());
        assertThat(((Result.Changes) resultOf(client.execute(new Watch(KEY, first, 9, 0)))).changes())
                .hasSize(1);
    }

    @Test
    void replica_keeps_running_while_deployments_replace_a_link_in_its_path() throws Exception {
        Path volume = Files.createDirectory(directory.resolve("volume"));
        Path current = Files.createSymbolicLink(directory.resolve("current"), volume);
        var builder = Replica.builder(new Counter(), current.resolve("data"), 1, List.of("127.0.0.1:7001"));
        try (var replica = builder.snapshotEvery(2).start()) {
            for (long count = 1; count <= 10; count++) {
                assertThat(replica.execute(KEY).join()).isEqualTo(count);
                Path link = Files.createSymbolicLink(directory.resolve("next"), volume);
                Files.move(link, current, StandardCopyOption.ATOMIC_MOVE);
                Path backup = current.resolve("backup");
                replica.backup(backup).join();
                Thread.sleep(400);
                Files.move(backup, directory.resolve("backup" + count));
            }
            assertThat(replica.stopped()).isNotDone();
        }
    }

    static final class Counter implements ReplicatedState<Long> {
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
