package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.client.ClientConfig;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation.Watch;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests what the clients pass to a transport that the application has implemented. */
class OwnTransportTest {
    private static final ClientConfig CONFIG = BlockingKvClient.patient(List.of(NodeId.of(1)));
    private static final Watch WATCH =
            new Watch(Bytes.EMPTY, 3, 1, Duration.ofSeconds(30).toNanos());
    private static final Result NOTHING = new Result.Changes(List.of(), 10);

    private final List<KvRequest.Body> requests = new ArrayList<>();

    @Test
    void watch_is_one_request_that_may_take_the_whole_wait() {
        try (BlockingKvClient blocking = new BlockingKvClient(CONFIG, this::call);
                AsyncKvClient async = new AsyncKvClient(
                        CONFIG,
                        (to, request, nanosMax) -> CompletableFuture.completedFuture(call(to, request, nanosMax)))) {
            assertThat(blocking.execute(WATCH)).isEqualTo(new Outcome.Done(NOTHING));
            assertThat(async.execute(WATCH).join()).isEqualTo(new Outcome.Done(NOTHING));
        }
        assertThat(requests).containsExactly(WATCH, WATCH);
    }

    private KvReply call(NodeId to, KvRequest request, long nanosMax) {
        assertThat(nanosMax).isGreaterThan(Duration.ofSeconds(20).toNanos());
        requests.add(request.body());
        return new KvReply.Done(request.id(), NOTHING);
    }
}
