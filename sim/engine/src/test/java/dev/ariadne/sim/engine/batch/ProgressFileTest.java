package dev.ariadne.sim.engine.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.search.SweepProgress;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.nemesis.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgressFileTest {
    private static final SweepProgress PROGRESS = new SweepProgress(List.of());

    @TempDir
    Path folder;

    private ProgressFile fileOf(String scope) {
        return fileOf(folder, "CartTest.adds", scope);
    }

    private static ProgressFile fileOf(Path folder, String test, String scope) {
        Options options =
                new Options(name -> Optional.of(folder.toString()).filter(any -> name.equals("sim.progress")));
        return Objects.requireNonNull(ProgressFile.of(options, test, scope));
    }

    @Test
    void tests_with_one_name_in_different_modules_or_packages_have_their_own_files() {
        fileOf("orders:com.acme").write(PROGRESS);

        assertThat(fileOf("orders:com.acme").read()).isNotEmpty();
        assertThat(fileOf("billing:com.acme").read()).isEmpty();
        assertThat(fileOf("orders:com.acme.legacy").read()).isEmpty();
    }

    @Test
    void file_of_an_earlier_version_is_read_and_then_replaced() throws IOException {
        Path old = Files.writeString(folder.resolve("CartTest.adds.progress"), PROGRESS.text());
        ProgressFile file = fileOf("orders:com.acme");
        assertThat(file.read()).isEqualTo(PROGRESS.text().lines().toList());

        file.write(PROGRESS);

        assertThat(old).doesNotExist();
        assertThat(file.read()).isNotEmpty();
    }

    /** Version 0.7.0 wrote the file in two jobs of the template. The first job passed, and the second one failed in seed 9. */
    @Test
    void file_of_version_07_opens_whole() {
        List<String> lines = fileOf(
                        Path.of("src/test/resources/progress").toAbsolutePath(),
                        "NoteServerTest.acknowledged_notes_survive_faults",
                        "notes")
                .read();
        SweepProgress progress = new SweepProgress(lines);

        assertThat(SweepProgress.isIntact(lines)).isTrue();
        assertThat(progress.isResumed()).isTrue();
        assertThat(progress.usedSeeds()).isEqualTo(16);
        assertThat(progress.findings()).map(Plan::seed).containsExactly(9L);

        progress.keepCoverage();
        assertThat(progress.text().lines())
                .containsAll(lines.stream()
                        .filter(line -> !line.matches("(checksum|row finding|row used-seeds) .*"))
                        .toList());
    }
}
