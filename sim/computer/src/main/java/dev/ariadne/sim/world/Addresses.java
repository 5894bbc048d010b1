package dev.ariadne.sim.world;

import java.util.Map;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Assigns the last 16 bits of each host's IP address, its <em>suffix</em>. The suffix equals the host's ID until a fault moves the host. */
@Internal
public final class Addresses {
    /** New suffixes count down from the one below the broadcast address, whereas the IDs of machines count up. */
    private static final int HIGHEST_SUFFIX = 0xfffe;

    private final Map<Integer, Integer> suffixesByHost = new TreeMap<>();
    private final Map<Integer, Integer> hostsBySuffix = new TreeMap<>();

    /** Gives a host an address that no host has had before. */
    public void move(int host) {
        int suffix = HIGHEST_SUFFIX - hostsBySuffix.size();
        suffixesByHost.put(host, suffix);
        hostsBySuffix.put(suffix, host);
    }

    public int suffixOf(int host) {
        return suffixesByHost.getOrDefault(host, host);
    }

    /** Returns the host that has or once had a suffix. A negative argument is returned unchanged. */
    public int hostOf(int suffix) {
        return hostsBySuffix.getOrDefault(suffix, suffix);
    }

    public boolean isAbandoned(int suffix) {
        return suffixOf(hostOf(suffix)) != suffix;
    }
}
