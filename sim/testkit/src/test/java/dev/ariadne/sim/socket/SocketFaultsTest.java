package dev.ariadne.sim.socket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Played;
import dev.ariadne.sim.Samples;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import programs.EchoClient;
import programs.EchoServer;
import programs.LastWords;
import programs.SumServer;
import programs.UrlClient;
import programs.WebClient;
import programs.WebServer;

class SocketFaultsTest {
    private static final FaultLimits FAULTS = FaultLimits.upTo(300_000_000L)
            .only(
                    FaultKind.PARTITION,
                    FaultKind.RESET,
                    FaultKind.CLOG,
                    FaultKind.NETWORK,
                    FaultKind.BAD_LINK,
                    FaultKind.CORRUPTION,
                    FaultKind.CRASH);

    private static void start(Sim sim, Class<?> server, Class<?> client, int count) {
        sim.server("server", server, "7");
        Played.once(sim, "client", client, "server", "7", "" + count);
    }

    /** The clients compare every byte, and stop at the first mismatch. */
    @ParameterizedTest
    @CsvSource({
        "programs.EchoServer, programs.EchoClient, 400",
        "programs.SelectorServer, programs.EchoClient, 400",
        "programs.SumServer, programs.SumClient, 30",
        "programs.DatagramServer, programs.DatagramClient, 400"
    })
    @Tag("sampled")
    void data_arrives_intact_and_in_order_under_faults(Class<?> server, Class<?> client, int count) {
        assertCompletesUnderFaults(sim -> start(sim, server, client, count), count, 1 + Samples.count(3));
    }

    private static void assertCompletesUnderFaults(Simulation programs, int count, long seeds) {
        for (long seed = 1; seed <= seeds; seed++) {
            Played played = underFaults(seed, programs, count);
            assertThat(played.violation()).isNull();
            assertThat(played.printed()).as("seed %s", seed).contains("2 all " + count);
            if (seed > 1) { // the JDK's one-time initialization affects the order in the first run
                assertThat(underFaults(seed, programs, count)).isEqualTo(played);
            }
        }
    }

    /** Injects faults for a second, and then waits until the client has finished its requests. */
    private static Played underFaults(long seed, Simulation programs, int count) {
        return Played.of(seed, (sim, printed) -> {
            programs.run(sim);
            Simulator.of(sim).faults(FAULTS);
            sim.runFor(Duration.ofSeconds(1));
            Simulator.of(sim).heal();
            sim.await("the client has finished", Duration.ofSeconds(60), () -> printed.contains("2 all " + count));
        });
    }

    @ParameterizedTest
    @ValueSource(classes = {UrlClient.class, WebClient.class})
    @Tag("live")
    void jdk_http_client_and_server_work_under_faults(Class<?> client) {
        Simulation programs = sim -> {
            sim.server("web", WebServer.class, "80");
            Played.once(sim, "client", client, "http://web", "30");
        };
        assertCompletesUnderFaults(programs, 30, 4);
    }

    @Test
    void killed_process_closes_its_connections_and_refuses_new_ones() {
        List<String> printed = whenServer(Crash.PROCESS_KILL);
        assertThat(printed).anyMatch(line -> line.matches("2 (closed after|after) \\d+.*"));
        assertThat(printed).anyMatch(line -> line.endsWith("java.net.ConnectException: Connection refused"));
        assertThat(printed).noneMatch(line -> line.contains("timed out"));
    }

    @Test
    void machine_without_power_does_not_respond() {
        List<String> printed = whenServer(Crash.POWER_FAILURE);
        assertThat(printed).anyMatch(line -> line.endsWith("java.net.SocketTimeoutException: Read timed out"));
        assertThat(printed).anyMatch(line -> line.endsWith("java.net.SocketTimeoutException: Connect timed out"));
        assertThat(printed).noneMatch(line -> line.contains("refused"));
    }

    /** Returns the client's output for a run in which the server is temporarily down. */
    private static List<String> whenServer(Crash crash) {
        Played played = Played.of(3, sim -> {
            start(sim, EchoServer.class, EchoClient.class, 200);
            sim.runFor(Duration.ofMillis(20));
            sim.supervisor().crash(1, crash);
            sim.runFor(Duration.ofSeconds(5));
            sim.supervisor().start(1);
            sim.runFor(Duration.ofSeconds(5));
        });
        assertThat(played.violation()).isNull();
        assertThat(played.printed()).contains("2 all 200");
        return played.printed();
    }

    @Test
    void data_written_before_exit_is_delivered() {
        Played played = Played.of(3, sim -> {
            sim.server("server", SumServer.class, "7");
            Played.once(sim, "client", LastWords.class, "server", "7");
            sim.runFor(Duration.ofSeconds(1));
        });
        assertThat(played.printed()).containsExactly("1 read 60000 bytes");
    }
}
