package dev.ariadne.sim.redis.common;

import dev.ariadne.sim.linux.net.ClientConnection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the keys that have a time to live during a traced run. It reads the server's writes in the form of an append-only file: each expiry is
 * an absolute time, a script appears as its effects, and commands that had no effect are omitted.
 */
public final class Leases {
    /**
     * A command of a client.
     *
     * @param position the offset of the command's last byte in the client's stream
     * @param time when the server executed the command, in nanoseconds of simulated time
     */
    public record Request(Command command, ClientConnection client, long position, long time) {
        int machine() {
            return client.machine();
        }
    }

    /** The lifetime of one key that has a time to live. The holder is the machine that first set the time to live. */
    static final class Lease {
        final String key;
        final @Nullable Request acquisition;

        /** When the key expires or was lost, in nanoseconds of simulated time. */
        long expiresAt;

        /** The event in which the key was lost before it expired, such as "a restart"; null if it was not lost. */
        @Nullable
        String loss;

        /** Whether another machine has changed the time to live, as it would for a cache entry or a counter. */
        boolean isShared;

        /** The lease on the same key that began after this one had expired. */
        @Nullable
        Lease successor;

        /** The holder's first command that used the key after the key had expired. */
        @Nullable
        Request lateRequest;

        /** Whether the late request deleted the key of another machine. */
        boolean hasDeletedLate;

        private long expiresAtEpochMillis;

        private Lease(String key, @Nullable Request acquisition) {
            this.key = key;
            this.acquisition = acquisition;
        }

        private boolean isHeldBy(@Nullable Request request) {
            return acquisition != null && request != null && acquisition.machine() == request.machine();
        }
    }

    private final Consumer<String> onExpiry;

    /** The existing keys, by their database and name. */
    private final Map<List<String>, Lease> live = new LinkedHashMap<>();

    /** The leases that ended by expiry or loss, by their key's name. */
    private final Map<String, List<Lease>> expired = new LinkedHashMap<>();

    /** The expired leases that have no successor yet, by their database and name. */
    private final Map<List<String>, Lease> vacant = new LinkedHashMap<>();

    private String database = "0";

    /** @param onExpiry receives the name of each key that the server removes because it has expired */
    public Leases(Consumer<String> onExpiry) {
        this.onExpiry = onExpiry;
    }

    List<Lease> expired() {
        return expired.values().stream().flatMap(List::stream).toList();
    }

    /**
     * Ends the leases whose keys the server no longer has after a restart or a failover.
     *
     * @param kept the database and the name of each key that still has a time to live
     */
    public void keepOnly(Set<List<String>> kept, long time, String event) {
        live.forEach((key, lease) -> {
            if (!kept.contains(key)) {
                lease.loss = time < lease.expiresAt ? event : null;
                lease.expiresAt = Math.min(time, lease.expiresAt);
                vacate(key, lease);
            }
        });
        live.keySet().retainAll(kept);
    }

    private void vacate(List<String> key, Lease lease) {
        vacant.put(key, lease);
        expired.computeIfAbsent(lease.key, any -> new ArrayList<>()).add(lease);
    }

    /**
     * Applies the writes of one turn of the server.
     *
     * @param cause the client's command of that turn, or null if a timer or the test caused the writes
     */
    public void update(@Nullable Request cause, List<Command> writes, long now, long epochMicros) {
        boolean deletedOthersKey = false;
        for (Command write : writes) {
            List<String> key = List.of(database, write.word(1));
            switch (write.name()) {
                case "SELECT" -> database = write.word(1);
                case "FLUSHALL", "FLUSHDB", "SWAPDB" -> live.clear();
                case "PERSIST", "RENAME", "MOVE" -> live.remove(key);
                case "PEXPIREAT" -> setExpiry(key, write.word(2), cause, now, epochMicros);
                case "SET" -> {
                    int option = write.indexOf("PXAT", 3);
                    if (option >= 0) {
                        setExpiry(key, write.word(option + 1), cause, now, epochMicros);
                    } else if (write.indexOf("KEEPTTL", 3) < 0) {
                        live.remove(key);
                    }
                }
                case "DEL", "UNLINK" -> {
                    for (String name : write.words().subList(1, write.words().size())) {
                        deletedOthersKey |= delete(List.of(database, name), cause, epochMicros);
                    }
                }
                default -> {}
            }
        }
        if (cause != null) {
            noteLateRequest(cause, deletedOthersKey);
        }
    }

    private void setExpiry(List<String> key, String epochMillis, @Nullable Request cause, long now, long epochMicros) {
        if (!epochMillis.matches("\\d{1,13}")) { // centuries away
            live.remove(key);
            return;
        }
        Lease lease = live.get(key);
        if (lease == null) {
            lease = new Lease(key.get(1), cause);
            live.put(key, lease);
            Lease predecessor = vacant.remove(key);
            if (predecessor != null) {
                predecessor.successor = lease;
            }
        }
        lease.isShared |= !lease.isHeldBy(cause);
        lease.expiresAtEpochMillis = Long.parseLong(epochMillis);
        lease.expiresAt = now + 1_000 * (1_000 * (lease.expiresAtEpochMillis + 1) - epochMicros);
    }

    /** Returns whether the deleted key belonged to another machine and had not expired. */
    private boolean delete(List<String> key, @Nullable Request cause, long epochMicros) {
        Lease lease = live.remove(key);
        if (lease == null) {
            return false;
        } else if (epochMicros / 1_000 <= lease.expiresAtEpochMillis) {
            return !lease.isHeldBy(cause);
        }
        onExpiry.accept(lease.key);
        vacate(key, lease);
        return false;
    }

    private void noteLateRequest(Request request, boolean deletedOthersKey) {
        for (String word : request.command.words()) {
            List<Lease> earlier = expired.getOrDefault(word, List.of());
            for (int i = earlier.size() - 1; i >= 0; i--) {
                Lease lease = earlier.get(i);
                if (lease.isHeldBy(request)) {
                    if (lease.lateRequest == null) {
                        lease.lateRequest = request;
                        lease.hasDeletedLate = deletedOthersKey;
                    }
                    break;
                }
            }
        }
    }
}
