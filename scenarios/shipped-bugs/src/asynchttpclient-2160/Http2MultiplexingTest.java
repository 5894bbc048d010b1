package org.asynchttpclient;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import org.asynchttpclient.exception.TooManyConnectionsPerHostException;

class Http2MultiplexingTest {
    private static final String URL = "http://server:8080/";

    @SimTest(strict = true)
    void streams_get_their_own_responses_and_recover_from_faults(Sim sim) {
        boolean limited = sim.pick("limit-connections", 0, 1) == 1;
        sim.server("server", Http2Server.class);
        sim.workload("app", () -> {
                    AsyncHttpClient client = Dsl.asyncHttpClient(config().setMaxConnectionsPerHost(limited ? 2 : -1));
                    return id -> {
                        String body = body(id);
                        check(send(client, "echo", body).get(), body);
                    };
                })
                .within(ofSeconds(10))
                .expecting(TooManyConnectionsPerHostException.class);
        sim.run(Faults.usual());
    }

    @SimTest(strict = true)
    void cancelled_or_reset_stream_does_not_affect_other_streams(Sim sim) {
        sim.server("server", Http2Server.class);
        sim.workload("app", () -> {
                    AsyncHttpClient client = Dsl.asyncHttpClient(config());
                    check(send(client, "echo", "first").get(), "first");
                    return id -> {
                        String body = body(id);
                        Future<Response> sibling = send(client, "echo", body);
                        Future<Response> aborted = send(client, random(2) == 0 ? "reset" : "echo", id);
                        Thread.sleep(random(4));
                        aborted.cancel(true);
                        check(sibling.get(), body);
                    };
                })
                .threads(2)
                .within(ofSeconds(10));
        sim.run();
    }

    @SimTest(strict = true)
    void every_request_ends_when_the_server_closes_the_connection(Sim sim) {
        sim.server("server", Http2Server.class);
        sim.workload("app", () -> {
                    AsyncHttpClient client = Dsl.asyncHttpClient(config());
                    return id -> {
                        List<Future<Response>> responses = new ArrayList<>();
                        for (int i = 0; i < 5; i++) {
                            responses.add(send(client, random(8) == 0 ? "goaway" : "echo", id + i));
                        }
                        for (int i = 0; i < 5; i++) {
                            try {
                                check(responses.get(i).get(), id + i);
                            } catch (ExecutionException rejected) {
                                // GOAWAY may reject a request, but the request must not wait until its timeout.
                                if (rejected.getCause() instanceof TimeoutException) {
                                    throw rejected;
                                }
                            }
                        }
                        Thread.sleep(200);
                        check(send(client, "echo", id).get(), id);
                    };
                })
                .threads(1)
                .within(ofSeconds(15));
        sim.run();
    }

    private static DefaultAsyncHttpClientConfig.Builder config() {
        return Dsl.config()
                .setHttp2Enabled(true)
                .setHttp2CleartextEnabled(true)
                .setHttp2MaxConcurrentStreams(2)
                .setHttp2InitialWindowSize(65_535)
                .setHttp2PingInterval(ofSeconds(2))
                .setConnectTimeout(ofSeconds(2))
                .setRequestTimeout(ofSeconds(3))
                .setReadTimeout(ofSeconds(3))
                .setConnectionTtl(ofSeconds(60))
                .setMaxRequestRetry(1)
                .setIoThreadsCount(2);
    }

    private static Future<Response> send(AsyncHttpClient client, String path, String body) {
        return client.preparePut(URL + path).setBody(body).execute();
    }

    /** Returns a request body, which sometimes exceeds the flow-control window. */
    private static String body(String id) {
        return random(40) == 0 ? id.repeat(14_000) : id;
    }

    private static void check(Response response, String body) {
        assertThat(response).as("response").isNotNull();
        assertThat(response.getProtocol()).as("protocol").isEqualTo(HttpProtocol.HTTP_2);
        assertThat(response.getResponseBody()).as("response body").isEqualTo(body);
    }

    private static int random(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }
}
