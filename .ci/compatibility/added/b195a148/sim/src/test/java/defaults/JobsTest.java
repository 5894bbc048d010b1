package defaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.junit.SimTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import searching.Launches;

/** Runs several jobs of one test. Later versions keep the learned effects between jobs, and give the findings finer IDs. */
class JobsTest {
    private static final String STATUS = "defaults.status";

    private final Launches samples = new Launches(Samples.class);

    @TempDir
    Path folder;

    static class Samples {
        @SimTest(seeds = 2)
        void configured(Sim sim) {
            String status = System.getProperty(STATUS);
            Map<String, Map<String, String>> rows = new ConcurrentSkipListMap<>();
            sim.workload("app", id -> rows.put(id, Map.of("name", id, "status", status)))
                    .threads(1)
                    .checkingEffects()
                    .observing(() -> List.of(Table.of("job", List.copyOf(rows.values()))));
            sim.run();
        }

        @SimTest(seeds = 3)
        void known_bug(Sim sim) {
            long sent = 100 + sim.seed();
            long lost = sim.seed() % 2 == 0 ? 0 : sim.seed();
            assertThat(sim.call(() -> sent - lost))
                    .as("the delivered messages")
                    .isEqualTo(sent);
        }

        @Test
        @OnMachine(seeds = {3, 7})
        @SuppressWarnings("deprecation")
        void listed_seeds() {
            assertThat(System.currentTimeMillis()).isNegative();
        }
    }

    @AfterEach
    void clear_property() {
        System.clearProperty(STATUS);
    }

    @Test
    void later_job_has_other_effects_because_of_a_property() {
        for (String status : List.of("NEW", "QUEUED")) {
            System.setProperty(STATUS, status);
            assertThat(samples.failures("configured")).isEmpty();
        }
    }

    @Test
    void accepted_finding_has_other_numbers_in_other_seeds() {
        assertThat(samples.failures("known_bug", "shrink=0", "top=" + folder)).isNotEmpty();
        assertThat(samples.failures("known_bug", "shrink=0", "top=" + folder, "accept=true"))
                .isEmpty();
        assertThat(samples.failures("known_bug", "shrink=0", "top=" + folder, "from=50"))
                .isEmpty();
    }

    @Test
    void entry_of_the_release_still_accepts_its_finding() throws IOException {
        Files.writeString(folder.resolve("ariadne-accepted.txt"), "finding JobsTest$Samples.known_bug 45c9e3-a8d0\n");
        assertThat(samples.failures("known_bug", "shrink=0", "top=" + folder)).isEmpty();
    }

    @Test
    void test_on_a_machine_begins_with_its_first_listed_seed() {
        assertThat(samples.failures("listed_seeds", "shrink=0")).first().asString().contains("seed 3");
    }
}
