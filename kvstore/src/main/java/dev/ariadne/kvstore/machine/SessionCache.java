package dev.ariadne.kvstore.machine;

import dev.ariadne.kvstore.machine.Sessions.Session;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A write-back cache in front of the immutable {@link Sessions} table. Every write updates a session, and a busy client
 * updates the same session repeatedly. The cache is written back only when the whole table is needed.
 */
final class SessionCache {
    private Sessions table;

    /** The updated sessions. Invariant: {@link #table} contains an older version of each. */
    private final Map<Long, Session> changed = new LinkedHashMap<>();

    SessionCache(Sessions table) {
        this.table = table;
    }

    /** Returns the session with the given ID, or null if it never existed or was evicted. */
    @Nullable
    Session get(long id) {
        Session last = changed.get(id);
        return last == null ? table.get(id) : last;
    }

    /**
     * Adds or updates a session. Adding may evict another session, so the cache is written back first. The table then
     * knows when each session was last used.
     */
    void put(long id, Session session) {
        if (get(id) == null) {
            table = table().with(id, session);
        } else {
            changed.put(id, session);
        }
    }

    /** Writes the cache back and returns the up-to-date table. */
    Sessions table() {
        if (!changed.isEmpty()) {
            for (Map.Entry<Long, Session> each : changed.entrySet()) {
                table = table.with(each.getKey(), each.getValue());
            }
            changed.clear();
        }
        return table;
    }

    void replace(Sessions other) {
        changed.clear();
        table = other;
    }
}
