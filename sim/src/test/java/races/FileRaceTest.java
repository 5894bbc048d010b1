package races;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.schedule.DenseStyle;
import dev.ariadne.sim.workload.Concurrently;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import services.Runs;

class FileRaceTest {
    private static final Runs RUNS = new Runs(FileRaceTest.class);

    static void pollsFile(Sim sim) {
        sim.workload("app", id -> Concurrently.run(() -> publish(Path.of(id)), () -> read(Path.of(id))))
                .threads(1);
        sim.run();
    }

    private static void publish(Path file) throws Exception {
        Thread.sleep(12);
        Files.writeString(file, "ready");
    }

    private static void read(Path file) throws Exception {
        while (!Files.exists(file)) {
            Thread.sleep(5);
        }
        assertThat(Files.readString(file)).as("contents").isEqualTo("ready");
    }

    @Test
    void dense_run_holds_a_thread_between_creating_and_writing_a_file() {
        Sim run = RUNS.plan("pollsFile", RunSpec.dense(1, DenseStyle.HOLDS).asPlan());

        assertThat(Runs.describe(run)).contains("[contents]");
    }
}
