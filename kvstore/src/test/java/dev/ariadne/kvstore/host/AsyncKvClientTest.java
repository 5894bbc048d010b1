package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.kvstore.client.ClientConfig;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.client.Outcome.Done;
import dev.ariadne.kvstore.command.Command.OpenSession;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.IfRevision;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.KvOperation.Range;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvReply.Reason;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.sim.junit.OnMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnMachine
@Tag("rotated")
class AsyncKvClientTest extends KvNodeFixture {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final Bytes KEY = Bytes.utf8("k");

    /** The requests that the client has sent and the test has not taken yet. */
    private final ConcurrentLinkedQueue<Sent> sent = new ConcurrentLinkedQueue<>();

    private record Sent(NodeId to, KvRequest request, CompletableFuture<KvReply> reply) {}

    @Test
    void concurrent_operations_each_take_effect_once() throws Exception {
        startThree();
        try (AsyncKvClient client = new AsyncKvClient(patient(), HttpCalls.to(servers()))) {
            List<CompletableFuture<Outcome>> puts = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                puts.add(client.execute(new IfRevision(0, new Put(Bytes.utf8("key" + i), Bytes.utf8("v" + i)))));
                if (i == 50) {
                    nodes.remove(1).close();
                }
            }
            for (CompletableFuture<Outcome> put : puts) {
                assertThat(put.get(20, TimeUnit.SECONDS))
                        .as("a second execution would have failed the revision condition")
                        .isInstanceOfSatisfying(
                                Done.class, done -> assertThat(done.result()).isInstanceOf(Result.Written.class));
            }
            Done all = (Done) client.execute(new Range(Bytes.EMPTY, null, 1000)).get();
            assertThat(((Result.Page) all.result()).pairs()).hasSize(100);
        }
    }

    @Test
    void leader_hint_is_followed_and_the_pooled_client_is_reused() throws Exception {
        try (AsyncKvClient client = scripted(10_000, 10_000)) {
            CompletableFuture<Outcome> first = client.execute(new Get(KEY));
            Sent asked = take();
            NodeId other = asked.to().equals(ONE) ? TWO : ONE;
            asked.reply().complete(new KvReply.Refused(asked.request().id(), Reason.NOT_LEADER, other));
            Sent again = take();
            assertThat(again.to()).isEqualTo(other);
            again.reply().complete(new KvReply.Done(again.request().id(), new Result.Value(null, 0)));
            assertThat(first.get()).isEqualTo(new Done(new Result.Value(null, 0)));

            CompletableFuture<Outcome> second = client.execute(new Get(KEY));
            Sent last = take();
            assertThat(last.to()).isEqualTo(other);
            assertThat(last.request().id().client())
                    .isEqualTo(asked.request().id().client());
            asked.reply().complete(new KvReply.Done(asked.request().id(), new Result.Value(KEY, 1)));
            last.reply().complete(new KvReply.Done(last.request().id(), new Result.Value(KEY, 2)));
            assertThat(second.get()).isEqualTo(new Done(new Result.Value(KEY, 2)));
        }
    }

    @Test
    void concurrent_operations_use_separate_clients() throws Exception {
        try (AsyncKvClient client = scripted(10_000, 10_000)) {
            var unused = client.execute(new Get(KEY));
            var another = client.execute(new Get(KEY));
            assertThat(take().request().id().client())
                    .isNotEqualTo(take().request().id().client());
            assertThat(another).isNotDone();
        }
    }

    @Test
    void timeout_yields_unknown_for_a_sent_update_and_refused_for_an_unsent_one() throws Exception {
        try (AsyncKvClient client = scripted(60_000, 20)) {
            CompletableFuture<Outcome> unsent = client.execute(new Put(KEY, KEY), Duration.ofMillis(100));
            assertThat(unsent.get(20, TimeUnit.SECONDS))
                    .as("no session was opened, so the update was never sent")
                    .isInstanceOf(Outcome.Refused.class);
            sent.clear();
            CompletableFuture<Outcome> put = client.execute(new Put(KEY, KEY), Duration.ofMillis(500));
            Sent open = take();
            open.reply().complete(new KvReply.Done(open.request().id(), new Result.SessionOpened(7)));
            Sent first = take();
            Sent second = take();
            assertThat(second.request().body())
                    .as("a retry")
                    .isEqualTo(first.request().body());
            assertThat(put.get(20, TimeUnit.SECONDS)).isEqualTo(new Outcome.Unknown());
        }
    }

    @Test
    void closing_the_client_ends_all_operations() throws Exception {
        AsyncKvClient client = scripted(60_000, 60_000);
        CompletableFuture<Outcome> unsent = client.execute(new Put(KEY, KEY));
        CompletableFuture<Outcome> sentOut = client.execute(new Get(KEY));
        take();
        take();
        client.close();
        assertThat(unsent.get(20, TimeUnit.SECONDS)).as("without a session").isInstanceOf(Outcome.Refused.class);
        assertThat(sentOut.get(20, TimeUnit.SECONDS)).isEqualTo(new Outcome.Unknown());
        assertThat(client.execute(new Put(KEY, KEY)).get(20, TimeUnit.SECONDS)).isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void denied_operation_fails_and_the_client_stays_usable() throws Exception {
        try (AsyncKvClient client = scripted(60_000, 60_000)) {
            CompletableFuture<Outcome> denied = client.execute(new Get(KEY));
            take().reply().completeExceptionally(new DeniedException("not you"));
            assertThatThrownBy(() -> denied.get(20, TimeUnit.SECONDS)).hasRootCauseInstanceOf(DeniedException.class);
            CompletableFuture<Outcome> next = client.execute(new Get(KEY));
            Sent asked = take();
            asked.reply().complete(new KvReply.Done(asked.request().id(), new Result.Value(null, 0)));
            assertThat(next.get(20, TimeUnit.SECONDS)).isInstanceOf(Done.class);
            assertThat(client.execute(new Put(KEY, KEY), Duration.ofMillis(100)).get(20, TimeUnit.SECONDS))
                    .as("the denial does not affect a later operation")
                    .isInstanceOf(Outcome.Refused.class);
        }
    }

    @Test
    void outcome_is_unknown_if_a_denial_follows_an_indeterminate_attempt() throws Exception {
        try (AsyncKvClient client = scripted(60_000, 60_000)) {
            CompletableFuture<Outcome> put = client.execute(new Put(KEY, KEY));
            Sent open = take();
            open.reply().complete(new KvReply.Done(open.request().id(), new Result.SessionOpened(7)));
            Sent first = take();
            first.reply().complete(new KvReply.Unknown(first.request().id()));
            take().reply().completeExceptionally(new DeniedException("not you"));
            assertThat(put.get(20, TimeUnit.SECONDS)).isEqualTo(new Outcome.Unknown());
        }
    }

    @Test
    void denial_of_an_obsolete_attempt_is_ignored() throws Exception {
        try (AsyncKvClient client = scripted(60_000, 20)) {
            CompletableFuture<Outcome> get = client.execute(new Get(KEY));
            Sent first = take();
            Sent second = take();
            first.reply().completeExceptionally(new DeniedException("not you"));
            assertThat(get).isNotDone();
            second.reply().complete(new KvReply.Done(second.request().id(), new Result.Value(null, 0)));
            assertThat(get.get(20, TimeUnit.SECONDS)).isInstanceOf(Done.class);
        }
    }

    @Test
    void blocking_client_distinguishes_a_denial_from_an_unknown_outcome() {
        List<Reason> refusals = new ArrayList<>();
        Calls calls = (to, request, nanosMax) -> {
            if (request.body() instanceof OpenSession) {
                return new KvReply.Done(request.id(), new Result.SessionOpened(7));
            } else if (refusals.isEmpty()) {
                throw new DeniedException("not you");
            }
            return refusals.remove(0).equals(Reason.BUSY)
                    ? new KvReply.Refused(request.id(), Reason.BUSY, null)
                    : new KvReply.Unknown(request.id());
        };
        BlockingKvClient client = new BlockingKvClient(
                new ClientConfig(List.of(ONE, TWO), 60_000_000_000L, 60_000_000_000L, 1_000, 1_000, false), calls);
        refusals.add(Reason.BUSY);
        assertThatThrownBy(() -> client.execute(new Put(KEY, KEY))).hasMessage("not you");
        refusals.add(Reason.STOPPED);
        assertThat(client.execute(new Put(KEY, KEY))).isEqualTo(new Outcome.Unknown());
        assertThatThrownBy(() -> client.execute(new Put(KEY, KEY))).hasMessage("not you");
    }

    private AsyncKvClient scripted(long operationMillis, long attemptMillis) {
        ClientConfig config = new ClientConfig(
                List.of(ONE, TWO), operationMillis * 1_000_000, attemptMillis * 1_000_000, 1_000_000, 5_000_000, false);
        return new AsyncKvClient(config, (to, request, nanosMax) -> {
            CompletableFuture<KvReply> reply = new CompletableFuture<>();
            sent.add(new Sent(to, request, reply));
            return reply;
        });
    }

    private Sent take() throws Exception {
        eventually("a request", () -> !sent.isEmpty());
        return sent.remove();
    }
}
