package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A machine adopts the threads of a pool that set-up code started. */
class AdoptedPoolTest {
    private final ScheduledExecutorService pool = Executors.newScheduledThreadPool(2);
    private String user = "";

    @BeforeEach
    void start() throws Exception {
        pool.submit(() -> {}).get();
        pool.submit(() -> {}).get();
    }

    @AfterEach
    void stop() {
        pool.shutdownNow();
    }

    @SimTest(seeds = 5)
    void task_runs_on_the_machine_in_simulated_time(Sim sim) {
        sim.timeout(Duration.ofMinutes(30));
        user = sim.call(() -> pool.schedule(() -> System.getProperty("user.name"), 20, TimeUnit.MINUTES)
                .get());
        assertThat(user).isEqualTo("ariadne");
    }

    @SimTest(seeds = 1)
    void a_thread_that_is_still_real_wakes_a_machine(Sim sim) {
        CompletableFuture<String> result = new CompletableFuture<>();
        sim.client("app", () -> user = result.get());
        sim.after(
                Duration.ofSeconds(1),
                () -> CompletableFuture.runAsync(() -> result.complete("real"), pool)
                        .join());
        sim.run();
        assertThat(user).isEqualTo("real");
    }
}
