package programs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Replaces {@code @TempDir} for jars that machines run. The jars stay open after the test, and Windows cannot delete an open file. */
public final class JarFolder {
    private JarFolder() {}

    /** Creates an empty folder, which stays in {@code target} until {@code mvn clean}. */
    public static Path create() {
        try {
            Path parent = Files.createDirectories(Path.of("target", "jars").toAbsolutePath());
            return Files.createTempDirectory(parent, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
