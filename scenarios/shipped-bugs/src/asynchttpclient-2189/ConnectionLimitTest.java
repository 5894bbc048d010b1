package org.asynchttpclient;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import org.asynchttpclient.exception.TooManyConnectionsPerHostException;

class ConnectionLimitTest {
    @SimTest(strict = true)
    void http_connections_return_their_permits(Sim sim) {
        exercise(sim, "http", Faults.usual());
    }

    @SimTest(strict = true)
    void https_connections_return_their_permits(Sim sim) {
        exercise(sim, "https", Faults.usual());
    }

    @SimTest(strict = true)
    void http2_connections_return_their_permits(Sim sim) {
        // A timeout ends only one HTTP/2 stream, so the client need not detect a silently lost connection.
        exercise(sim, "h2", Faults.usual().without(FaultKind.BLACK_HOLE).lasting(ofSeconds(10)));
    }

    private static void exercise(Sim sim, String protocol, Faults faults) {
        sim.server("web", WebServer.class, protocol).readyOnPort(8000);
        String base = protocol.equals("http") ? "http://web:8000/" : "https://web:8000/";
        int acquireTimeout = 100 * (int) sim.pick("wait-for-permit", 0, 1);
        sim.workload("app", () -> {
                    // With a limit of one connection, a single leaked permit prevents recovery.
                    AsyncHttpClient client = Dsl.asyncHttpClient(Dsl.config()
                            .setMaxConnectionsPerHost(1)
                            .setAcquireFreeChannelTimeout(acquireTimeout)
                            .setConnectTimeout(ofSeconds(2))
                            .setHandshakeTimeout(2000)
                            .setRequestTimeout(ofSeconds(3))
                            .setConnectionTtl(ofSeconds(5))
                            .setPooledConnectionIdleTimeout(ofSeconds(2))
                            .setUseInsecureTrustManager(true)
                            .setIoThreadsCount(2));
                    return id -> {
                        if (random(10) == 0) {
                            Future<Response> abandoned =
                                    client.prepareGet(base + "abandoned").execute();
                            Thread.sleep(random(3));
                            abandoned.cancel(true);
                        }
                        String path = random(5) == 0 ? "close/" + id : id;
                        assertThat(get(client, base + path).getResponseBody())
                                .as("response body")
                                .isEqualTo("/" + path);
                    };
                })
                .threads(2);
        sim.run(faults);
    }

    /** Sends a request, and retries while the connection limit rejects it. */
    private static Response get(AsyncHttpClient client, String url) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                return client.prepareGet(url).execute().get();
            } catch (ExecutionException e) {
                if (attempt == 9 || !(e.getCause() instanceof TooManyConnectionsPerHostException)) {
                    throw e;
                }
                Thread.sleep(10L << attempt);
            }
        }
    }

    private static int random(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }
}
