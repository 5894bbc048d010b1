package dev.ariadne.scenarios.replica;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Interrupts the first start of a replica. */
class FirstStartTest {
    private final List<Integer> counts = new ArrayList<>();

    /** Waits for a second, so that faults can hit the first start. Then adds a command and prints the count. */
    public static final class Server {
        private Server() {}

        public static void main(String[] arguments) throws Exception {
            Thread.sleep(1000);
            var replica = Replica.builder(new Tally(), Path.of("/data"), 1, List.of("n1:7000"))
                    .wire(Wire.PLAIN)
                    .start();
            System.out.println(replica.submit(Tally.ONE).join());
            replica.stopped().join();
        }
    }

    /** Joins the cluster of n1, and prints the count. */
    public static final class Joiner {
        private Joiner() {}

        public static void main(String[] arguments) throws Exception {
            var replica = Replica.builder(new Tally(), Path.of("/data"), 2, List.of("n1:7000", "n2:7000"))
                    .wire(Wire.PLAIN)
                    .join()
                    .start();
            System.out.println("count " + replica.read(Tally::count).join());
            replica.stopped().join();
        }
    }

    @Tag("nightly")
    @SimTest(seeds = 6)
    void node_restarts_after_a_crash_while_it_joins(Sim sim) {
        ReplicaMachine leader = ReplicaMachine.cluster(sim, 1).get(0);
        leader.add();
        leader.get(node -> node.addLearner(2, "n2:7000"));
        Machine joiner = sim.server("n2", Joiner.class).readyOnLog("count 1").mustStayUp();
        sim.client("wait", () -> Thread.sleep(1000));
        sim.run(Faults.of(FaultKind.CRASH).on(joiner).duringStartup().during(ofSeconds(1)));
        assertThat(joiner.log()).contains("count 1").doesNotContain("Exception");
    }

    @Tag("nightly")
    @SimTest(seeds = 1, crashAtEveryDiskCall = true)
    void node_restarts_after_a_crash_at_any_disk_call(Sim sim) {
        Machine server =
                sim.server("n1", Server.class).mustStayUp().onPrint(line -> counts.add(Integer.valueOf(line.strip())));
        sim.client("wait", () -> Thread.sleep(4000));
        sim.run(Faults.of(FaultKind.CRASH).during(ofSeconds(4)));
        sim.await("a command", ofSeconds(10), () -> !counts.isEmpty());

        server.powerOff();
        int before = counts.size();
        server.start();
        sim.await("another command", ofSeconds(10), () -> counts.size() > before);
        assertThat(counts).isSorted().doesNotHaveDuplicates();
    }
}
