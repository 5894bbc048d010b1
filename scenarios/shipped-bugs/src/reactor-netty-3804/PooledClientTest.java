package reactor.netty;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import io.netty.resolver.DefaultAddressResolverGroup;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import reactor.core.publisher.Mono;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;
import reactor.netty.resources.ConnectionPoolMetrics;
import reactor.netty.resources.ConnectionProvider;
import reactor.netty.resources.LoopResources;

/** Checks that a pool for HTTP/1.1 and H2C keeps its limits and releases its connections. */
class PooledClientTest {
    @SimTest(strict = true)
    void pool_survives_faults(Sim sim) {
        run(sim, false);
    }

    @SimTest(strict = true)
    void pool_survives_cancellations_and_closed_connections(Sim sim) {
        run(sim, true);
    }

    private static void run(Sim sim, boolean cancel) {
        boolean upgrade = sim.pick("upgrade", 0, 1) == 1;
        boolean evict = sim.pick("evict", 0, 1) == 1;
        List<ConnectionPoolMetrics> pools = new CopyOnWriteArrayList<>();
        sim.server("web", () -> {
                    HttpServer server =
                            HttpServer.create().host("0.0.0.0").port(8080).runOn(LoopResources.create("web", 1, true));
                    (upgrade ? server.protocol(HttpProtocol.HTTP11, HttpProtocol.H2C) : server.maxKeepAliveRequests(5))
                            .handle((request, response) -> response.sendString(Mono.just(request.uri())))
                            .bindNow();
                    new CountDownLatch(1).await();
                })
                .readyOnPort(8080);
        sim.workload("app", () -> {
            var pool = ConnectionProvider.builder("pool")
                    .maxConnections(2)
                    .pendingAcquireMaxCount(100)
                    .pendingAcquireTimeout(Duration.ofSeconds(3))
                    .metrics(true, () -> (name, id, address, metrics) -> pools.add(metrics));
            if (evict) {
                pool.maxIdleTime(Duration.ofMillis(500));
            }
            HttpClient client = HttpClient.create(pool.build())
                    .protocol(HttpProtocol.HTTP11, HttpProtocol.H2C)
                    .runOn(LoopResources.create("app", 2, true))
                    .resolver(DefaultAddressResolverGroup.INSTANCE)
                    .baseUrl("http://web:8080")
                    .responseTimeout(Duration.ofSeconds(2));
            return id -> {
                Mono<String> request =
                        client.get().uri("/" + id).responseContent().aggregate().asString();
                if (cancel && id.hashCode() % 3 == 0) {
                    var pending = request.onErrorComplete().subscribe();
                    Thread.sleep(ThreadLocalRandom.current().nextInt(3));
                    pending.dispose();
                }
                // A cancellation can close a connection that another request shares.
                assertThat(request.retry(cancel ? 3 : 0).toFuture().get()).isEqualTo("/" + id);
            };
        });
        if (cancel) {
            sim.run();
        } else {
            sim.run(Faults.usual().without(FaultKind.BLACK_HOLE).during(Duration.ofSeconds(12)));
        }
        sim.runFor(Duration.ofSeconds(40));
        for (ConnectionPoolMetrics pool : pools) {
            assertThat(pool.pendingAcquireSize()).as("pending acquisitions").isZero();
            assertThat(pool.allocatedSize()).as("allocated connections").isBetween(0, 2);
            assertThat(pool.acquiredSize()).as("acquired connections").isBetween(0, upgrade ? 2 : 0);
        }
    }
}
