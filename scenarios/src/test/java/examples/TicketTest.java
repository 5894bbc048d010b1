package examples;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;

/** Runs a Netty service under faults. */
@Tag("live")
class TicketTest {
    private static final int CLIENTS = 3;
    private static final long FAULTS_NANOS = 3_000_000_000L;

    private final List<Long> given = new ArrayList<>();
    private final Set<String> served = new HashSet<>();
    private boolean isHealed;

    @SimTest(seeds = 3)
    void no_number_is_issued_twice(Sim sim) {
        sim.machine("server").main(TicketServer.class.getName(), "8080", "/next");
        sim.faults(FaultLimits.upTo(FAULTS_NANOS)
                .only(
                        FaultKind.CRASH,
                        FaultKind.CRASH_IN_CALL,
                        FaultKind.POWER_LOSS,
                        FaultKind.RESET,
                        FaultKind.NETWORK,
                        FaultKind.PAUSE,
                        FaultKind.SYNC_FAILURE));
        for (int id = 0; id < CLIENTS; id++) {
            String name = "client" + id;
            sim.machine(name).run(() -> ask(name));
        }
        sim.runFor(Duration.ofNanos(FAULTS_NANOS));
        sim.heal();
        isHealed = true;
        sim.always(
                "all clients are served",
                sim.runUntil(() -> served.size() == CLIENTS, Duration.ofSeconds(30)),
                () -> "only " + served + " were served");
        Set<Long> different = new HashSet<>(given);
        sim.always(
                "no number twice",
                different.size() == given.size(),
                () -> given.size() + " numbers, but " + different.size() + " different ones");
    }

    private void ask(String name) throws InterruptedException {
        for (int count = 1; !served.contains(name); count = count * 7 % 2_003) {
            try {
                given.addAll(take(count));
                if (isHealed) {
                    served.add(name);
                }
                Thread.sleep(5);
            } catch (IOException e) {
                Thread.sleep(50);
            }
        }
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
