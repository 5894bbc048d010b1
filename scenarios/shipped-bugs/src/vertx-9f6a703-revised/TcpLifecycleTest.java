package io.vertx.core;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

class TcpLifecycleTest {
    private static final String HOST = "127.0.0.1";
    private static final Duration LIMIT = ofSeconds(100);

    @SimTest(strict = true)
    void servers_share_and_release_a_port(Sim sim) {
        run(sim, (vertx, port, random) -> {
            NetServer first = server(vertx);
            NetServer second = server(vertx);
            Future<NetServer> listen = first.listen(port, HOST);
            if (random.nextInt(4) == 0) {
                assertThat(settled(Future.join(listen, first.close())))
                        .as("close during listen")
                        .succeedsWithin(LIMIT);
                assertThat(settled(first.close())).as("repeated close").succeedsWithin(LIMIT);
                return;
            }
            if (random.nextBoolean()) await(listen);
            Future<String> deployment = vertx.deployVerticle(context -> second.listen(port, HOST));
            await(listen);
            assertThat(settled(Future.join(first.close(), deployment)))
                    .as("listen during another server's close")
                    .succeedsWithin(LIMIT);
            // The second server may fail to bind while the first server is closing.
            if (deployment.failed()) return;
            NetClient client = vertx.createNetClient();
            assertThat(echo(client, port)).as("echo from the remaining server").succeedsWithin(LIMIT);
            Future<?> closed = Future.join(client.close(), vertx.undeploy(deployment.result()), second.close());
            assertThat(settled(closed)).as("close during undeployment").succeedsWithin(LIMIT);
        });
    }

    @SimTest(strict = true)
    void owners_determine_the_lifetime_of_servers_and_clients(Sim sim) {
        run(sim, (shared, port, random) -> {
            Vertx owner = port % 20 == 3 ? vertx() : shared;
            NetClient client = owner.createNetClient();
            if (owner != shared) {
                await(server(owner).listen(port, HOST).mapEmpty());
                if (port % 200 == 3) System.gc();
                Thread.sleep(10);
                assertThat(echo(client, port))
                        .as("echo from an unreferenced server")
                        .succeedsWithin(LIMIT);
                assertThat(settled(owner.close())).as("closing Vert.x").succeedsWithin(LIMIT);
                return;
            }
            NetServer server = server(owner);
            if (random.nextInt(4) == 0) {
                try (ServerSocket occupant = new ServerSocket(port)) {
                    assertThat(settled(Future.join(
                                    server.listen(port, HOST), server(owner).listen(port, HOST))))
                            .as("listening on an occupied port")
                            .succeedsWithin(LIMIT);
                }
                assertThat(settled(server.close()))
                        .as("close after a failed listen")
                        .succeedsWithin(LIMIT);
            }
            String deployment = await(owner.deployVerticle(
                    () -> context -> server(owner).listen(port, HOST), new DeploymentOptions().setInstances(2)));
            assertThat(echo(client, port)).as("echo from a deployed server").succeedsWithin(LIMIT);
            assertThat(settled(Future.join(owner.undeploy(deployment), client.close())))
                    .as("undeployment")
                    .succeedsWithin(LIMIT);
            // A selector releases a closed socket in its next iteration.
            for (int attempt = 0;
                    attempt < 100
                            && await(shared.executeBlocking(() -> bind(port)).otherwise(0)) == 0;
                    attempt++) Thread.sleep(1000);
            assertThatCode(() -> bind(port))
                    .as("binding the port after undeployment")
                    .doesNotThrowAnyException();
        });
    }

    @SimTest(strict = true)
    void graceful_shutdown_delivers_all_bytes(Sim sim) {
        run(sim, (vertx, port, random) -> {
            Promise<NetSocket> accepted = Promise.promise();
            NetServer server = await(vertx.createNetServer()
                    .connectHandler(accepted::tryComplete)
                    .listen(port, HOST));
            NetClient client = vertx.createNetClient();
            NetSocket[] ends = {await(client.connect(port, HOST)), await(accepted.future())};
            int side = random.nextInt(2);
            NetSocket writer = ends[side];
            NetSocket reader = ends[1 - side];
            StringBuffer received = new StringBuffer();
            CompletableFuture<String> ended = new CompletableFuture<>();
            reader.pause().handler(received::append).endHandler(end -> ended.complete(received.toString()));
            writer.setWriteQueueMaxSize(8);
            int parts = random.nextInt(8) == 0 ? 20 : 2;
            for (int part = 0; part < parts; part++) writer.write("part ");
            reader.fetch(1);
            boolean shutsDown = random.nextBoolean();
            if (shutsDown) writer.shutdownHandler(timeout -> writer.write("bye").onComplete(result -> writer.end()));
            Future<Void> closed = !shutsDown
                    ? writer.end()
                    : side == 0 ? client.shutdown(ofSeconds(200)) : server.shutdown(ofSeconds(200));
            if (random.nextBoolean()) Thread.sleep(1);
            reader.resume();
            assertThat(ended).as("end of the stream").succeedsWithin(LIMIT);
            assertThat(ended.get()).as("received text").isEqualTo("part ".repeat(parts) + (shutsDown ? "bye" : ""));
            assertThat(settled(closed))
                    .as("shutdown after the last socket has closed")
                    .succeedsWithin(LIMIT);
            assertThat(settled(writer.write("late")))
                    .as("write to a closed socket")
                    .succeedsWithin(LIMIT);
            assertThat(settled(Future.join(client.shutdown(ofMillis(1)), server.close())))
                    .as("final close")
                    .succeedsWithin(LIMIT);
        });
    }

    private interface Scenario {
        void run(Vertx vertx, int port, SplittableRandom random) throws Exception;
    }

    private static void run(Sim sim, Scenario scenario) {
        sim.workload("app", () -> {
                    Vertx vertx = vertx();
                    AtomicInteger ports = new AtomicInteger(10_000);
                    return id -> scenario.run(vertx, ports.getAndIncrement(), new SplittableRandom(id.hashCode()));
                })
                .threads(1);
        sim.run();
    }

    private static Vertx vertx() {
        return Vertx.vertx(new VertxOptions().setEventLoopPoolSize(3).setWorkerPoolSize(1));
    }

    private static NetServer server(Vertx vertx) {
        return vertx.createNetServer().connectHandler(socket -> socket.handler(socket::write));
    }

    private static int bind(int port) throws Exception {
        new ServerSocket(port).close();
        return port;
    }

    private static CompletableFuture<Object> echo(NetClient client, int port) {
        return client.connect(port, HOST)
                .compose(socket -> Future.future(
                        response -> socket.handler(response::tryComplete).write("x")))
                .toCompletionStage()
                .toCompletableFuture();
    }

    private static CompletableFuture<?> settled(Future<?> future) {
        return future.otherwiseEmpty().toCompletionStage().toCompletableFuture();
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(100, SECONDS);
    }
}
