package echo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.Workload;

class EchoClientTest {
    @SimTest(seeds = 50)
    void responses_match_requests(Sim sim) {
        sim.server("echo", EchoServer.class).readyOnPort(7000);
        Workload load = sim.workload("app", () -> {
            EchoClient client = new EchoClient(); // the setup
            return id -> assertThat(client.echo(id)).isEqualTo(id); // the operation
        });
        load.threads(1); // EchoClient is not thread-safe
        sim.run(Faults.usual());
    }
}
