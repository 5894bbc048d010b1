package defaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.KvOperation.Watch;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.host.AsyncKvClient;
import dev.ariadne.kvstore.host.BatchingCalls;
import dev.ariadne.kvstore.host.BlockingKvClient;
import dev.ariadne.kvstore.host.HttpCalls;
import dev.ariadne.kvstore.server.ServerConfig;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.sim.junit.OnMachine;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** These programs follow the release's manual. Later clients split a long watch, and release their connections when they are closed. */
@OnMachine
class WatchesTest extends NodeFixture {
    private static final long WAIT_NANOS = Duration.ofSeconds(10).toNanos();

    @Test
    void watch_omits_the_changes_up_to_a_revision_that_is_not_reached_yet() throws Exception {
        startCluster(1);
        try (AsyncKvClient client = new AsyncKvClient(config(), HttpCalls.to(servers))) {
            long first = revisionOf(client.execute(PUT));
            var watch = client.execute(new Watch(KEY, first + 1, 9, WAIT_NANOS));
            Thread.sleep(5_000);
            assertThat(revisionOf(client.execute(PUT))).isEqualTo(first + 1);
            long third = revisionOf(client.execute(PUT));
            assertThat(changesOf(watch).changes())
                    .singleElement()
                    .satisfies(change -> assertThat(change.revision()).isEqualTo(third));
        }
    }

    @Test
    void watch_lasts_for_its_whole_wait_while_other_keys_replace_the_retained_changes() throws Exception {
        start(1, 1, new ServerConfig(10_000, 10_000, 4, 55_000_000_000L, 1_000_000_000, 1 << 20));
        awaitReady(1);
        try (AsyncKvClient client = new AsyncKvClient(config(), new BatchingCalls(HttpCalls.to(servers)))) {
            long first = revisionOf(client.execute(PUT));
            long start = System.nanoTime();
            var watch = client.execute(new Watch(KEY, first, 9, WAIT_NANOS));
            while (!watch.isDone()) {
                Thread.sleep(100);
                client.execute(new Put(Bytes.utf8("other"), KEY)).join();
            }
            assertThat(changesOf(watch).changes()).isEmpty();
            assertThat(System.nanoTime() - start).isBetween(WAIT_NANOS, WAIT_NANOS + 500_000_000);
        }
    }

    @Test
    void closing_a_client_in_its_callback_does_not_disturb_another_user_of_the_transport() throws Exception {
        startCluster(1);
        BatchingCalls calls = new BatchingCalls(HttpCalls.to(servers));
        try (AsyncKvClient watcher = new AsyncKvClient(config(), calls)) {
            var watch = watcher.execute(new Watch(KEY, 0, 9, WAIT_NANOS));
            for (int i = 0; i < 3; i++) {
                AsyncKvClient brief = new AsyncKvClient(config(), calls);
                brief.execute(new Put(Bytes.utf8("other"), KEY))
                        .thenRun(brief::close)
                        .get(1, TimeUnit.SECONDS);
                Thread.sleep(2_000);
            }
            resultOf(new BlockingKvClient(config(), calls).execute(PUT));
            assertThat(changesOf(watch).changes()).hasSize(1);
        }
    }

    private static long revisionOf(CompletableFuture<Outcome> write) {
        return ((Result.Written) resultOf(write.join())).revision();
    }

    private static Result.Changes changesOf(CompletableFuture<Outcome> watch) {
        return (Result.Changes) resultOf(watch.join());
    }
}
