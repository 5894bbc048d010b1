package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.Command.OpenSession;
import dev.ariadne.kvstore.command.KvOperation.Delete;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.KvOperation.Watch;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.internal.http.RpcOptions;
import dev.ariadne.kvstore.server.ServerConfig;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.sim.junit.OnMachine;
import java.net.ConnectException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how the requests of the Java clients reach the leader, and how they end if they cannot. */
@OnMachine
@Tag("rotated")
class RequestPathTest extends KvNodeFixture {
    private static final Put PUT = new Put(Bytes.utf8("k"), Bytes.utf8("v"));
    private static final Outcome BUSY = new Outcome.Refused(KvReply.Reason.BUSY);
    private static final long SECOND = 1_000_000_000;

    private final AtomicInteger sessions = new AtomicInteger();

    @Test
    void any_single_address_serves_a_client_but_a_plain_rpc_is_still_redirected() throws Exception {
        startThree();
        assertThat(ask(1, "GET", "/v1/snapshot", ""))
                .as("a backup waits for the election")
                .startsWith("200");
        List<KvReply> plain = new ArrayList<>();
        for (int id : nodes.keySet()) {
            String url = nodes.get(id).url();
            assertThat(BlockingKvClient.connect(url).execute(PUT)).isInstanceOf(Outcome.Done.class);
            try (AsyncKvClient client = AsyncKvClient.connect(url)) {
                assertThat(client.execute(PUT).join()).isInstanceOf(Outcome.Done.class);
            }
            plain.add(HttpCalls.to(servers())
                    .call(NodeId.of(id), new KvRequest(NodeBackend.NOBODY, new OpenSession()), SECOND));
        }
        assertThat(plain).filteredOn(KvReply.Refused.class::isInstance).hasSize(2);
        assertThat(ask(1, "POST", "/v1/rpc", "", "Rpc-Options", "later=x, wait=soon"))
                .startsWith("400")
                .contains("soon");
    }

    @Test
    void callbacks_of_one_batch_may_wait_for_each_other() throws Exception {
        start(config(1, cluster.subList(0, 1)));
        assertThat(ask(1, "PUT", "/k", "v")).startsWith("204");
        Phaser all = new Phaser(20);
        try (AsyncKvClient client = AsyncKvClient.connect(nodes.get(1).url())) {
            var outcomes = Stream.generate(() -> client.execute(PUT, Duration.ofMillis(500))
                            .whenComplete((outcome, error) -> all.arriveAndAwaitAdvance()))
                    .limit(20)
                    .toList();
            assertThat(outcomes).map(CompletableFuture::join).hasOnlyElementsOfType(Outcome.Done.class);
        }
    }

    @Test
    void burst_shares_the_sessions_and_only_unsent_operations_time_out() {
        try (AsyncKvClient client = replyingAfter(300, 4)) {
            var burst = Stream.generate(() -> client.execute(PUT)).limit(100).toList();
            long start = System.nanoTime();
            client.execute(new Watch(Bytes.EMPTY, 0, 1, SECOND)).join();
            assertThat(System.nanoTime() - start).as("a watch is not queued").isLessThan(SECOND);
            List<Outcome> outcomes = burst.stream().map(CompletableFuture::join).toList();
            assertThat(outcomes.subList(0, 52)).hasOnlyElementsOfType(Outcome.Done.class);
            assertThat(outcomes.subList(52, 100)).containsOnly(BUSY);
            assertThat(sessions).hasValue(4);
        }
    }

    @Test
    void burst_succeeds_although_the_cluster_has_fewer_sessions() throws Exception {
        ServerConfig threeSessions = new ServerConfig(3, 1_000, 1_000, SECOND, SECOND);
        start(new KvNodeConfig(
                1, cluster.get(0), cluster.subList(0, 1), false, ANY_PORT, data(1), raft, threeSessions));
        assertThat(ask(1, "PUT", "/k", "v")).startsWith("204");
        try (AsyncKvClient client = AsyncKvClient.connect(nodes.get(1).url())) {
            var burst = Stream.generate(() -> client.execute(PUT)).limit(100).toList();
            assertThat(burst)
                    .map(put -> ((Result.Written) ((Outcome.Done) put.join()).result()).revision())
                    .as("the sessions do not keep evicting each other")
                    .allMatch(revision -> revision < 1_000);
        }
    }

    @Test
    void retry_shares_the_result_of_a_command_only_while_it_is_pending() {
        PendingCommands pending = new PendingCommands();
        CompletableFuture<KvReply> commit = new CompletableFuture<>();
        var first = pending.submit(opening(1, 1), () -> commit);
        var retry = pending.submit(opening(1, 2), CompletableFuture::new);
        var ofAnotherClient = pending.submit(opening(2, 1), CompletableFuture::new);
        var next = retry.thenCompose(reply -> pending.submit(opening(1, 3), CompletableFuture::new));
        Result opened = new Result.SessionOpened(7);
        commit.complete(new KvReply.Done(new RequestId(1, 1), opened));
        assertThat(first).isCompletedWithValue(commit.join());
        assertThat(retry).isCompletedWithValue(new KvReply.Done(new RequestId(1, 2), opened));
        assertThat(List.of(ofAnotherClient, next)).noneMatch(CompletableFuture::isDone);
    }

    @Test
    void forwarded_request_ends_when_another_node_leads() {
        NodeId self = NodeId.of(1);
        NodeId silent = NodeId.of(2);
        KvRequest request = opening(1, 1);
        RpcForwarder forwarder = new RpcForwarder(
                self,
                () -> silent,
                attempt -> attempt.to().equals(self)
                        ? CompletableFuture.completedFuture(
                                new KvReply.Refused(request.id(), KvReply.Reason.NOT_LEADER, silent))
                        : new CompletableFuture<>(),
                new ThreadAlarms());
        var reply = forwarder.call(request, new RpcOptions(SECOND, List.of(silent)));
        assertThat(reply).isNotDone();
        forwarder.onNewLeader(NodeId.of(3));
        assertThat(reply).isCompletedWithValue(new KvReply.Unknown(request.id()));
    }

    @Test
    void callback_threads_exceed_their_limit_only_after_a_standstill() throws Exception {
        Executor threads = CallbackExecutor.daemonThreads("test");
        AtomicInteger starts = new AtomicInteger();
        Executor callbacks = new CallbackExecutor(task -> {
            if (starts.incrementAndGet() == 1) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            threads.execute(task);
        });
        CountDownLatch all = new CountDownLatch(CallbackExecutor.BUSY_MAX + 20);
        for (long left = all.getCount(); left > 0; left--) {
            callbacks.execute(() -> {
                all.countDown();
                Uninterruptibles.awaitUninterruptibly(all);
            });
        }
        assertThat(all.await(190, TimeUnit.MILLISECONDS)).isFalse();
        assertThat(all.await(1, TimeUnit.SECONDS)).isTrue();
    }

    private static KvRequest opening(long client, long attempt) {
        return new KvRequest(new RequestId(client, attempt), new OpenSession());
    }

    @Test
    void large_values_run_in_smaller_numbers_and_closing_refuses_the_queue() {
        AsyncKvClient client = replyingAfter(300, 256);
        Put large = new Put(PUT.key(), Bytes.wrap(new byte[1 << 20]));
        var burst = Stream.generate(() -> client.execute(large)).limit(9).toList();
        client.close();
        assertThat(sessions).hasValue(8);
        assertThat(burst.get(8)).isCompletedWithValue(BUSY);
    }

    @Test
    void reply_is_accepted_after_its_attempt_is_overdue() {
        try (AsyncKvClient client = replyingAfter(1_200, 1)) {
            assertThat(client.execute(PUT).join()).isInstanceOf(Outcome.Done.class);
        }
    }

    @Test
    void callback_of_a_timeout_may_wait_for_another_timeout() throws Exception {
        try (AsyncKvClient client = replyingAfter(60_000, 1)) {
            var nested =
                    client.execute(PUT).thenApply(first -> client.execute(PUT).join());
            assertThat(nested.get(11, TimeUnit.SECONDS).cause().orElseThrow()).hasMessage("node 1 had not responded");
        }
    }

    @Test
    void outcome_keeps_the_error_of_each_server_without_changing_its_equality() {
        String closed = cluster.get(0).toString();
        Outcome outcome = BlockingKvClient.connect(closed, "no-such-host:1").execute(PUT, Duration.ofMillis(200));
        assertThat(outcome).isEqualTo(new Outcome.Refused(KvReply.Reason.STOPPED));
        assertThat(((Outcome.Refused) outcome).message()).contains(closed, "no-such-host:1: the host name is unknown");
        assertThat(outcome.cause().orElseThrow()).hasCauseInstanceOf(ConnectException.class);
        assertThatThrownBy(() -> BlockingKvClient.connect("https://" + closed))
                .hasMessageContaining("Access with a CA");
    }

    @Test
    void interrupt_ends_a_blocking_operation_at_once() throws Exception {
        try (ServerSocket silent = new ServerSocket(0)) {
            BlockingKvClient client = BlockingKvClient.connect("127.0.0.1:" + silent.getLocalPort());
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS).execute(Thread.currentThread()::interrupt);
            long start = System.nanoTime();
            assertThat(client.execute(new Get(PUT.key()))).isEqualTo(new Outcome.Unknown());
            assertThat(client.execute(PUT)).isInstanceOf(Outcome.Refused.class);
            assertThat(Thread.interrupted()).isTrue();
            assertThat(System.nanoTime() - start).isLessThan(SECOND / 2);
        }
    }

    /** The transport of this client drops a reply that would exceed the timeout of its call. */
    private AsyncKvClient replyingAfter(long millis, int concurrency) {
        AsyncCalls calls = (to, request, nanosMax) -> {
            Result result = request.body() instanceof OpenSession
                    ? new Result.SessionOpened(sessions.incrementAndGet())
                    : new Result.Written(1);
            CompletableFuture<KvReply> reply = new CompletableFuture<>();
            return millis * 1_000_000 > nanosMax
                    ? reply
                    : reply.completeOnTimeout(new KvReply.Done(request.id(), result), millis, TimeUnit.MILLISECONDS);
        };
        return new AsyncKvClient(BlockingKvClient.patient(List.of(NodeId.of(1))), calls, concurrency);
    }

    @Test
    void burst_outlasts_an_outage_that_is_shorter_than_its_deadline() throws Exception {
        start(config(1, cluster.subList(0, 1)));
        eventually("the node is ready", () -> ask(1, "GET", "/ready", "").startsWith("200"));
        long end = System.nanoTime() + 11 * SECOND / 10;
        HttpCalls calls = new HttpCalls(
                node -> System.nanoTime() - end < 0 ? null : servers().get(node));
        try (AsyncKvClient client = new AsyncKvClient(patient(), new BatchingCalls(calls))) {
            var burst = Stream.generate(() -> client.execute(PUT, Duration.ofSeconds(2)))
                    .limit(300)
                    .toList();
            assertThat(burst).map(CompletableFuture::join).hasOnlyElementsOfType(Outcome.Done.class);
        }
    }

    @Test
    void thread_that_is_already_interrupted_can_still_release_its_key() throws Exception {
        start(config(1, cluster.subList(0, 1)));
        resultOf(new BlockingKvClient(patient(), HttpCalls.to(servers())).execute(PUT));
        BlockingKvClient client = new BlockingKvClient(patient(), new BatchingCalls(HttpCalls.to(servers())));

        Thread.currentThread().interrupt();

        assertThat(resultOf(client.execute(new Delete(PUT.key())))).isEqualTo(new Result.Deleted(true));
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void watch_omits_the_changes_up_to_a_revision_that_is_not_reached_yet() throws Exception {
        start(config(1, cluster.subList(0, 1)));
        Thread.sleep(5_000); // a new leader's own entries also have revisions
        try (AsyncKvClient client = new AsyncKvClient(patient(), HttpCalls.to(servers()))) {
            long first = put(client);
            var watch = client.execute(new Watch(PUT.key(), first + 1, 9, 10 * SECOND));
            Thread.sleep(5_000);

            assertThat(put(client)).isEqualTo(first + 1);
            long third = put(client);

            assertThat(((Result.Changes) resultOf(watch.join())).changes())
                    .map(change -> change.revision())
                    .containsExactly(third);
        }
    }

    @Test
    void watch_lasts_for_its_whole_wait_while_other_keys_replace_the_retained_changes() throws Exception {
        ServerConfig retainsFour = new ServerConfig(10_000, 10_000, 4, 55 * SECOND, SECOND, 1 << 20);
        start(new KvNodeConfig(1, cluster.get(0), cluster.subList(0, 1), false, ANY_PORT, data(1), raft, retainsFour));
        try (AsyncKvClient client = new AsyncKvClient(patient(), new BatchingCalls(HttpCalls.to(servers())))) {
            var watch = client.execute(new Watch(PUT.key(), put(client), 9, 10 * SECOND));
            long start = System.nanoTime();
            while (!watch.isDone()) {
                Thread.sleep(100);
                client.execute(new Put(Bytes.utf8("other"), PUT.value())).join();
            }

            assertThat(((Result.Changes) resultOf(watch.join())).changes()).isEmpty();
            assertThat(System.nanoTime() - start).isCloseTo(10 * SECOND, within(SECOND / 2));
        }
    }

    /** Returns the revision of the write. */
    private static long put(AsyncKvClient client) {
        return ((Result.Written) resultOf(client.execute(PUT).join())).revision();
    }

    private static Result resultOf(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Done.class);
        return ((Outcome.Done) outcome).result();
    }
}
