package dev.ariadne.scenarios.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.kvstore.cli.StoreMain;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.KvOperation.Watch;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.host.Access;
import dev.ariadne.kvstore.host.AsyncKvClient;
import dev.ariadne.kvstore.host.Backup;
import dev.ariadne.kvstore.host.BackupCall;
import dev.ariadne.kvstore.host.BlockingKvClient;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;

/** Runs the store's Java clients against nodes on other machines. */
@Tag("live")
@Tag("rotated")
class JavaClientsTest {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final Put PUT = new Put(KEY, KEY);
    private static final Watch WATCH =
            new Watch(KEY, 0, 1, Duration.ofSeconds(50).toNanos());

    @SimTest(seeds = 1, hangSeconds = 300)
    void watches_of_both_clients_leave_a_node_that_falls_silent(Sim sim) {
        List<Machine> nodes = Stream.of(1, 2, 3)
                .map(id -> node(sim, "n" + id, "--id=" + id, "n1:9021,n2:9021,n3:9021"))
                .toList();
        String[] addresses = {"n1:9121", "n2:9121", "n3:9121"};
        sim.client("client", () -> {
            try (AsyncKvClient client = AsyncKvClient.connect(addresses)) {
                Stream<CompletableFuture<Outcome>> asynchronous = Stream.generate(() -> client.execute(WATCH));
                Stream<CompletableFuture<Outcome>> blocking = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> {
                            try (BlockingKvClient own = BlockingKvClient.connect(addresses)) {
                                return own.execute(WATCH);
                            }
                        },
                        task -> new Thread(task).start()));
                var watches = Stream.concat(asynchronous.limit(12), blocking.limit(12))
                        .toList();
                Thread.sleep(5_000);
                nodes.get(0).powerOff();
                assertThat(client.execute(PUT, Duration.ofSeconds(10)).join()).isInstanceOf(Outcome.Done.class);

                CompletableFuture.allOf(watches.toArray(CompletableFuture<?>[]::new))
                        .get(4, TimeUnit.SECONDS);
                assertThat(watches)
                        .map(watch -> (Result.Changes) ((Outcome.Done) watch.join()).result())
                        .allSatisfy(found -> assertThat(found.changes()).hasSize(1));
            }
        });
        sim.run();
    }

    @SimTest(seeds = 1, hangSeconds = 300)
    void host_name_with_an_underscore_works_without_tls(Sim sim) {
        node(sim, "kv_1", "--id=1", "kv_1:9021");
        sim.client("client", () -> {
            try (AsyncKvClient client = AsyncKvClient.connect("kv_1:9121");
                    BlockingKvClient blocking = BlockingKvClient.connect("kv_1:9121");
                    BlockingKvClient misspelled = BlockingKvClient.connect("kv_2:9121")) {
                assertThat(client.execute(PUT).join()).isInstanceOf(Outcome.Done.class);
                assertThat(client.execute(WATCH).join()).isInstanceOf(Outcome.Done.class);
                assertThat(blocking.execute(PUT)).isInstanceOf(Outcome.Done.class);
                assertThat(((Outcome.Refused) misspelled.execute(PUT)).message())
                        .contains("kv_2:9121: the host name is unknown");
            }
            Path backup = Path.of("/backup");
            BackupCall.to(Address.parse("kv_1:9121")).into(backup);
            assertThat(Backup.read(backup).state().map()).containsKey(KEY);
            Access tls = new Access(SSLContext.getDefault(), null);
            assertThatThrownBy(() -> AsyncKvClient.connect(tls, "kv_1:9121"))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll("kv_1:9121", "underscore", "IP address");
        });
        sim.run();
    }

    @SimTest(seeds = 1, hangSeconds = 300)
    void closing_a_client_does_not_affect_a_client_on_another_machine(Sim sim) {
        node(sim, "n1", "--id=1", "n1:9021");
        for (int pauseSeconds : List.of(1, 3)) {
            sim.client("client" + pauseSeconds, () -> {
                try (BlockingKvClient client = BlockingKvClient.connect("n1:9121")) {
                    Thread.sleep(pauseSeconds * 1_000L);
                    assertThat(client.execute(PUT, Duration.ofMillis(900))).isInstanceOf(Outcome.Done.class);
                }
            });
        }
        sim.run();
    }

    private static Machine node(Sim sim, String host, String id, String cluster) {
        return sim.server(host, StoreMain.class, "node", id, "--cluster=" + cluster, "--insecure", "--poll-micros=0")
                .readyOnHttp(9121, "/ready");
    }
}
