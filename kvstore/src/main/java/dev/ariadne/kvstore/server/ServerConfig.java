package dev.ariadne.kvstore.server;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.kvstore.machine.KvMachine;

/**
 * The settings of a {@link KvServer}.
 *
 * @param sessionsMax the maximum number of open sessions. It determines which sessions are evicted, so it must be the
 *     same on all replicas and must never change.
 * @param waitingMax the maximum number of pending updates, of pending reads and of pending watches, each counted
 *     separately. Further requests are refused with {@code BUSY}.
 * @param changesMax the maximum number of changes to retain for watches
 * @param watchNanosMax the longest time that a watch may wait. A client that wants to wait longer must repeat the
 *     watch.
 * @param readNanosMax the longest time that a read may wait for the leader's confirmation, which can be lost in the
 *     network
 * @param quotaBytes the maximum size of the keys and values, including their estimated overhead in the heap, or {@link #NO_QUOTA}. Replicas may have different quotas. The leader enforces the smallest one that it knows.
 */
public record ServerConfig(
        int sessionsMax, int waitingMax, int changesMax, long watchNanosMax, long readNanosMax, long quotaBytes) {
    public static final long NO_QUOTA = Long.MAX_VALUE;

    public ServerConfig {
        checkArgument(sessionsMax > 0, "sessionsMax must be positive, not %s", sessionsMax);
        checkArgument(waitingMax > 0, "waitingMax must be positive, not %s", waitingMax);
        checkArgument(changesMax > 0, "changesMax must be positive, not %s", changesMax);
        checkArgument(watchNanosMax > 0, "watchNanosMax must be positive, not %s", watchNanosMax);
        checkArgument(readNanosMax > 0, "readNanosMax must be positive, not %s", readNanosMax);
        checkArgument(quotaBytes > 0, "quotaBytes must be positive, not %s", quotaBytes);
    }

    /** Creates settings without a quota. */
    public ServerConfig(int sessionsMax, int waitingMax, int changesMax, long watchNanosMax, long readNanosMax) {
        this(sessionsMax, waitingMax, changesMax, watchNanosMax, readNanosMax, NO_QUOTA);
    }

    /** Returns a copy with the given quota. */
    public ServerConfig withQuotaBytes(long bytes) {
        return new ServerConfig(sessionsMax, waitingMax, changesMax, watchNanosMax, readNanosMax, bytes);
    }

    /** Returns the maximum total size of the changes that are retained for watches. */
    long changesBytesMax() {
        return Math.max(2 << 20, Math.min(KvMachine.CHANGES_BYTES_MAX, quotaBytes / 8));
    }
}
