package dev.ariadne.raft.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.Promised;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.storage.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A file next to the log in which the host periodically saves the {@link Promised} state of the peers, so that it
 * survives a restart. Thread-safe.
 *
 * <p>The file has one line per peer, with its ID, incarnation, term and index, and a line with a checksum. Its name
 * starts with a dot, so it is not part of the node's {@link dev.ariadne.raft.storage.FileDisk}. It is not synced, and a
 * corrupt or missing file is ignored.
 */
@Internal
public final class PromiseNote {
    private static final String FILE = ".promised";
    private static final int SECTOR_BYTES = 512;

    private final Path directory;
    private Map<Identity, Promised> written = Map.of();

    public PromiseNote(Path directory) {
        this.directory = directory;
    }

    /** Returns the saved promises, or an empty map if the file is missing or corrupt. */
    public Map<Identity, Promised> read(long clusterId) throws IOException {
        Path path = directory.resolve(FILE);
        String text = Files.exists(path) ? Files.readString(path, ISO_8859_1) : "";
        int end = text.lastIndexOf('\n', text.length() - 2) + 1;
        String lines = text.substring(0, end);
        Map<Identity, Promised> noted = new LinkedHashMap<>();
        if (text.equals(lines + checksum(lines))) {
            for (String line : lines.lines().toList()) {
                String[] words = line.split(" ", -1);
                Identity from = new Identity(clusterId, NodeId.of(Long.parseLong(words[0])), Long.parseLong(words[1]));
                noted.put(from, new Promised(Long.parseLong(words[2]), Long.parseLong(words[3])));
            }
        }
        return noted;
    }

    public synchronized void write(Map<Identity, Promised> promises) throws IOException {
        if (promises.equals(written)) {
            return;
        }
        StringBuilder lines = new StringBuilder();
        promises.forEach((from, promised) -> lines.append(from.nodeId().value())
                .append(' ')
                .append(from.incarnation())
                .append(' ')
                .append(promised.term())
                .append(' ')
                .append(promised.index())
                .append('\n'));
        replace(lines + checksum(lines.toString()));
        written = Map.copyOf(promises);
    }

    /**
     * Overwrites the file in place if the new text fits in one sector and has the same length as the old text.
     * Replacing the file would make the file system flush the new file and free a block, and syncs of the log would
     * have to wait for both.
     */
    private void replace(String text) throws IOException {
        Path path = directory.resolve(FILE);
        if (text.length() <= SECTOR_BYTES && Files.exists(path) && Files.size(path) == text.length()) {
            Files.writeString(path, text, ISO_8859_1, WRITE);
        } else {
            Path next = directory.resolve(FILE + ".tmp");
            PrivateFiles.write(next, ISO_8859_1.encode(text), CREATE, WRITE, TRUNCATE_EXISTING);
            Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private static String checksum(String lines) {
        return Integer.toUnsignedString(Checksums.of(lines)) + "\n";
    }
}
