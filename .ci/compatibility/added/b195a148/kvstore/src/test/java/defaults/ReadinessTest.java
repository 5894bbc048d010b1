package defaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.host.BlockingKvClient;
import dev.ariadne.kvstore.host.HttpCalls;
import dev.ariadne.kvstore.host.KvNodeConfig;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.raft.replica.ReplicatedState;
import dev.ariadne.sim.junit.OnMachine;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** These procedures follow the release's manual. Later nodes compare their digests before they are ready, and wait for a missing file. */
@OnMachine
class ReadinessTest extends NodeFixture {
    private static final List<String> MEMBERS = List.of("127.0.0.1:7001", "127.0.0.1:7002", "127.0.0.1:7003");

    @Test
    void restarted_node_is_ready_while_another_member_hangs() throws Exception {
        startCluster(3);
        nodes.remove(1).shutdown();
        try (ServerSocket hung = new ServerSocket(7001)) {
            nodes.remove(3).shutdown();
            start(3, 3, KvNodeConfig.SERVER);
            resultOf(new BlockingKvClient(config(), HttpCalls.to(servers)).execute(PUT, Duration.ofSeconds(20)));
            Thread.sleep(500);
            assertThat(statusOf(request(2, "/ready"))).isEqualTo(200);
            assertThat(statusOf(request(3, "/ready"))).isEqualTo(200);
            assertThat(hung.isBound()).isTrue();
        }
    }

    @Test
    void replica_gains_a_digest_while_another_member_hangs() throws Exception {
        List<Replica<Counter, Long>> replicas = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            replicas.add(builder(id).start());
        }
        replicas.get(0).execute(KEY).join();
        replicas.get(0).close();
        replicas.get(2).close();
        try (ServerSocket hung = new ServerSocket(7001);
                var second = replicas.get(1);
                var third = builder(3)
                        .digest(counter -> counter.value)
                        .timeout(Duration.ofSeconds(1))
                        .start()) {
            assertThat(second.execute(KEY).join()).isEqualTo(2);
            assertThat(third.ready()).succeedsWithin(Duration.ofSeconds(2));
            assertThat(hung.isBound()).isTrue();
        }
    }

    @Test
    void only_voter_is_ready_although_its_learner_has_never_started() throws Exception {
        var builder = Replica.builder(new Counter(), directory.resolve("data"), 1, MEMBERS.subList(0, 1));
        try (var replica = builder.digest(counter -> counter.value).start()) {
            replica.addLearner(2, MEMBERS.get(1)).join();
            assertThat(replica.ready()).succeedsWithin(Duration.ofSeconds(1));
            Files.move(directory.resolve("data"), directory.resolve("moved"));
            assertThat(replica.stopped()).failsWithin(Duration.ofSeconds(5));
        }
    }

    private Replica.Builder<Counter, Long> builder(int id) throws IOException {
        return Replica.builder(new Counter(), directory.resolve("replica" + id), id, MEMBERS);
    }

    static final class Counter implements ReplicatedState<Long> {
        long value;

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
