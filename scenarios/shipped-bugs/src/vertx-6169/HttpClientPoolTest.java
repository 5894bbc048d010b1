package io.vertx.core;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.allOf;
import static java.util.concurrent.CompletableFuture.runAsync;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import support.EchoServer;

class HttpClientPoolTest {
    @SimTest(strict = true)
    void pool_keeps_its_capacity_after_outages(Sim sim) {
        sim.server("server", EchoServer.class);
        int lifetime = 3 * (int) sim.pick("limited-lifetime", 0, 1);
        sim.workload("app", () -> {
                    HttpClient client = vertx().createHttpClient(
                                    options().setReadIdleTimeout(8),
                                    new PoolOptions().setHttp1MaxSize(2).setMaxLifetime(lifetime));
                    Random random = new Random();
                    return id -> {
                        String path = (random.nextInt(4) == 0 ? "/moved/" : "/") + id;
                        assertThat(send(client, request(path, 2000)).get())
                                .as("response to %s", path)
                                .isEqualTo(id);
                    };
                })
                .within(ofSeconds(20))
                .probeCapacity();
        sim.run(Faults.usual());
    }

    @SimTest(strict = true)
    void timeouts_resets_and_shutdown_do_not_strand_requests(Sim sim) {
        sim.server("server", EchoServer.class);
        sim.workload("app", () -> {
                    Vertx vertx = vertx();
                    Executor threads = Executors.newFixedThreadPool(3);
                    Random random = new Random();
                    return id -> {
                        HttpClient client = vertx.createHttpClient(
                                options(), new PoolOptions().setHttp1MaxSize(1).setEventLoopSize(random.nextInt(2)));
                        CompletableFuture<?> last;
                        try {
                            allOf(IntStream.range(0, 3)
                                            .mapToObj(i -> runAsync(
                                                    () -> sendImpatiently(client, id + "-" + i, random), threads))
                                            .toArray(CompletableFuture[]::new))
                                    .join();
                            // This request can fail if it receives a connection that an abandoned request is closing.
                            awaitEnd(send(client, request("/" + id, 0)), "the pool still provides a connection");
                            assertThat(send(client, request("/" + id, 2000)).get())
                                    .as("response after abandoned requests")
                                    .isEqualTo(id);
                            last = allOf(send(client, request("/a", 2000)), send(client, request("/b", 2000)));
                        } finally {
                            Future<Void> closed = random.nextBoolean() ? client.close() : client.shutdown(1, SECONDS);
                            awaitEnd(closed.toCompletionStage(), "the client closes");
                        }
                        awaitEnd(last, "requests end when the client closes");
                    };
                })
                .threads(1);
        sim.run();
    }

    private static void sendImpatiently(HttpClient client, String id, Random random) {
        RequestOptions options = request("/" + id, 2000).setConnectTimeout(1 + random.nextInt(4));
        if (random.nextInt(4) == 0) options.setIdleTimeout(1);
        if (random.nextInt(4) == 0) options.putHeader("Connection", "close");
        if (random.nextInt(5) == 0) {
            awaitEnd(
                    client.request(options).onSuccess(HttpClientRequest::reset).toCompletionStage(),
                    "the acquisition ends");
            return;
        }
        CompletableFuture<String> response = send(client, options);
        awaitEnd(response, "the request succeeds or fails");
        if (!response.isCompletedExceptionally())
            assertThat(response.join()).as("response body").isEqualTo(id);
    }

    private static CompletableFuture<String> send(HttpClient client, RequestOptions options) {
        // The body handler is registered before the request is sent, so that the handler cannot miss the body.
        return client.request(options)
                .compose(request -> {
                    Future<String> body =
                            request.response().compose(HttpClientResponse::body).map(Object::toString);
                    return request.end().compose(sent -> body);
                })
                .toCompletionStage()
                .toCompletableFuture();
    }

    private static void awaitEnd(CompletionStage<?> stage, String description) {
        assertThat(stage.handle((value, failure) -> true)).as(description).succeedsWithin(ofSeconds(60));
    }

    private static RequestOptions request(String path, long timeoutMillis) {
        return new RequestOptions()
                .setHost("server")
                .setPort(8080)
                .setURI(path)
                .setFollowRedirects(true)
                .setConnectTimeout(timeoutMillis)
                .setIdleTimeout(2000);
    }

    private static HttpClientOptions options() {
        return new HttpClientOptions().setConnectTimeout(5000).setKeepAliveTimeout(5);
    }

    private static Vertx vertx() {
        return Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
    }
}
