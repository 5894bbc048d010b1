package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import java.util.Map;
import java.util.TreeMap;

/** The files of a node's data directory at one instant, by name. */
record DirectoryCopy(Map<String, Bytes> files) {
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
}
