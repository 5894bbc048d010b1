package dev.ariadne.sim.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs generated scripts on a loop-mounted image and on the model. The property {@code sim.disk.scripts} sets the number of scripts. */
@Tag("live")
@Tag("rotated")
class RealFileSystemTest {
    private static final int SCRIPTS = Integer.getInteger("sim.disk.scripts", 150);

    /** The number of seeds to try, each with different timing. The model must produce the real outcome for at least one seed. */
    private static final int SEEDS = 2_000;

    private static final String RUNNER = "real_file_system.py";
    private static final int CANNOT_MOUNT = 77;

    @ParameterizedTest
    @EnumSource(names = {"EXT4", "XFS"})
    void the_model_allows_every_real_outcome(DiskModel model, @TempDir Path directory) throws Exception {
        List<String> scripts = LongStream.rangeClosed(1, SCRIPTS)
                .mapToObj(ScriptGenerator::generate)
                .toList();
        List<String> outcomes = runOnImage(model, scripts, directory);

        assertThat(outcomes).hasSameSizeAs(scripts);
        assertThat(IntStream.range(0, SCRIPTS)
                        .filter(i -> !allows(model, scripts.get(i), outcomes.get(i)))
                        .mapToObj(i -> scripts.get(i) + " left " + outcomes.get(i)))
                .as("real outcomes that the model does not allow")
                .isEmpty();
        DiskModel other = model == DiskModel.EXT4 ? DiskModel.XFS : DiskModel.EXT4;
        assertThat(IntStream.range(0, SCRIPTS).anyMatch(i -> !allows(other, scripts.get(i), outcomes.get(i))))
                .as("the scripts distinguish %s from the model of %s", model, other)
                .isTrue();
    }

    private static boolean allows(DiskModel model, String script, String outcome) {
        return LongStream.range(0, SEEDS)
                .mapToObj(seed ->
                        new FileScript(model, seed).runWithPauses(script).losePower())
                .anyMatch(outcome::equals);
    }

    private static List<String> runOnImage(DiskModel model, List<String> scripts, Path directory)
            throws IOException, InterruptedException {
        assumeTrue(
                System.getProperty("user.name").equals("root") && Files.exists(Path.of("/dev/loop-control")),
                "Mounting an image needs Linux, root and loop devices.");
        for (String program : List.of("unshare", "python3", "mkfs." + model.label())) {
            assumeTrue(isOnPath(program), program + " is not on the PATH. Install it to run this test.");
        }
        Path runner = Files.write(
                directory.resolve(RUNNER), Resources.toByteArray(Resources.getResource(FileScript.class, RUNNER)));
        Path outcomes = directory.resolve("outcomes");
        Path errors = directory.resolve("errors");
        // The mount disappears with its namespace, even if the process is killed.
        Process process = new ProcessBuilder(
                        "unshare", "--mount", "python3", runner.toString(), model.label(), directory.toString())
                .redirectInput(
                        Files.write(directory.resolve("scripts"), scripts).toFile())
                .redirectOutput(outcomes.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            assertThat(process.waitFor(60 + 5L * SCRIPTS, TimeUnit.SECONDS))
                    .as("%s finished", RUNNER)
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        String message = Files.readString(errors).strip();
        assumeTrue(
                process.exitValue() != CANNOT_MOUNT && !message.startsWith("unshare:"),
                "This machine does not permit mounting an image: " + message);
        assertThat(process.exitValue()).as(message).isZero();
        return Files.readAllLines(outcomes);
    }

    private static boolean isOnPath(String program) {
        return Splitter.on(':')
                .splitToStream(System.getenv().getOrDefault("PATH", ""))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }
}
