package defaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation.Delete;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.Watch;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.host.AsyncCalls;
import dev.ariadne.kvstore.host.AsyncKvClient;
import dev.ariadne.kvstore.host.BatchingCalls;
import dev.ariadne.kvstore.host.BlockingKvClient;
import dev.ariadne.kvstore.host.HttpCalls;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.sim.junit.OnMachine;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** These programs follow the release's manual. Later clients queue operations, use further threads and react to interrupts. */
@OnMachine
class ClientsTest extends NodeFixture {
    @Test
    void burst_to_a_distant_cluster_ends_within_its_deadline() throws Exception {
        startCluster(1);
        BatchingCalls near = new BatchingCalls(HttpCalls.to(servers));
        ScheduledExecutorService link = Executors.newSingleThreadScheduledExecutor();
        AsyncCalls distant = (to, request, nanosMax) -> near.callAsync(to, request, nanosMax)
                .thenApplyAsync(reply -> reply, task -> link.schedule(task, 250, TimeUnit.MILLISECONDS));
        try (AsyncKvClient client = new AsyncKvClient(config(), distant)) {
            assertAllDone(burst(client, 2_000));
        } finally {
            link.shutdown();
        }
    }

    @Test
    void burst_outlasts_an_outage_that_is_shorter_than_its_deadline() throws Exception {
        startCluster(1);
        Address address = servers.get(NodeId.of(1));
        long end = System.nanoTime() + Duration.ofMillis(1_100).toNanos();
        HttpCalls calls = new HttpCalls(node -> System.nanoTime() - end < 0 ? null : address);
        try (AsyncKvClient client = new AsyncKvClient(config(), new BatchingCalls(calls))) {
            assertAllDone(burst(client, 300));
        }
    }

    @Test
    void one_lock_guards_a_blocking_client_and_its_addresses() throws Exception {
        startCluster(1);
        Map<NodeId, Address> shared = Collections.synchronizedMap(servers);
        BlockingKvClient client = new BlockingKvClient(config(), new HttpCalls(shared::get));
        synchronized (shared) {
            assertThat(client.execute(PUT)).isInstanceOf(Outcome.Done.class);
        }
    }

    @Test
    void interrupted_worker_releases_its_key() throws Exception {
        startCluster(1);
        BlockingKvClient direct = new BlockingKvClient(config(), HttpCalls.to(servers));
        BlockingKvClient batching = new BlockingKvClient(config(), new BatchingCalls(HttpCalls.to(servers)));
        direct.execute(PUT);
        Thread.currentThread().interrupt();
        assertThat(resultOf(batching.execute(new Delete(KEY)))).isEqualTo(new Result.Deleted(true));
        assertThat(Thread.interrupted()).isTrue();
        assertThat(resultOf(direct.execute(new Get(KEY)))).isEqualTo(new Result.Value(null, 0));
    }

    @Test
    void watch_outlasts_the_deadline_but_an_unsent_write_does_not() throws Exception {
        startCluster(1);
        try (AsyncKvClient client = new AsyncKvClient(config(), new BatchingCalls(HttpCalls.to(servers)))) {
            var watch =
                    client.execute(new Watch(KEY, 0, 1, Duration.ofSeconds(30).toNanos()), Duration.ofSeconds(1));
            Thread.sleep(8_000);
            client.execute(PUT, Duration.ofDays(365)).join();
            assertThat(((Result.Changes) resultOf(watch.join())).changes()).hasSize(1);
        }
        nodes.remove(1).close();
        long start = System.nanoTime();
        assertThat(new BlockingKvClient(config(), HttpCalls.to(servers)).execute(PUT))
                .isEqualTo(new Outcome.Refused(KvReply.Reason.STOPPED));
        assertThat(System.nanoTime() - start).isLessThan(config().operationNanos() + 20_000_000);
    }

    private static List<CompletableFuture<Outcome>> burst(AsyncKvClient client, int puts) {
        return Stream.generate(() -> client.execute(PUT, Duration.ofSeconds(2)))
                .limit(puts)
                .toList();
    }

    private static void assertAllDone(List<CompletableFuture<Outcome>> outcomes) {
        assertThat(outcomes.stream()
                        .filter(outcome -> outcome.join() instanceof Outcome.Done)
                        .count())
                .isEqualTo(outcomes.size());
    }
}
