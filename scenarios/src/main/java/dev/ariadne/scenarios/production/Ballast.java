package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.LargeValues;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import java.util.ArrayList;
import java.util.List;

/** The large values that give the state its size. The load never touches their keys. */
final class Ballast {
    private static final int VALUE_KIB = 128;

    private final Deployment cluster;

    /** The name of each value, which is also its key. */
    private final List<String> names = new ArrayList<>();

    private int kib;
    private long lastRevision;

    Ballast(Deployment cluster) {
        this.cluster = cluster;
    }

    /** Returns the size of all values. */
    int kib() {
        return kib;
    }

    /** Returns the revision of the last value that {@link #fillTo} has written. */
    long lastRevision() {
        return lastRevision;
    }

    /** Enlarges the state to the given size. */
    void fillTo(int totalKib) {
        while (kib < totalKib) {
            String name = reserve(Math.min(VALUE_KIB, totalKib - kib));
            lastRevision = cluster.request("PUT", path(name), value(name), response -> response.status() == 204)
                    .revision();
        }
    }

    /** Returns the name of a new value, which the caller must write. */
    String reserve(int valueKib) {
        kib += valueKib;
        names.add(LargeValues.name("b" + names.size(), valueKib << 10));
        return names.get(names.size() - 1);
    }

    static String path(String name) {
        return "/v1/kv/" + name;
    }

    static Bytes value(String name) {
        return LargeValues.expand(Bytes.utf8(name));
    }

    /** Checks a random value in the local state of a node that is up to date. */
    void check(Server node) {
        if (!names.isEmpty()) {
            String name = names.get(cluster.draws.nextInt(names.size()));
            Bytes found = cluster.get(node, path(name) + "?consistency=stale").body();
            cluster.check(
                    "Agreement", found.equals(value(name)), () -> node.machine() + " has a wrong value for " + name);
        }
    }
}
