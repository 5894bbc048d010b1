package dev.ariadne.checker.history;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Assigns process numbers to the clients of a {@link Recorder}.
 *
 * <p>A process runs one operation at a time, and an indeterminate operation may still be running. A client therefore
 * continues under a new process number after an indeterminate operation. The first process of client n has the number
 * n. All other processes have negative numbers, which cannot collide with client numbers.
 */
final class ClientProcesses {
    private final Map<Object, Long> idle = new LinkedHashMap<>();
    private final Set<Object> seen = new LinkedHashSet<>();
    private long next = -1;

    /** Returns a client's id as a {@code Long} or a {@code String}. */
    static Object id(Object client) {
        Object id = RecordedValues.widen(client);
        if (id instanceof String || id instanceof Long) {
            return id;
        }
        throw new IllegalArgumentException("A client must be identified by an integer or a string, not by " + client);
    }

    /** Returns the process for a client's next operation. */
    long acquire(Object client) {
        Long process = idle.remove(client);
        if (process != null) {
            return process;
        }
        return seen.add(client) && client instanceof Long number && number >= 0 ? number : next--;
    }

    /** Makes a process available again, because the outcome of its operation is known. */
    void release(Object client, long process) {
        idle.put(client, process);
    }
}
