package dev.ariadne.raft.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Operations on directories of the real file system. */
@Internal
public final class Directories {
    private Directories() {}

    /**
     * Makes the entries of a directory durable. This method does nothing on Windows, where Java cannot open a directory.
     * A power loss there can undo the latest creations, renames and deletions.
     */
    public static void sync(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (AccessDeniedException e) {
            if (!System.getProperty("os.name").startsWith("Windows") || !Files.isDirectory(directory)) {
                throw e;
            }
        }
    }

    /** Returns the size of the log and of the newest snapshot in a data directory. Unreadable files count as empty. */
    public static long stateBytes(Path directory) {
        String[] names = directory.toFile().list();
        List<String> files = names == null ? List.of() : List.of(names);
        return FileNames.needed(files).stream()
                .mapToLong(name -> directory.resolve(name).toFile().length())
                .sum();
    }
}
