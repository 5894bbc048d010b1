package dev.ariadne.raft.node;

/**
 * Counts the recent leadership transfers of the whole cluster. Every voter sees the election of a transfer, so the count
 * outlasts a change of the leader without any additional message. It includes the transfers that operators request.
 */
final class TransferHistory {
    /** How long a single transfer counts as recent. Each further transfer doubles this time. */
    private static final long RECENT_NANOS = 60_000_000_000L;

    private static final int COUNT_MAX = 5;

    private int count;
    private long latestAt;
    private long latestTerm;

    /** Records a transfer whose election has the given term. */
    void add(long now, long term) {
        if (term > latestTerm) {
            // A transfer soon after the end of a backoff shows that the backoff was too short.
            count = now - latestAt < 2 * recentNanos() ? Math.min(count + 1, COUNT_MAX) : 1;
            latestAt = now;
            latestTerm = term;
        }
    }

    int recent(long now) {
        return now - latestAt < recentNanos() ? count : 0;
    }

    private long recentNanos() {
        return count == 0 ? 0 : RECENT_NANOS << (count - 1);
    }
}
