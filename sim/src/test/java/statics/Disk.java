package statics;

import java.nio.file.Files;
import java.nio.file.Path;

/** Does the I/O of {@link Rows}. */
final class Disk {
    private Disk() {}

    static boolean exists(String name) {
        return Files.exists(Path.of(name));
    }

    static String normalize(String name) {
        return name.trim();
    }
}
