package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The files of a node's data directory at one instant, by name. */
record DirectoryCopy(Map<String, Bytes> files) {
    static final String LOG = "wal-";
    static final String SNAPSHOT = "snapshot-";
    static final DirectoryCopy EMPTY = new DirectoryCopy(Map.of());

    static DirectoryCopy of(Server node) {
        Map<String, Bytes> files = new TreeMap<>();
        for (String name : node.machine().list(node.directory())) {
            files.put(name, Bytes.wrap(node.machine().readBytes(node.directory() + "/" + name)));
        }
        return new DirectoryCopy(files);
    }

    void writeTo(Server node, String directory) {
        files.forEach((name, bytes) -> node.machine().writeBytes(directory + "/" + name, bytes.toByteArray()));
    }

    /** Returns the name of the newest log segment or snapshot. */
    Optional<String> newest(String prefix) {
        return files.keySet().stream()
                .filter(name -> name.startsWith(prefix) && !name.contains("."))
                .max(Comparator.naturalOrder());
    }

    DirectoryCopy with(String name, UnaryOperator<byte[]> change) {
        Map<String, Bytes> changed = new TreeMap<>(files);
        changed.computeIfPresent(name, (any, bytes) -> Bytes.wrap(change.apply(bytes.toByteArray())));
        return new DirectoryCopy(changed);
    }

    DirectoryCopy without(String prefix) {
        Map<String, Bytes> rest = new TreeMap<>(files);
        rest.keySet().removeIf(name -> name.startsWith(prefix));
        return new DirectoryCopy(rest);
    }

    /** Returns a copy of a file's bytes with one wrong bit. */
    static byte[] flip(byte[] bytes, int position) {
        byte[] flipped = bytes.clone();
        flipped[position] ^= 1;
        return flipped;
    }
}
