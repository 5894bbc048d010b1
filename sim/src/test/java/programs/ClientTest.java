package programs;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.util.ArrayList;
import java.util.List;

/** Runs the test's own code on machines. */
class ClientTest {
    private static int started;
    private final List<String> seen = new ArrayList<>();

    @SimTest(seeds = 20)
    void code_of_the_test_waits_on_virtual_time_and_shares_objects_with_it(Sim sim) {
        sim.client("one", () -> {
            started++;
            Thread.sleep(1_000);
            synchronized (seen) {
                seen.add("one at " + System.currentTimeMillis() % 100_000);
            }
        });
        sim.client("two", () -> {
            started++;
            Thread.sleep(500);
            synchronized (seen) {
                seen.add("two at " + System.currentTimeMillis() % 100_000);
            }
        });
        sim.run();
        sim.always("all were seen", seen.size() == 2 && started == 2, () -> started + " " + seen);
        sim.always("in order", seen.get(0).startsWith("two at 500"), () -> "" + seen);
    }
}
