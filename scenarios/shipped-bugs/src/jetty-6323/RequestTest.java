package org.eclipse.jetty.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.time.Duration;
import support.EchoServer;

class RequestTest {
    @SimTest
    void responses_match(Sim sim) {
        sim.server("server", EchoServer.class);
        sim.workload("app", () -> {
                    HttpClient http = new HttpClient();
                    http.start();
                    return id -> {
                        String url = "http://server:8080/" + (id.hashCode() % 2 == 0 ? "moved/" : "") + id;
                        assertThat(http.newRequest(url)
                                        .timeout(5, SECONDS)
                                        .send()
                                        .getContentAsString())
                                .isEqualTo(id);
                    };
                })
                .within(Duration.ofSeconds(5));
        sim.run(Faults.usual());
    }
}
