package example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.RaftConfig;
import dev.ariadne.raft.core.RawNode;
import dev.ariadne.raft.core.Ready;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.MemoryLog;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** An example of using only the core, with an in-memory log, a queue as the network, and no snapshots. */
class CoreTest {
    private static final Configuration VOTERS = Configuration.of(1, 2, 3);

    private final Deque<Message> network = new ArrayDeque<>();

    private final class Replica {
        final NodeId id;
        final MemoryLog log = new MemoryLog(new Snapshot(EntryId.ZERO, VOTERS), EntryId.ZERO, List.of());
        final List<String> applied = new ArrayList<>();
        final RawNode core;

        Replica(NodeId id) {
            this.id = id;
            core = new RawNode(RaftConfig.defaults(id), log, HardState.INITIAL, new Random(), event -> {});
        }

        void work() {
            while (core.hasReady()) {
                Ready ready = core.ready();
                network.addAll(ready.messages()); // may be sent immediately
                log.append(ready.entries()); // a real log also writes ready.hardState(), and syncs
                ready.promises().stream().filter(to -> !to.to().equals(id)).forEach(network::add); // after the sync
                ready.committed().forEach(entry -> applied.add(entry.data().toUtf8()));
                core.advance(ready);
            }
        }
    }

    @Test
    void three_nodes_apply_a_proposal() {
        List<Replica> replicas = VOTERS.voters().stream().map(Replica::new).toList();
        Replica first = replicas.get(0);
        first.core.campaign();
        settle(replicas);
        first.core.propose(Bytes.utf8("hello"));
        settle(replicas);
        first.core.tick(); // the heartbeat carries the commit index
        settle(replicas);
        assertThat(replicas).allSatisfy(replica -> assertThat(replica.applied).containsExactly("", "hello"));
    }

    private void settle(List<Replica> replicas) {
        replicas.forEach(Replica::work);
        for (Message message = network.poll(); message != null; message = network.poll()) {
            Replica to = replicas.get((int) message.to().value() - 1);
            to.core.step(message);
            to.work();
        }
    }
}
