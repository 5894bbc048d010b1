package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.command.Command.InSession;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LargeUpdateCallsTest {
    private static final NodeId FIRST = NodeId.of(1);
    private static final NodeId SECOND = NodeId.of(2);
    private static final int LARGE = 100_000;

    private final List<CompletableFuture<KvReply>> sent = new ArrayList<>();
    private NodeId leader = FIRST;
    private long attempts;

    private final AsyncCalls calls = new LargeUpdateCalls(
            (to, request, nanosMax) -> {
                sent.add(new CompletableFuture<>());
                return sent.get(sent.size() - 1);
            },
            node -> node.equals(leader),
            5);

    @Test
    void retry_is_rejected_until_the_leader_replies() {
        send(FIRST, 1, LARGE);
        send(SECOND, 1, LARGE);
        assertThat(sent).hasSize(1);
        sent.get(0).complete(new KvReply.Unknown(new RequestId(7, 1)));
        send(FIRST, 1, LARGE);
        assertThat(sent).hasSize(2);
    }

    @Test
    void retry_is_sent_after_a_change_of_the_leader() {
        send(FIRST, 1, LARGE);
        leader = SECOND;
        send(SECOND, 1, LARGE);
        assertThat(sent).hasSize(2);
    }

    @Test
    void next_update_and_retries_of_small_updates_are_sent() {
        send(FIRST, 1, LARGE);
        send(FIRST, 2, LARGE);
        send(FIRST, 3, 100);
        send(FIRST, 3, 100);
        assertThat(sent).hasSize(4);
    }

    private void send(NodeId to, long sequence, int bytes) {
        InSession update = new InSession(1, sequence, new Put(Bytes.utf8("key"), Bytes.wrap(new byte[bytes])));
        var unused = calls.callAsync(to, new KvRequest(new RequestId(7, ++attempts), update), 1);
    }
}
