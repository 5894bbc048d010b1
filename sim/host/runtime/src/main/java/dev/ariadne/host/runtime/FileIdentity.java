package dev.ariadne.host.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Identifies an open file, whose number the file system cannot give to another file.
 *
 * @param key null if the file system has no such numbers; only a deletion is then detected
 */
record FileIdentity(@Nullable Object key) {
    static FileIdentity of(Path file) throws IOException {
        return new FileIdentity(
                Files.readAttributes(file, BasicFileAttributes.class).fileKey());
    }

    /** Returns whether the path still leads to this file. An exception means that the result is unknown. */
    boolean isAt(Path path) throws IOException {
        try {
            return equals(of(path));
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            if (Files.isRegularFile(Objects.requireNonNull(path.getParent()))) {
                return false; // a file has replaced the directory
            }
            throw e;
        }
    }
}
