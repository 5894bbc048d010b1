package dev.ariadne.raft.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Detects that another program has deleted, moved or replaced the files of a {@link FileDisk}. Writes and syncs of an open
 * file still succeed in that case, although a restart would not find the data.
 *
 * <p>The disk adds a name after the file has appeared, and removes the name before the file disappears. One other thread
 * can therefore check the files without blocking the disk.
 */
final class ExpectedFiles {
    private final Path directory;
    private final Expected root = new Expected();
    private final Map<String, Expected> files = Collections.synchronizedMap(new TreeMap<>());

    ExpectedFiles(Path directory) {
        this.directory = directory;
    }

    void add(String name) {
        files.putIfAbsent(name, new Expected());
    }

    void remove(String name) {
        files.remove(name);
    }

    /** Describes the loss of the directory or of a file that recovery needs, or returns null. */
    @Nullable
    String findLoss() {
        String loss = root.findLoss(directory, true);
        if (loss != null) {
            return "the data directory " + loss;
        }
        List<String> needed = FileNames.needed(new ArrayList<>(files.keySet()));
        for (int i = 0; i < needed.size(); i++) {
            String name = needed.get(i);
            Expected file = files.get(name);
            loss = file == null ? null : file.findLoss(directory.resolve(name), i == needed.size() - 1);
            if (loss != null && files.get(name) == file) {
                return "the file " + loss;
            }
        }
        return null;
    }

    private static final class Expected {
        /** The identity of the file at the first check, if the file system reports one. */
        private @Nullable Object key;

        /** @param isInUse whether to detect a replacement. Some file systems renumber the files that are not in use. */
        @Nullable
        String findLoss(Path path, boolean isInUse) {
            try {
                Object found =
                        Files.readAttributes(path, BasicFileAttributes.class).fileKey();
                key = key == null ? found : key;
                return isInUse && !Objects.equals(key, found) ? path + " was replaced" : null;
            } catch (NoSuchFileException e) {
                return path + " was deleted or moved";
            } catch (IOException e) {
                return null; // the error may be transient, and does not show that the file is missing
            }
        }
    }
}
