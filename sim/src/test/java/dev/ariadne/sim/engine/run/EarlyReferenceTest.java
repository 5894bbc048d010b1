package dev.ariadne.sim.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import workloads.EmptyLoad;

class EarlyReferenceTest {
    /** The idle inspection of this seed needs the reference run. */
    private static final long INSPECTED_SEED = 5;

    private final List<String> events = new CopyOnWriteArrayList<>();

    /** @param together the number of runs that must begin before the first one continues */
    private SeedRunner runner(int together) {
        CountDownLatch begun = new CountDownLatch(together);
        SeededTest test = new SeededTest() {
            @Override
            public boolean isIsolated() {
                return true;
            }

            @Override
            public void run(Sim sim) throws Exception {
                events.add("begin " + sim.seed());
                begun.countDown();
                begun.await();
                TestClasses classes = TestClasses.of(EmptyLoad.class);
                Simulator.of(sim).atEnd(classes::close);
                ((Simulation) classes.find(EmptyLoad.class).getConstructor().newInstance()).run(sim);
                events.add("end " + sim.seed());
            }
        };
        return new SeedRunner(
                test,
                Budget.USUAL,
                Duration.ofMinutes(2),
                new OutputFolder("EarlyReferenceTest"),
                ReplayLine.ofTest(EarlyReferenceTest.class, "test"));
    }

    @Test
    void reference_run_of_a_small_program_is_on_demand() {
        SeedRunner runner = runner(1);
        runner.warmUp(RunSpec.ofSeed(2), new Trace(), 2, () -> true, run -> {});
        runner.run(INSPECTED_SEED, null);

        assertThat(events).containsExactly("begin 2", "end 2", "begin 5", "begin 1", "end 1", "end 5");
    }

    @Test
    void reference_run_follows_the_warm_up_on_a_single_thread() {
        SeedRunner runner = runner(1);
        runner.warmUpWith(new EarlyReference(1, run -> true), RunSpec.ofSeed(2), new Trace(), run -> {});
        runner.run(INSPECTED_SEED, null);

        assertThat(events).containsExactly("begin 2", "end 2", "begin 1", "end 1", "begin 5", "end 5");
    }

    @Test
    void reference_run_accompanies_the_warm_up_and_changes_no_run() {
        SeedRunner runner = runner(2);
        runner.warmUpWith(new EarlyReference(2, run -> true), RunSpec.ofSeed(2), new Trace(), run -> {});
        RunResult later = runner.run(INSPECTED_SEED, null);
        assertThat(events).hasSize(6).endsWith("begin 5", "end 5");

        RunResult onDemand = runner(1).run(INSPECTED_SEED, null);
        assertThat(later.isSameRun(onDemand)).isTrue();
        assertThat(later.plan()).isEqualTo(onDemand.plan());
    }
}
