package dev.ariadne.scenarios.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.JepsenReader;
import dev.ariadne.scenarios.run.Run;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.world.Trace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link Torture} for a few seconds, and checks that it detects data loss. */
@Tag("nightly")
@Timeout(120)
class TortureTest {
    /** A generous limit, because other tests may keep the computer busy. */
    private static final long BACK_NANOS = TimeUnit.SECONDS.toNanos(20);

    @TempDir
    Path directory;

    private final List<String> lines = new CopyOnWriteArrayList<>();

    @Test
    void a_correct_cluster_passes_and_the_results_are_saved() throws Exception {
        assumeThat(FaultProxy.isPossible()).as("loopback addresses for a proxy").isTrue();
        assertThat(torture(6, List.of("isolate-leader", "kill-leader", "replace"), false))
                .as("%s", lines)
                .isTrue();
        assertThat(lines).anyMatch(line -> line.contains("linearizable, and every key was read at the end"));
        assertThat(lines).anyMatch(line -> line.startsWith("recovery time with a healthy quorum"));

        History history = JepsenReader.read(directory.resolve("history.edn"), true);
        assertThat(history.operations()).hasSizeGreaterThan(100);
        assertThat(directory.resolve("nodes"))
                .as("data of a run without findings")
                .doesNotExist();
        replays(PlanText.read(Files.readString(directory.resolve("faults.plan"))));
    }

    /** Checks that the simulator can replay the faults of the real run. */
    private static void replays(Plan plan) {
        assertThat(plan.faults()).isNotEmpty();
        assertThat(Run.of(plan, new Trace()).violation())
                .as("%s", plan.faults())
                .isNull();
    }

    @Test
    void lost_acknowledged_writes_are_detected() throws Exception {
        assertThat(torture(20, List.of("kill-all"), true)).as("%s", lines).isFalse();
        assertThat(lines).anyMatch(line -> line.contains("not linearizable"));
        assertThat(directory.resolve("report.html")).content().contains("<svg");
        assertThat(directory.resolve("nodes")).as("data of a failed run").isDirectory();
    }

    @Test
    void unknown_fault_kinds_are_rejected() {
        assertThat(catchThrowable(() -> torture(1, List.of("kill-everybody"), false)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("kill-everybody");
    }

    private boolean torture(long seconds, List<String> strikes, boolean plant) throws Exception {
        Torture.Options options =
                new Torture.Options(3, TimeUnit.SECONDS.toNanos(seconds), 1, directory, strikes, BACK_NANOS, plant);
        try (Torture torture = new Torture(options, lines::add, line -> {})) {
            return torture.run();
        }
    }
}
