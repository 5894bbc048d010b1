package workloads;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.schedule.DenseStyle;
import dev.ariadne.sim.story.Explanation;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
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
    void final_read_is_stalled_only_in_a_plan_of_an_earlier_release() {
        Sim run = RUNS.plan("readsFinally", STALLS);
        Plan earlier = Simulator.of(run)
                .plan()
                .withKnobs(Maps.filterKeys(Simulator.of(run).plan().knobs(), name -> !Knob.isOfWorkloads(name)));
        Sim stalled = RUNS.plan("readsFinally", earlier);

        assertThat(Runs.describe(run)).isEqualTo("passed");
        assertThat(Runs.describe(stalled)).contains("final read");

        Plan listed = Switches.expansions(
                        Simulator.of(run).plan(),
                        Simulator.of(stalled).schedule().switches())
                .get(0);
        assertThat(Runs.describe(RUNS.plan("readsFinally", listed))).isEqualTo("passed");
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
