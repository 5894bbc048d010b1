package services;

import static dev.ariadne.sim.nemesis.FaultKind.STOP;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static services.TestServers.PORT;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import services.TestServers.Echo;

/** Tests a graceful stop of a server that stays paused until the faults end. */
class PausedStopTest {
    @SimTest(seeds = 5)
    void a_server_that_was_stopped_while_paused_is_restarted_when_faults_end(Sim sim) {
        Machine server = sim.server("server", Echo.class).readyOnPort(PORT);
        sim.client("pauser", () -> {
            server.pause(ofSeconds(5));
            Thread.sleep(1_000);
        });
        sim.run(Faults.of(STOP).during(ofSeconds(1)).every(ofMillis(500)).lasting(ofSeconds(60)));
        sim.runFor(ofSeconds(10));
        assertThat(server.isUp()).isTrue();
    }
}
