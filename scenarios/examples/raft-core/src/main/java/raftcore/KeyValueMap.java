package raftcore;

import dev.ariadne.raft.log.Bytes;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The state machine. A command is one line with a key and a value, and a snapshot has one such line for each key. */
final class KeyValueMap {
    private final Map<String, byte[]> values = new TreeMap<>();

    /** Returns the command that sets a key. The key must not contain whitespace. */
    static Bytes put(String key, byte[] value) {
        return Bytes.utf8(key + " " + Base64.getEncoder().encodeToString(value) + "\n");
    }

    synchronized Optional<byte[]> get(String key) {
        return Optional.ofNullable(values.get(key));
    }

    synchronized void apply(Bytes command) {
        String[] words = command.toUtf8().split("\\s", -1);
        values.put(words[0], Base64.getDecoder().decode(words[1]));
    }

    synchronized Bytes snapshot() {
        return Bytes.utf8(values.entrySet().stream()
                .map(pair -> put(pair.getKey(), pair.getValue()).toUtf8())
                .collect(Collectors.joining()));
    }

    synchronized void restore(Bytes snapshot) {
        values.clear();
        snapshot.toUtf8().lines().forEach(line -> apply(Bytes.utf8(line)));
    }
}
