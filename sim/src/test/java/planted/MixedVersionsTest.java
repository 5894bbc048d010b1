package planted;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.Patterns;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Cluster;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks when a failure is attributed to data that passed from the new version of a rollout to the old one. */
class MixedVersionsTest {
    private static final long SECOND = 1_000_000_000;

    /** Sends numbered values to the other node, and prints the values that it receives. */
    public static final class Peer {
        public static void main(String[] arguments) throws Exception {
            try (DatagramSocket socket = new DatagramSocket(7000)) {
                socket.setSoTimeout(200);
                System.out.println("ready");
                for (int number = Integer.getInteger("first", 100); ; number++) {
                    byte[] value = (System.getProperty("prefix", "order-") + number).getBytes(UTF_8);
                    socket.send(new DatagramPacket(value, value.length, new InetSocketAddress(arguments[0], 7000)));
                    Thread.sleep(200);
                    DatagramPacket packet = new DatagramPacket(new byte[64], 64);
                    try {
                        socket.receive(packet);
                        System.out.println(new String(packet.getData(), 0, packet.getLength(), UTF_8));
                    } catch (SocketTimeoutException e) {
                        System.out.println("no value");
                    }
                }
            }
        }
    }

    /** Runs the given restarts, each of which is followed by a gap of one second, and then fails because a node has received the value. */
    private static List<Cause> causes(String newPrefix, String value, Fault... restarts) {
        JavaProgram old = JavaProgram.of(Peer.class);
        JavaProgram next = old.withProperty("prefix", newPrefix).withProperty("first", "500");
        Simulation test = sim -> {
            Cluster cluster = sim.cluster("app", 2, old, node -> List.of("app" + (3 - node.index())))
                    .readyOnLog("ready");
            sim.run(Faults.of().during(Duration.ofSeconds(4)).rollingUpgradeAndRollback(cluster.machines(), next));
            assertThat(cluster.machines().stream()
                            .flatMap(machine -> machine.log().lines())
                            .filter(value::equals)
                            .limit(1)
                            .toList())
                    .isEmpty();
        };
        Plan plan = Simulator.of(Plays.play(1, test))
                .plan()
                .withFaults(Stream.of(restarts)
                        .map(line -> new Plan.TimedFault(SECOND, line))
                        .toList());
        Chronicle chronicle = new Chronicle();
        assertThat(Sim.play(test, plan, Budget.USUAL, new Trace(chronicle)).violation())
                .asString()
                .contains(value);
        return Patterns.of(chronicle).stream()
                .filter(cause -> cause.kind() == Cause.Kind.MIXED_VERSIONS)
                .toList();
    }

    private static Fault restart(int node, boolean isBack) {
        return new Fault.Deploy(1, node, "next", isBack, 0, SECOND);
    }

    @Test
    void new_format_that_the_old_version_receives_is_the_cause() {
        assertThat(causes("book/order-", "book/order-502", restart(1, false)))
                .singleElement()
                .extracting(cause -> String.join("\n", cause.lines()))
                .asString()
                .contains("the new version on app1 wrote \"book/order-502\", and the old version on app2 read it")
                .contains("MixedVersionsTest.java:");
    }

    @Test
    void node_runs_the_old_version_again_after_its_rollback() {
        assertThat(causes("book/order-", "book/order-512", restart(1, false), restart(2, false), restart(2, true)))
                .singleElement()
                .extracting(Cause::summary)
                .asString()
                .contains("the old version on app2");
    }

    @Test
    void value_in_the_old_format_is_not_a_cause() {
        assertThat(causes("order-", "order-502", restart(1, false))).isEmpty();
    }

    @Test
    void new_format_that_only_the_new_version_receives_is_not_a_cause() {
        assertThat(causes("book/order-", "book/order-512", restart(1, false), restart(2, false)))
                .isEmpty();
    }
}
