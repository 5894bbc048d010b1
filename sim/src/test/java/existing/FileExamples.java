package existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ordinary tests that use the files in the folder that the property {@code existing.folder} names. */
final class FileExamples {
    private FileExamples() {}

    private static Path real(String name) {
        return Path.of(System.getProperty("existing.folder"), name);
    }

    static class Polled {
        @TempDir
        Path folder;

        @Test
        void poller_reads_the_whole_file() throws Exception {
            Path file = folder.resolve("job");
            FutureTask<String> poller = new FutureTask<>(() -> {
                while (!Files.exists(file)) {
                    Thread.sleep(20);
                }
                return Files.readString(file);
            });
            new Thread(poller).start();
            Thread.sleep(30);
            Files.writeString(file, "text");
            assertThat(poller.get()).isEqualTo("text");
        }
    }

    static class Destructive {
        static final int FILES = 12;

        private static Path kept(int number) {
            return real(number + "/kept");
        }

        @Test
        void changes(@TempDir Path own) throws IOException {
            assumeFalse(Examples.isOnMachine());
            Files.delete(kept(0));
            Files.writeString(kept(1), "more", StandardOpenOption.APPEND);
            Files.move(real("2"), own.resolve("moved"));
            Files.copy(Files.createFile(own.resolve("a")), kept(3), StandardCopyOption.REPLACE_EXISTING);
            Files.writeString(Files.createSymbolicLink(own.resolve("b"), kept(4)), "new");
            FileChannel.open(kept(5), StandardOpenOption.DELETE_ON_CLOSE).close();
            MoreFiles.deleteRecursively(real("6"), RecursiveDeleteOption.ALLOW_INSECURE);
            Files.createSymbolicLink(real("6"), real("7"));
            new FileOutputStream(kept(7).toFile()).close();
            try (RandomAccessFile open = new RandomAccessFile(kept(8).toFile(), "rw")) {
                open.setLength(0);
            }
            assertThat(kept(9).toFile().renameTo(real("renamed").toFile())).isTrue();
            assertThat(kept(10).toFile().delete()).isTrue();
            Files.writeString(kept(11), "second JVM");
            Files.delete(real("../settings"));
            Files.writeString(real("../log"), " and more", StandardOpenOption.APPEND);
            Files.writeString(real("../cache"), "new");
        }
    }

    static class Harmless {
        @Test
        void changes_its_own_files(@TempDir Path own) throws IOException {
            Files.writeString(Files.createDirectories(real("new/folder")).resolve("file"), "new");
            Files.move(real("new"), real("newer"));
            Files.move(Files.writeString(File.createTempFile("own", null).toPath(), "new"), own.resolve("file"));
        }
    }

    static class Crashing {
        @Test
        void halts() throws IOException {
            assumeFalse(Examples.isOnMachine());
            Files.writeString(Destructive.kept(11), "first JVM");
            Runtime.getRuntime().halt(1);
        }
    }
}
