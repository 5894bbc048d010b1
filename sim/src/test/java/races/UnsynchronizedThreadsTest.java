package races;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.workload.Concurrently;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import services.Runs;

/** The threads of these programs pass no switch point in the user's code, so only a search for data races interleaves them. */
class UnsynchronizedThreadsTest {
    private static final Runs RUNS = new Runs(UnsynchronizedThreadsTest.class);

    private int count;

    void tasks(Sim sim) {
        sim.client("app", () -> Concurrently.run(() -> count++, () -> count++));
        sim.run();
        assertThat(count).isEqualTo(2);
    }

    void workers(Sim sim) {
        sim.workload("app", id -> count++);
        sim.run();
    }

    void parallelStream(Sim sim) {
        sim.client("app", () -> IntStream.range(0, 8).parallel().forEach(i -> count++));
        sim.run();
    }

    void singleWorker(Sim sim) {
        sim.workload("app", id -> count++).threads(1);
        sim.run();
    }

    @Test
    void threads_that_other_code_starts_need_a_search_for_data_races() {
        assertThat(List.of("tasks", "workers", "parallelStream", "singleWorker"))
                .filteredOn(
                        method -> Simulator.of(RUNS.seed(method, 1)).schedule().hasConcurrentOwnCode())
                .containsExactly("tasks", "workers", "parallelStream");
    }
}
