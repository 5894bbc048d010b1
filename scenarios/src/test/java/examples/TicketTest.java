package examples;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.CRASH_IN_CALL;
import static dev.ariadne.sim.nemesis.FaultKind.NETWORK;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static dev.ariadne.sim.nemesis.FaultKind.SYNC_FAILURE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Runs a Netty service under faults. */
@Tag("live")
class TicketTest {
    @SimTest(seeds = 3)
    void no_number_is_issued_twice(Sim sim) {
        sim.server("server", TicketServer.class, "8080", "/next").readyOnPort(8080);
        List<Long> issued = new ArrayList<>();
        sim.clients(3, client -> {
            for (int count = 1; client.faultsAreActive(); count = count * 7 % 2_003) {
                int wanted = count;
                client.attempt(() -> issued.addAll(take(wanted)));
                Thread.sleep(5);
            }
            client.retry(() -> issued.addAll(take(1)));
        });

        sim.run(Faults.of(CRASH, CRASH_IN_CALL, POWER_LOSS, RESET, NETWORK, PAUSE, SYNC_FAILURE)
                .during(Duration.ofSeconds(3)));

        assertThat(new HashSet<>(issued).size()).as("distinct numbers").isEqualTo(issued.size());
    }

    private static List<Long> take(int count) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) new URL("http://server:8080/" + count).openConnection();
        connection.setConnectTimeout(500);
        connection.setReadTimeout(1_000);
        try (InputStream in = connection.getInputStream()) {
            List<Long> tickets = new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .map(Long::valueOf)
                    .toList();
            if (tickets.size() != count) {
                throw new AssertionError(tickets.size() + " for " + count);
            }
            return tickets;
        }
    }
}
