package dev.ariadne.raft.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.Promised;
import dev.ariadne.raft.storage.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * A note beside the log of what others have promised, now and then, so that a restart does not forget it.
 *
 * <p>A line for each of them, with its id, incarnation, term and index, and one with a checksum, in a file with a leading dot, which is no
 * part of the replica's {@link dev.ariadne.raft.storage.FileDisk}. It is not synced, and one that is damaged or missing says nothing.
 * Thread-safe.
 */
public final class PromiseNote {
    private static final String FILE = ".promised";
    private static final int SECTOR_BYTES = 512;

    private final Path directory;
    private Map<Identity, Promised> written = Map.of();

    public PromiseNote(Path directory) {
        this.directory = directory;
    }

    /** What was noted last; nothing if that is not known. */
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

    /** In place if one sector covers the old note: a new file is written out at once and frees a block, and syncs of the log wait for both. */
    private void replace(String text) throws IOException {
        Path path = directory.resolve(FILE);
        if (text.length() <= SECTOR_BYTES && Files.exists(path) && Files.size(path) == text.length()) {
            Files.writeString(path, text, ISO_8859_1, StandardOpenOption.WRITE);
        } else {
            Path next = directory.resolve(FILE + ".tmp");
            Files.writeString(next, text, ISO_8859_1);
            Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private static String checksum(String lines) {
        CRC32C crc = new CRC32C();
        crc.update(lines.getBytes(ISO_8859_1));
        return crc.getValue() + "\n";
    }
}
