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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import searching.Launches;

/** These collections grow during an outage. Later versions raise a question about one that drains, and run further operations before they warn. */
class BacklogTest {
    private final Launches samples = new Launches(Samples.class);

    /** Keeps its readings until its partner acknowledges a call. With an argument, it also keeps each error for an operator. */
    public static final class Sender {
        private final List<Long> pending = new ArrayList<>();
        private final List<String> errors = new ArrayList<>();

        public static void main(String[] arguments) throws IOException {
            Sender sender = new Sender();
            Executors.newSingleThreadScheduledExecutor()
                    .scheduleWithFixedDelay(() -> sender.send(arguments.length > 0), 0, 100, TimeUnit.MILLISECONDS);
            Partner.main(arguments);
        }

        private void send(boolean keepsErrors) {
            pending.add(System.currentTimeMillis());
            try {
                Partner.call();
                pending.clear();
            } catch (IOException e) {
                if (keepsErrors) {
                    errors.add(e.toString());
                }
            }
        }
    }

    static class Samples {
        @SimTest(seeds = 2, sweep = false, strict = true)
        void drains(Sim sim) {
            sim.failOn(GenericCheck.GROWTH);
            run(sim);
        }

        /** The system idles in seed 5. The test has neither the time nor the stock for a long wait. */
        @SimTest(from = 5, seeds = 1, sweep = false, simulatedSecondsMax = 400)
        void remains(Sim sim) {
            assertThat(run(sim, "errors").attempted()).hasSizeLessThan(900);
        }

        private static Workload run(Sim sim, String... arguments) {
            Machine partner = sim.server("partner", Partner.class).readyOnPort(7000);
            sim.server("sender", Sender.class, arguments).readyOnPort(7000);
            Workload load = sim.workload("app", id -> Partner.call()).threads(1).every(Duration.ofMillis(250));
            sim.run(Faults.of(FaultKind.KILL)
                    .on(partner)
                    .during(Duration.ofSeconds(40))
                    .lasting(Duration.ofSeconds(30)));
            return load;
        }
    }

    @Test
    void strictest_test_passes_and_its_summary_names_the_queue() throws IOException {
        assertThat(samples.failures("drains")).isEmpty();
        assertThat(samples.summary("drains")).contains("Sender.pending");
    }

    @Test
    void journal_of_errors_only_causes_a_warning() throws IOException {
        assertThat(samples.failures("remains")).isEmpty();
        assertThat(samples.summary("remains")).containsPattern("warning.* GROWTH: .*Sender.errors");
    }
}
