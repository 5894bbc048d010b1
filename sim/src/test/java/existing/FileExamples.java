package existing;

import java.util.stream.Stream;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.nio.file.StandardCopyOption;
import java.io.File;
import java.io.FileOutputStream;
import java.io.RandomAccessFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.function.Executable;
import java.nio.channels.FileChannel;
import com.google.common.io.MoreFiles;
/** Ordinary tests that use the files in the folder that the property {@code existing.folder} names. A machine does not see that folder. */
final class FileExamples {
    private FileExamples() {}

    private static Path real(String name) {
        return Path.of(System.getProperty("existing.folder"), name);
    }

    static class Destructive {
        @TestFactory
        Stream<DynamicTest> changes(@TempDir Path own) {
            Path path = real("data/kept");
            File file = path.toFile();
            return Stream.<Executable>of(
                            () -> Files.delete(path),
                            () -> Files.writeString(path, "more", StandardOpenOption.APPEND),
                            () -> Files.move(real("data"), own.resolve("moved")),
                            () -> Files.copy(Files.createFile(own.resolve("a")), path, StandardCopyOption.REPLACE_EXISTING),
                            () -> Files.writeString(Files.createSymbolicLink(own.resolve("b"), path), "new"),
                            () -> FileChannel.open(path, StandardOpenOption.DELETE_ON_CLOSE).close(),
                            () -> MoreFiles.deleteRecursively(real("data")),
                            () -> new FileOutputStream(file).close(),
                            () -> {
                                try (RandomAccessFile open = new RandomAccessFile(file, "rw")) {
                                    open.setLength(0);
                                }
                            },
                            () -> file.renameTo(real("renamed").toFile()),
                            file::delete)
                    .map(change -> DynamicTest.dynamicTest("change", file.exists() ? change : () -> {}));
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

    static class Tolerant {
        @Test
        void logs() {
            try {
                Files.writeString(real("data/kept"), "a line", StandardOpenOption.APPEND);
            } catch (IOException e) {
                // The log is optional.
            }
        }
    }
}
