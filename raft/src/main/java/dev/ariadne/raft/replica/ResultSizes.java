package dev.ariadne.raft.replica;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Accounts for the results that the {@link Sessions} keep. It groups them by size, in powers of two, so that a client
 * with large results cannot displace the small results of other clients.
 */
final class ResultSizes {
    private static final class Group {
        /** The clients, in the order in which their results were added. */
        final Set<String> clients = new LinkedHashSet<>();

        long bytes;
    }

    private final Map<Integer, Group> groups = new TreeMap<>();
    private long totalBytes;

    long totalBytes() {
        return totalBytes;
    }

    void add(String client, int bytes) {
        count(bytes, 1).clients.add(client);
    }

    void remove(String client, int bytes) {
        count(bytes, -1).clients.remove(client);
    }

    private Group count(int bytes, long sign) {
        Group group = groups.computeIfAbsent(Integer.numberOfLeadingZeros(bytes), size -> new Group());
        group.bytes += sign * bytes;
        totalBytes += sign * bytes;
        return group;
    }

    /** Returns the client with the oldest result in the group that uses the most space. */
    String nextToDrop() {
        Group largest = Collections.max(groups.values(), Comparator.comparingLong(group -> group.bytes));
        return largest.clients.iterator().next();
    }
}
