package workloads;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.check.Gap;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.stub.HttpStub;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Tag;

@Tag("live")
class UnobservedServersTest {
    /** Forwards the path of each request to the given hosts. */
    public static final class Relay {
        private Relay() {}

        public static void main(String[] hosts) throws IOException {
            HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
            server.createContext("/", exchange -> {
                for (String host : hosts) {
                    post(host + exchange.getRequestURI());
                }
                exchange.sendResponseHeaders(200, -1);
                exchange.close();
            });
            server.start();
        }
    }

    private static void post(String address) throws IOException {
        var connection =
                (HttpURLConnection) URI.create("http://" + address).toURL().openConnection();
        connection.setDoOutput(true);
        connection.getOutputStream().write(new byte[] {8, 5});
        connection.getInputStream().close();
    }

    @SimTest(seeds = 1)
    void check_names_the_servers_and_the_values_that_it_cannot_read(Sim sim) {
        HttpStub.on(sim, "provider").respond("POST", "/*", 200, "");
        sim.server("shop", Relay.class, "cache", "provider").readyOnPort(80);
        sim.server("cache", Relay.class).readyOnPort(80);
        sim.server("unused", Relay.class).readyOnPort(80);
        sim.workload("user", id -> post("shop/" + id))
                .threads(1)
                .recoveringWithin(Duration.ofSeconds(30))
                .checkingEffects();
        sim.run();
        assertThat(Simulator.of(sim).alarms().remarks.gaps())
                .filteredOn(gap -> gap.kind() == Gap.Kind.UNOBSERVED_DATA)
                .map(gap -> gap.description().replaceAll("(,|\\. ).*", ""))
                .containsExactly("the contents of provider.body", "any data on cache");
    }
}
