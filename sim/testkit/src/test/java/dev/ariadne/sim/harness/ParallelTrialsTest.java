package dev.ariadne.sim.harness;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Shrinker;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ParallelTrialsTest {
    private static Plan plan(long faults) {
        return new Plan(
                "toy",
                1,
                new TreeMap<>(),
                LongStream.range(0, faults)
                        .mapToObj(at -> new TimedFault(at, new Fault.Crash(1, Crash.PROCESS_KILL, 1)))
                        .toList(),
                List.of());
    }

    @Test
    void likely_next_plan_runs_concurrently_with_the_requested_one() {
        CountDownLatch both = new CountDownLatch(2);
        Predicate<Plan> meet = plan -> {
            both.countDown();
            Uninterruptibles.awaitUninterruptibly(both);
            return true;
        };
        try (ParallelTrials trials = new ParallelTrials(meet, 2)) {
            assertThat(trials.fails(plan(1), List.of(plan(2)))).isTrue();
            assertThat(trials.fails(plan(2), List.of())).isTrue();
        }
    }

    @Test
    void result_does_not_depend_on_the_number_of_threads() {
        Predicate<Plan> fails = plan ->
                plan.faults().stream().filter(fault -> fault.at() % 13 == 5).count() >= 2;
        Plan alone = Shrinker.shrink(plan(60), fails, 1_000);
        for (int threads = 1; threads <= 4; threads++) {
            try (ParallelTrials trials = new ParallelTrials(fails, threads)) {
                assertThat(Shrinker.shrink(plan(60), trials, 1_000)).isEqualTo(alone);
            }
        }
        assertThat(alone.faults()).hasSize(2);
    }
}
