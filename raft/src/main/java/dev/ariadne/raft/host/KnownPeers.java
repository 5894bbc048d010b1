package dev.ariadne.raft.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Directories;
import dev.ariadne.raft.storage.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Records the incarnation of each peer that this node has connected with. The first incarnation seen for an ID is
 * trusted until the membership specifies another. The incarnation is written to disk before any message is exchanged,
 * so every peer that has sent a vote or an acknowledgement to this node is on record.
 *
 * <p>The file has one line of text per peer and a line with a checksum. Its name starts with a dot, so it is not part
 * of the node's {@link dev.ariadne.raft.storage.FileDisk}. Thread-safe.
 */
public final class KnownPeers {
    /**
     * The maximum number of peers on record. It is far more than a cluster needs, because removed members are
     * forgotten. Without a limit, incoming connections could fill the disk.
     */
    static final int PEERS_MAX = 256;

    private static final String FILE = ".peers";
    private static final String CHECKSUM = "crc32c ";

    private final Path file;
    private Map<NodeId, Long> incarnations;

    private KnownPeers(Path file, Map<NodeId, Long> incarnations) {
        this.file = file;
        this.incarnations = incarnations;
    }

    /**
     * Loads the known peers from the data directory of a node.
     *
     * @throws IOException if the file is corrupt, because trusting the wrong peer is worse than having no peers
     */
    public static KnownPeers open(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        Map<NodeId, Long> incarnations = new TreeMap<>();
        if (Files.exists(file)) {
            String text = Files.readString(file, ISO_8859_1);
            int end = text.lastIndexOf(CHECKSUM);
            if (end < 0 || !text.substring(end).equals(checksum(text.substring(0, end)))) {
                throw new IOException(file + " is corrupt: its checksum does not match");
            }
            for (String line : text.substring(0, end).lines().toList()) {
                String[] words = line.split(" ", -1);
                incarnations.put(NodeId.of(Long.parseLong(words[0])), Long.parseLong(words[1]));
            }
        }
        return new KnownPeers(file, incarnations);
    }

    /** Returns the checksum line for the preceding lines. */
    private static String checksum(String lines) {
        return CHECKSUM + HexFormat.of().toHexDigits(Checksums.of(lines)) + '\n';
    }

    /** Whether no peer is on record. */
    public synchronized boolean isEmpty() {
        return incarnations.isEmpty();
    }

    /** Whether this incarnation is on record for the ID. */
    synchronized boolean has(NodeId id, long incarnation) {
        Long known = incarnations.get(id);
        return known != null && known == incarnation;
    }

    /**
     * Checks the incarnation of a peer against the record, and records it if the ID is new.
     *
     * @return null if the peer is accepted, otherwise a one-line reason
     * @throws IOException if the record cannot be written
     */
    synchronized @Nullable String meet(NodeId id, long incarnation) throws IOException {
        Long known = incarnations.get(id);
        if (known == null && incarnations.size() >= PEERS_MAX) {
            return PEERS_MAX + " peers are already known, and node " + id + " is not a member";
        } else if (known == null) {
            remember(id, incarnation);
        }
        return known == null || known == incarnation
                ? null
                : "node " + id + " lost its disk: it came back as incarnation " + incarnation
                        + "; remove it from the cluster and add it again with this incarnation";
    }

    /** Records the incarnation of a peer, replacing any earlier record for its ID. */
    synchronized void remember(NodeId id, long incarnation) throws IOException {
        Long known = incarnations.get(id);
        if (known == null || known != incarnation) {
            Map<NodeId, Long> all = new TreeMap<>(incarnations);
            all.put(id, incarnation);
            replace(all);
        }
    }

    /** Forgets removed members, so that other nodes can reuse their IDs. */
    synchronized void forget(Collection<NodeId> ids) throws IOException {
        Map<NodeId, Long> all = new TreeMap<>(incarnations);
        if (all.keySet().removeAll(ids)) {
            replace(all);
        }
    }

    private void replace(Map<NodeId, Long> all) throws IOException {
        write(all);
        incarnations = all;
    }

    private void write(Map<NodeId, Long> all) throws IOException {
        StringBuilder lines = new StringBuilder();
        all.forEach((id, incarnation) ->
                lines.append(id).append(' ').append((long) incarnation).append('\n'));
        Path temporary = file.resolveSibling(FILE + ".tmp");
        try (FileChannel channel = PrivateFiles.open(temporary, CREATE, WRITE, TRUNCATE_EXISTING)) {
            ByteBuffer bytes = ISO_8859_1.encode(lines + checksum(lines.toString()));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        Files.move(temporary, file, ATOMIC_MOVE);
        Directories.sync(file.resolveSibling("."));
    }
}
