package delivery;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.STOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import java.time.Duration;
import java.util.List;

class PekkoTest {
    private static final String SETTINGS = "pekko.reliable-delivery.";

    @SimTest(seeds = 10, hangSeconds = 300)
    void stored_messages_are_delivered_in_order(Sim sim) {
        boolean chunks = sim.pick("chunks", 0, 1) == 1;
        Machine pipeline = sim.server("pipeline", Pipeline.class)
                .property(SETTINGS + "producer-controller.chunk-large-messages", chunks ? "20b" : "off")
                .property(SETTINGS + "consumer-controller.flow-control-window", "" + sim.pick("window", 4, 50))
                .mustStayUp();
        sim.client("timer", client -> {
            while (client.faultsAreActive()) {
                Thread.sleep(500);
            }
        });
        sim.run(Faults.of(CRASH, STOP)
                .during(Duration.ofSeconds(10))
                .every(Duration.ofSeconds(2))
                .lasting(Duration.ofSeconds(1)));

        int before = printed(pipeline, "stored ").size();
        sim.await(
                "the producer continues after the faults",
                Duration.ofMinutes(1),
                () -> printed(pipeline, "stored ").size() > before + 3);
        List<String> stored = printed(pipeline, "stored ");
        sim.await(
                "every stored message is delivered",
                Duration.ofMinutes(1),
                () -> printed(pipeline, "delivered ").containsAll(stored));
        assertThat(printed(pipeline, "delivered ")).containsSubsequence(stored);
    }

    /** Returns the messages that the program has printed after the prefix, in the order of their first appearance. */
    private static List<String> printed(Machine machine, String prefix) {
        return machine.log()
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .distinct()
                .toList();
    }
}
