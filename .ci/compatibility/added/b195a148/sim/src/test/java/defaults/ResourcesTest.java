package defaults;

import static org.assertj.core.api.Assertions.assertThat;

import defaults.RowsTest.Partner;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** These correct programs resemble a retry storm or a broken setup, for which later versions have other rules. */
class ResourcesTest {
    /** Sends equal increments, and makes up for those that an outage has delayed. Its argument selects the threads that send them. */
    public static final class Meter {
        private static final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        private static int postponed;

        public static void main(String[] arguments) throws IOException {
            Runnable tick = arguments[0].equals("timer") ? Meter::sendAtAnyCost : Meter::flush;
            timer.scheduleAtFixedRate(tick, 0, 50, TimeUnit.MILLISECONDS);
            Partner.main(arguments);
        }

        private static void sendAtAnyCost() {
            while (!send()) {
                new CompletableFuture<>()
                        .completeOnTimeout("", 1, TimeUnit.SECONDS)
                        .join();
            }
        }

        /** Each increment submits the next one, so that other tasks can run between them. */
        private static void flush() {
            if (postponed++ % 20 == 0) {
                sendNext();
            }
        }

        private static void sendNext() {
            if (postponed > 0 && send()) {
                postponed--;
                timer.execute(Meter::sendNext);
            }
        }

        private static boolean send() {
            try {
                Partner.call();
                return true;
            } catch (IOException e) {
                return false;
            }
        }
    }

    @SimTest(seeds = 4, sweep = false)
    void periodic_task_makes_up_for_its_missed_executions(Sim sim) {
        sim.failOn(GenericCheck.RETRY_STORM);
        runMeter(sim, "timer");
    }

    /** Nothing distinguishes these requests from retries that reschedule themselves, so later versions warn. */
    @SimTest(seeds = 2, sweep = false)
    void chain_of_tasks_sends_the_postponed_increments(Sim sim) {
        sim.failOn(GenericCheck.RETRY_STORM);
        runMeter(sim, "chain");
    }

    private static void runMeter(Sim sim, String mode) {
        Machine partner = sim.server("partner", Partner.class).readyOnPort(7000);
        sim.server("meter", Meter.class, mode).readyOnPort(7000);
        sim.workload("app", id -> Partner.call()).threads(1).every(Duration.ofMillis(500));
        sim.run(Faults.of(FaultKind.KILL)
                .on(partner)
                .during(Duration.ofSeconds(40))
                .lasting(Duration.ofSeconds(30)));
    }

    @SimTest(seeds = 4)
    void first_operations_are_rejected_while_the_server_warms_up(Sim sim) {
        sim.server("partner", Late.class);
        Workload load = sim.workload("app", id -> Partner.call()).threads(1).expecting(IOException.class);
        sim.run(Faults.of(FaultKind.KILL).during(Duration.ofSeconds(10)));
        assertThat(load.acknowledged()).isNotEmpty();
    }

    /** Needs three seconds to start. */
    public static final class Late {
        public static void main(String[] arguments) throws Exception {
            Thread.sleep(3_000);
            Partner.main(arguments);
        }
    }
}
