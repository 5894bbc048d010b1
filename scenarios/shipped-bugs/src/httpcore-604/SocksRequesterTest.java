package org.apache.hc.core5;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.Message;
import org.apache.hc.core5.http.impl.bootstrap.AsyncRequesterBootstrap;
import org.apache.hc.core5.http.impl.bootstrap.HttpAsyncRequester;
import org.apache.hc.core5.http.nio.entity.StringAsyncEntityConsumer;
import org.apache.hc.core5.http.nio.support.AsyncRequestBuilder;
import org.apache.hc.core5.http.nio.support.BasicResponseConsumer;
import org.apache.hc.core5.reactor.IOReactorConfig;
import org.apache.hc.core5.util.Timeout;
import support.EchoServer;

class SocksRequesterTest {
    private static final Timeout TIMEOUT = Timeout.ofSeconds(2);

    @SimTest(strict = true)
    void requests_end_and_recover_from_faults(Sim sim) {
        servers(sim);
        sim.workload("app", () -> {
                    List<HttpAsyncRequester> requesters = List.of(requester(null), requester("secret"));
                    return id -> echo(requesters.get(id.hashCode() & 1), id);
                })
                .threads(3)
                .within(ofSeconds(30));
        sim.run(Faults.usual());
    }

    @SimTest(strict = true)
    void rejected_handshakes_fail_the_request_and_release_the_connection(Sim sim) {
        servers(sim);
        sim.workload("app", () -> {
                    HttpAsyncRequester authorized = requester("secret");
                    HttpAsyncRequester unauthorized = requester("wrong");
                    return id -> {
                        boolean wrongPassword = id.hashCode() % 2 == 0;
                        Future<?> rejected = wrongPassword ? send(unauthorized, 8080, id) : send(authorized, 8081, id);
                        assertThat(catchThrowable(() -> rejected.get(120, SECONDS)))
                                .as(wrongPassword ? "request with a wrong password" : "request to a closed port")
                                .isInstanceOf(ExecutionException.class);
                        echo(authorized, id);
                    };
                })
                .threads(2);
        sim.run();
    }

    private static void servers(Sim sim) {
        sim.server("web", EchoServer.class).readyOnPort(8080);
        sim.server("proxy", SocksProxy.class).readyOnPort(1080);
    }

    private static HttpAsyncRequester requester(String password) {
        HttpAsyncRequester requester = AsyncRequesterBootstrap.bootstrap()
                .setIOReactorConfig(IOReactorConfig.custom()
                        .setIoThreadCount(2)
                        .setSoTimeout(TIMEOUT)
                        .setSocksProxyAddress(new InetSocketAddress("proxy", 1080))
                        .setSocksProxyUsername(password == null ? null : "user")
                        .setSocksProxyPassword(password)
                        .build())
                .setDefaultMaxPerRoute(4)
                .setMaxTotal(8)
                .create();
        requester.start();
        return requester;
    }

    private static void echo(HttpAsyncRequester requester, String id) throws Exception {
        Message<HttpResponse, String> response = send(requester, 8080, id).get();
        assertThat(response.getHead().getCode()).as("status").isEqualTo(200);
        assertThat(response.getBody()).as("response to %s", id).isEqualTo(id + "-body");
    }

    /** Each request closes its connection, so that the next request needs a new handshake. */
    private static Future<Message<HttpResponse, String>> send(HttpAsyncRequester requester, int port, String id) {
        return requester.execute(
                AsyncRequestBuilder.post("http://web:" + port + "/" + id)
                        .addHeader("Connection", "close")
                        .setEntity("-body")
                        .build(),
                new BasicResponseConsumer<>(new StringAsyncEntityConsumer()),
                TIMEOUT,
                null);
    }
}
