package dev.ariadne.scenarios.cli.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.Jvms;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.cli.Console;
import dev.ariadne.scenarios.cli.Main;
import dev.ariadne.sim.nemesis.PlanText;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code replay --plan} on files that were not written by Ariadne. */
class ReplayInputTest {
    @TempDir
    Path directory;

    @Test
    void plan_checked_out_on_windows_gives_the_same_run() throws IOException {
        String clean = PlanText.write(Scenario.CALM.plan(1).withOperations(List.of()));
        assertThat(replay("\uFEFF" + clean.replace("\n", " \r\n")))
                .contains("trace hash: ")
                .isEqualTo(replay(clean));
    }

    @Test
    @Tag("live")
    void plan_too_large_for_the_heap_is_a_usage_error() throws Exception {
        Path plan = directory.resolve("large.plan");
        try (BufferedWriter out = Files.newBufferedWriter(plan)) {
            out.write("ariadne-plan 1\nscenario calm\nseed 1\n");
            for (int time = 0; time < 1_500_000; time++) {
                out.write("fault " + time + " restart node=1\n");
            }
            out.write("end\n");
        }
        Process process = Jvms.of(List.of("-Xmx32m"), Main.class, "replay", "--plan", plan.toString())
                .start();
        String errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).isEqualTo(2);
        assertThat(errors.lines().filter(line -> !line.startsWith("Picked up ")))
                .singleElement()
                .asString()
                .startsWith("ariadne: " + plan + ": the plan is larger than 1 MiB, the limit for a heap of ");
    }

    private String replay(String text) throws IOException {
        Path plan = Files.writeString(directory.resolve("calm.plan"), text);
        Console replay = Console.run("replay", "--plan", plan.toString());

        assertThat(replay.exitCode()).isZero();
        return replay.out();
    }
}
