package workloads;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.schedule.DenseStyle;
import dev.ariadne.sim.schedule.SiteCoverage;
import dev.ariadne.sim.schedule.Switch;
import dev.ariadne.sim.story.Explanation;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import services.Runs;

/** The stalls of a dense run are faults, so they must end before the test checks the final state. */
class StallsTest {
    private static final Runs RUNS = new Runs(StallsTest.class);
    private static final Plan STALLS = RunSpec.dense(2, DenseStyle.STALLS).asPlan();

    private static void startTimer() {
        var unused = Executors.newScheduledThreadPool(1).scheduleAtFixedRate(() -> {}, 1, 1, TimeUnit.SECONDS);
    }

    static void readsFinally(Sim sim) {
        AtomicInteger counter = new AtomicInteger();
        sim.workload("app", () -> {
            startTimer();
            return id -> counter.incrementAndGet();
        });
        sim.run();
        long nanos = sim.call(() -> {
            startTimer();
            long start = System.nanoTime();
            for (int i = 0; i < 100; i++) {
                counter.incrementAndGet();
            }
            return System.nanoTime() - start;
        });
        assertThat(nanos).as("final read").isLessThan(1_000_000);
    }

    @Test
    void final_read_is_not_stalled_even_if_the_plan_lists_a_stall() {
        Sim run = RUNS.plan("readsFinally", STALLS);

        assertThat(Runs.describe(run)).isEqualTo("passed");
        assertThat(replayWithHoldInFinalRead(run, Duration.ofMillis(2))).contains("final read");
        assertThat(replayWithHoldInFinalRead(run, Duration.ofSeconds(2))).isEqualTo("passed");
    }

    private static String replayWithHoldInFinalRead(Sim run, Duration time) {
        SiteCoverage read = Iterables.getLast(Simulator.of(run).schedule().coverage().stream()
                .filter(site -> site.called().equals("incrementAndGet"))
                .toList());
        Switch hold = new Switch(read.machine(), read.site(), 1, time.toNanos());
        return Runs.describe(RUNS.plan(
                "readsFinally",
                Switches.expansions(Simulator.of(run).plan(), List.of(hold)).get(0)));
    }

    @Test
    void list_of_faults_names_the_last_stall() {
        Chronicle chronicle = new Chronicle();
        RUNS.plan("readsFinally", STALLS, new Trace(chronicle));

        assertThat(new Explanation(chronicle).faultLines(List.of()))
                .singleElement()
                .asString()
                .containsPattern("stall of thread .* on app at StallsTest.java:\\d+, after \\d+ earlier stalls");
    }
}
