package dev.ariadne.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ariadne.raft.Jvms;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A full disk must be detected in every locale. */
class DiskFullDetectorTest {
    private static final Path FULL = Path.of("/dev/full");

    @Test
    void other_io_errors_are_not_a_full_disk() {
        assertThat(DiskFullDetector.isReason(new IOException("Input/output error")))
                .isFalse();
        assertThat(DiskFullDetector.isReason(new IOException())).isFalse();
        assertThat(DiskFullDetector.isReason(new IOException("Disk quota exceeded")))
                .isTrue();
    }

    @Test
    void full_disk_is_detected_in_any_locale() throws Exception {
        assumeTrue(Files.exists(FULL), "no device that is always full");
        for (String locale : List.of("C", "de_DE.UTF-8", "ja_JP.UTF-8")) { // effective only if the locale is installed
            ProcessBuilder builder = Jvms.of(Writer.class).redirectErrorStream(true);
            builder.environment().put("LC_ALL", locale);
            Process process = builder.start();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(said.strip()).as("in " + locale).isEqualTo("full");
        }
    }

    /**
     * Writes to {@code /dev/full}. It runs in a separate process, because the locale is fixed when a process starts.
     */
    static final class Writer {
        /** @param args none */
        public static void main(String[] args) {
            try (FileOutputStream out = new FileOutputStream(FULL.toFile())) {
                out.write(1);
            } catch (IOException e) {
                System.out.println(DiskFullDetector.isReason(e) ? "full" : e.getMessage());
            }
        }
    }
}
