package dev.ariadne.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.raft.Jvms;
import dev.ariadne.raft.host.ReadOnlyDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A directory stays locked, regardless of other attempts by the same process to open it. */
class DirectoryLockTest {
    @TempDir
    private Path temporary;

    @Test
    void failed_second_open_does_not_release_the_lock() throws Exception {
        Path directory = temporary.resolve("disk");
        try (FileDisk owner = FileDisk.open(directory)) {
            assertThatThrownBy(() -> FileDisk.open(directory))
                    .isInstanceOf(IOException.class)
                    .hasMessage("cannot open directory " + directory + ": it is in use by this process");
            assertThatThrownBy(() -> ReadOnlyDirectory.ofStoppedNode(directory))
                    .hasMessageContaining("in use by this process");
            assertThat(openElsewhere(directory)).endsWith("disk: it is in use by another process");
            assertThat(owner.list()).isEmpty();
        }
        assertThat(openElsewhere(directory)).endsWith("opened");
        FileDisk.open(directory).close();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Creating a symbolic link needs a privilege.")
    void symbolic_link_does_not_bypass_the_lock() throws IOException {
        Path directory = temporary.resolve("disk");
        Path link = temporary.resolve("link");
        try (FileDisk owner = FileDisk.open(directory)) {
            Files.createSymbolicLink(link, directory);
            assertThatThrownBy(() -> FileDisk.open(link)).hasMessageContaining("in use by this process");
            assertThat(owner.list()).isEmpty();
        }
        FileDisk.open(link).close();
    }

    /** Returns the output of another process that tries to open the directory. */
    private static String openElsewhere(Path directory) throws IOException, InterruptedException {
        Process process = Jvms.of(Opener.class, directory.toString())
                .redirectErrorStream(true)
                .start();
        assertThat(process.waitFor()).isZero();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    static final class Opener {
        public static void main(String[] arguments) {
            try {
                FileDisk.open(Path.of(arguments[0])).close();
                System.out.println("opened");
            } catch (IOException e) {
                System.out.println(e.getMessage());
            }
        }
    }
}
