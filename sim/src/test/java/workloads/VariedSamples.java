package workloads;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** The tests that {@link VariedRunsTest} launches. */
@EnabledIf(Launches.IS_LAUNCHED)
class VariedSamples {
    @SimTest(seeds = 10)
    void outlasts_a_second(Sim sim) {
        Uninterruptibles.sleepUninterruptibly(ofSeconds(1));
        sim.client("client", () -> Thread.sleep(1));
        sim.run();
    }

    @SimTest(seeds = 10)
    void relies_on_sorted_directory(Sim sim) {
        sim.server("server", Echo.class);
        sim.client("client", client -> {
            for (String name : "a b c d e f".split(" ", -1)) {
                Files.createDirectories(Path.of("data", name));
                client.retry(() -> Echo.once(name, 500));
            }
            assertThat(new File("data").list()).as("listing").isSorted();
        });
        sim.run(Faults.of(FaultKind.KILL).during(ofSeconds(1)));
    }
}
