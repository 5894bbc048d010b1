package debugging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import java.time.Duration;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The tests that are debugged. They fail by design, and the build does not select them because of the name of this class. */
class Samples {
    static final int HANG_SECONDS = 1;

    @SimTest(seeds = 1)
    void loses_entries(Sim sim) {
        Machine server = sim.server("server", Ledger.class);
        server.write("ledger.txt", "");
        sim.runFor(Duration.ofMillis(500));
        server.powerOff();
        String stored = server.read("ledger.txt");
        assertThat(stored).contains("entry 30"); // the assertion
    }

    @SimTest(seeds = 1, hangSeconds = HANG_SECONDS)
    void loses_entries_in_a_hurry(Sim sim) {
        loses_entries(sim);
    }

    @SimTest(seeds = 1)
    void throws_in_one_client(Sim sim) {
        for (int number = 1; number <= 3; number++) {
            int divisor = number - 2;
            sim.client("client" + number, () -> divide(divisor));
        }
        sim.run();
    }

    @SimTest(seeds = 1)
    void throws_in_a_guarded_block(Sim sim) {
        sim.call(() -> {
            Logger log = Logger.getLogger("sample");
            try {
                if (log.isLoggable(Level.FINE)) {
                    log.fine("first " + List.of().get(0));
                }
            } catch (IndexOutOfBoundsException e) {
                System.out.println("printed only if the thread is simulated again");
            }
            return 0;
        });
    }

    @SimTest(seeds = 1)
    void keeps_stock(Sim sim) {
        sim.server("shop", Stock.class);
        sim.runFor(Duration.ofSeconds(1));
    }

    private static void divide(int divisor) throws InterruptedException {
        for (int dividend = 0; dividend < 3; dividend++) {
            Thread.sleep(1);
            System.out.println(dividend == 2 ? dividend / divisor : 0); // the division
        }
    }
}
