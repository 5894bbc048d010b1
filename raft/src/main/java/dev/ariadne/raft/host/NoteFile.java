package dev.ariadne.raft.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.common.base.Joiner;
import dev.ariadne.raft.storage.Directories;
import dev.ariadne.raft.storage.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A file next to the log whose loss does not affect the node's data. It has rows of numbers and a line with a checksum.
 * Only {@link #writeDurably} syncs it, and a corrupt or missing file counts as empty. Thread-safe.
 */
@Internal
public final class NoteFile {
    private static final int SECTOR_BYTES = 512;

    private final Path path;
    private List<List<Long>> written = List.of();

    /** @param path its name must start with a dot, so that it is not part of the node's {@link dev.ariadne.raft.storage.FileDisk} */
    public NoteFile(Path path) {
        this.path = path;
    }

    public List<List<Long>> read() throws IOException {
        String text = Files.exists(path) ? Files.readString(path, ISO_8859_1) : "";
        String lines = text.substring(0, text.lastIndexOf('\n', text.length() - 2) + 1);
        if (!text.equals(lines + checksum(lines))) {
            return List.of();
        }
        return lines.lines()
                .map(line -> Stream.of(line.split(" ", -1)).map(Long::valueOf).toList())
                .toList();
    }

    /** Replaces the rows, unless they equal those of the previous call. */
    public synchronized void write(List<List<Long>> rows) throws IOException {
        if (!rows.equals(written)) {
            replace(text(rows));
            written = List.copyOf(rows);
        }
    }

    /** Replaces the rows so that they survive a power loss. Use this only for rows that rarely change. */
    public synchronized void writeDurably(List<List<Long>> rows) throws IOException {
        if (!rows.equals(written) && !rows.equals(read())) {
            replaceFile(text(rows), CREATE, WRITE, TRUNCATE_EXISTING, SYNC);
            Directories.sync(path.resolveSibling("."));
        }
        written = List.copyOf(rows);
    }

    private static String text(List<List<Long>> rows) {
        StringBuilder lines = new StringBuilder();
        rows.forEach(row -> Joiner.on(' ').appendTo(lines, row).append('\n'));
        return lines + checksum(lines.toString());
    }

    /**
     * Overwrites the file in place if the new text fits in one sector and has the same length as the old text.
     * Replacing the file would make the file system flush the new file and free a block, and syncs of the log would
     * have to wait for both.
     */
    private void replace(String text) throws IOException {
        if (text.length() <= SECTOR_BYTES && Files.exists(path) && Files.size(path) == text.length()) {
            Files.writeString(path, text, ISO_8859_1, WRITE);
        } else {
            replaceFile(text, CREATE, WRITE, TRUNCATE_EXISTING);
        }
    }

    private void replaceFile(String text, StandardOpenOption... options) throws IOException {
        Path next = path.resolveSibling(path.getFileName() + ".tmp");
        PrivateFiles.write(next, ISO_8859_1.encode(text), options);
        Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
    }

    private static String checksum(String lines) {
        return Integer.toUnsignedString(Checksums.of(lines)) + "\n";
    }
}
