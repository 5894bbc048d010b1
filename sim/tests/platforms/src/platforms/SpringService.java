package platforms;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import frameworks.StockService;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** Runs the Spring Boot service of {@code sim/tests/compatibility}, with Tomcat and an H2 database on the machine's disk. */
class SpringService {
    @SimTest(seeds = 1, hangSeconds = Areas.HANG_SECONDS)
    void stores_an_item(Sim sim) {
        sim.server("stock", StockService.class, "--spring.datasource.url=jdbc:h2:file:/data/stock")
                .readyOnPort(8080);
        assertEquals("[\"nails\"]", sim.call(() -> request("PUT", "/stock/nails") + request("GET", "/stock")));
        Launcher.printHash(sim, "spring");
    }

    private static String request(String method, String path) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create("http://stock:8080" + path).toURL().openConnection();
        connection.setRequestMethod(method);
        return new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
