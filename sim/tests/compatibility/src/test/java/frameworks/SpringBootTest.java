package frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.ManagementFactory;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;

class SpringBootTest {
    private static final String DATABASE = "--spring.datasource.url=jdbc:h2:file:/data/stock";

    @SimTest(seeds = 1, hangSeconds = 300)
    void service_keeps_its_data_across_a_kill_and_a_restart(Sim sim) {
        Machine service = sim.server("stock", StockService.class, DATABASE);
        restartBetweenRequests(sim, service);
        Runs.printHash(sim, "Spring Boot");
    }

    @SimTest(seeds = 1, hangSeconds = 300)
    void executable_jar_reuses_its_classes_after_a_restart(Sim sim) {
        Machine service = sim.server("stock", JavaProgram.jar("target/stock.jar"), DATABASE);
        long loaded = restartBetweenRequests(sim, service);
        // Without reuse, a start loads about 7,000 classes.
        assertTrue(loaded < 2_000, "The restart loaded " + loaded + " classes");
        Runs.printHash(sim, "Spring Boot's jar");
    }

    /** Returns the number of classes that the JVM has loaded since the restart. */
    private static long restartBetweenRequests(Sim sim, Machine service) {
        sim.client("before", client -> {
            request("PUT", "/stock/nails");
            request("PUT", "/stock/bolts");
        });
        sim.run();

        ClassLoadingMXBean classes = ManagementFactory.getClassLoadingMXBean();
        long before = classes.getTotalLoadedClassCount();
        service.kill();
        service.start();

        sim.client("after", client -> {
            request("PUT", "/stock/screws");
            assertEquals("[\"bolts\",\"nails\",\"screws\"]", request("GET", "/stock"));
        });
        sim.run();
        return classes.getTotalLoadedClassCount() - before;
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
