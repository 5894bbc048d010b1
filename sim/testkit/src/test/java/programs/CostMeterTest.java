package programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Checks that a declared cost counts as real work does, because the tests of costly searches rely on that. */
class CostMeterTest {
    private static final int WORK = 150_000;

    /** Passes the given number of switch points, sleeps the given number of times, and then listens. */
    public static final class Server {
        private Server() {}

        @SuppressWarnings("UnnecessaryAsync") // each increment is a switch point, which is the unit of costs
        public static void main(String[] arguments) throws IOException {
            AtomicLong counter = new AtomicLong();
            for (int i = Integer.parseInt(arguments[0]); i > 0; i--) {
                counter.incrementAndGet();
            }
            for (int i = Integer.parseInt(arguments[1]); i > 0; i--) {
                LockSupport.parkNanos(100_000);
            }
            try (ServerSocket socket = new ServerSocket(80)) {
                while (true) {
                    socket.accept().close();
                }
            }
        }
    }

    /** Returns a finished run in which the server has started twice. */
    private static Simulator twoBoots(int passes, int events, long declared) {
        return Simulator.of(Plays.pass(1, sim -> {
            Machine server =
                    sim.server("server", Server.class, "" + passes, "" + events).readyOnPort(80);
            Simulator.of(sim).declareCost(server, declared);
            sim.awaitReady();
            server.powerOff();
            server.start();
            sim.awaitReady();
        }));
    }

    private static void assertEachBootCostsTheWork(Simulator run) {
        Simulator idle = twoBoots(0, 0, 0);
        assertThat(run.costs().boot() - idle.costs().boot()).isCloseTo(WORK, withinPercentage(10));
        assertThat(run.work() - idle.work()).isCloseTo(2 * WORK, withinPercentage(10));
    }

    @Test
    void each_pass_of_a_switch_point_costs_one_unit() {
        assertEachBootCostsTheWork(twoBoots(WORK, 0, 0));
    }

    @Test
    void declared_cost_counts_for_each_boot() {
        assertEachBootCostsTheWork(twoBoots(0, 0, WORK));
    }

    @Test
    void sleep_costs_as_much_as_two_events_of_150_passes() {
        assertThat(twoBoots(0, WORK / 300, 0).work() - twoBoots(0, 0, 0).work())
                .isCloseTo(2 * WORK, withinPercentage(10));
    }
}
