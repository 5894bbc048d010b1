package frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;

class SpringBootTest {
    @SimTest(seeds = 1, hangSeconds = 300)
    void service_keeps_its_data_across_a_kill_and_a_restart(Sim sim) {
        Machine service = sim.machine("stock");
        service.main("frameworks.StockService", "--spring.datasource.url=jdbc:h2:file:/data/stock");
        Runs.complete(sim, "before", () -> {
            request("PUT", "/stock/nails");
            request("PUT", "/stock/bolts");
        });

        service.kill();
        service.start();

        Runs.complete(sim, "after", () -> {
            request("PUT", "/stock/screws");
            assertEquals("[\"bolts\",\"nails\",\"screws\"]", request("GET", "/stock"));
        });
        Runs.printHash(sim, "Spring Boot");
    }

    /** Sends a request as soon as the service accepts connections, and returns the body of the response. */
    private static String request(String method, String path) throws IOException, InterruptedException {
        while (true) {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://stock:8080" + path).toURL().openConnection();
            try {
                connection.setRequestMethod(method);
                assertEquals(200, connection.getResponseCode());
                return new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            } catch (ConnectException e) {
                Thread.sleep(200);
            } finally {
                connection.disconnect();
            }
        }
    }
}
