package dev.ariadne.raft.node;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.core.RaftConfig;
import dev.ariadne.raft.core.RaftConfig.Limits;
import dev.ariadne.raft.core.ReadOption;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.WalOptions;
import java.time.Duration;

/**
 * The configuration of a {@link RaftNode}. The node's identity is stored on its disk.
 *
 * @param tickNanos the length of a tick
 * @param electionTicks see {@link RaftConfig}, which also describes the next six parameters
 * @param limits see {@link RaftConfig}. Even with higher limits, the node batches at most 8 MiB per message, and keeps
 *     at most 1 GiB in flight or uncommitted.
 * @param snapshotEveryEntries the number of applied entries after which the node takes a snapshot
 * @param snapshotEveryBytes the total size of applied entries after which the node takes a snapshot, even if it has
 *     applied fewer than {@code snapshotEveryEntries} entries. This limit applies regardless of the entry size.
 *     Use {@code Long.MAX_VALUE} to count only entries.
 * @param catchUpEntries the number of entries kept in the log after a snapshot has covered them, so that a slightly
 *     lagging follower does not need the snapshot. Their size is limited to half of {@code snapshotEveryBytes}.
 * @param chunkBytes the number of bytes of a snapshot file per message; the node sends at most 32 MiB
 * @param diskTimeout the time after which the node declares its disk hung if a single call has not returned
 * @param slowLeaderHandover whether a leader that is much slower than the other voters transfers its leadership. A
 *     leader with a full or hung disk resigns regardless of this setting.
 * @param logGrowthBytesMax how far the interval between snapshots may grow with the state. A snapshot that is due waits
 *     until the log occupies as much heap as the state, or this many bytes. Zero keeps the interval fixed.
 */
public record RaftNodeConfig(
        long tickNanos,
        int electionTicks,
        int heartbeatTicks,
        boolean preVote,
        boolean checkQuorum,
        ReadOption readOption,
        int leaseDriftTicks,
        boolean forwardProposals,
        Limits limits,
        long snapshotEveryEntries,
        long snapshotEveryBytes,
        long catchUpEntries,
        int chunkBytes,
        WalOptions wal,
        Duration diskTimeout,
        boolean slowLeaderHandover,
        long logGrowthBytesMax) {
    /**
     * The defaults: 100 ms ticks, an election timeout of 1 to 2 s, PreVote, CheckQuorum, lease reads on request with
     * 10% clock drift, 64 MiB in flight per follower, 64 MiB uncommitted, and a snapshot every 10,000 entries or 64
     * MiB. That interval grows with the state, until the log occupies a sixth of this JVM's heap.
     */
    public static final RaftNodeConfig DEFAULT = new RaftNodeConfig(
            100_000_000L,
            10,
            1,
            true,
            true,
            ReadOption.LEASE_IF_ASKED,
            1,
            false, // no forwarding, because a proposer needs to learn the outcome
            new Limits(1 << 20, 256, 64 << 20, 1 << 20, 64 << 20),
            10_000,
            64 << 20,
            5_000,
            1 << 20,
            WalOptions.DEFAULT,
            Duration.ofSeconds(5),
            true,
            Runtime.getRuntime().maxMemory() / 6);

    public RaftNodeConfig {
        checkArgument(tickNanos > 0, "tickNanos is %s, but must be positive", tickNanos);
        checkArgument(
                snapshotEveryEntries > 0, "snapshotEveryEntries is %s, but must be positive", snapshotEveryEntries);
        checkArgument(snapshotEveryBytes > 0, "snapshotEveryBytes is %s, but must be positive", snapshotEveryBytes);
        checkArgument(catchUpEntries >= 0, "catchUpEntries is %s, but must not be negative", catchUpEntries);
        checkArgument(chunkBytes > 0, "chunkBytes is %s, but must be positive", chunkBytes);
        checkArgument(diskTimeout.compareTo(Duration.ZERO) > 0, "diskTimeout is %s, but must be positive", diskTimeout);
        checkArgument(logGrowthBytesMax >= 0, "logGrowthBytesMax is %s, but must not be negative", logGrowthBytesMax);
    }

    /** Creates a configuration with the default disk timeout of 5 s. */
    public RaftNodeConfig(
            long tickNanos,
            int electionTicks,
            int heartbeatTicks,
            boolean preVote,
            boolean checkQuorum,
            ReadOption readOption,
            int leaseDriftTicks,
            boolean forwardProposals,
            Limits limits,
            long snapshotEveryEntries,
            long snapshotEveryBytes,
            long catchUpEntries,
            int chunkBytes,
            WalOptions wal) {
        this(
                tickNanos,
                electionTicks,
                heartbeatTicks,
                preVote,
                checkQuorum,
                readOption,
                leaseDriftTicks,
                forwardProposals,
                limits,
                snapshotEveryEntries,
                snapshotEveryBytes,
                catchUpEntries,
                chunkBytes,
                wal,
                Duration.ofSeconds(5));
    }

    /** Creates a configuration in which a slow leader transfers its leadership. */
    public RaftNodeConfig(
            long tickNanos,
            int electionTicks,
            int heartbeatTicks,
            boolean preVote,
            boolean checkQuorum,
            ReadOption readOption,
            int leaseDriftTicks,
            boolean forwardProposals,
            Limits limits,
            long snapshotEveryEntries,
            long snapshotEveryBytes,
            long catchUpEntries,
            int chunkBytes,
            WalOptions wal,
            Duration diskTimeout) {
        this(
                tickNanos,
                electionTicks,
                heartbeatTicks,
                preVote,
                checkQuorum,
                readOption,
                leaseDriftTicks,
                forwardProposals,
                limits,
                snapshotEveryEntries,
                snapshotEveryBytes,
                catchUpEntries,
                chunkBytes,
                wal,
                diskTimeout,
                true);
    }

    /** Creates a configuration with a fixed interval between snapshots. */
    public RaftNodeConfig(
            long tickNanos,
            int electionTicks,
            int heartbeatTicks,
            boolean preVote,
            boolean checkQuorum,
            ReadOption readOption,
            int leaseDriftTicks,
            boolean forwardProposals,
            Limits limits,
            long snapshotEveryEntries,
            long snapshotEveryBytes,
            long catchUpEntries,
            int chunkBytes,
            WalOptions wal,
            Duration diskTimeout,
            boolean slowLeaderHandover) {
        this(
                tickNanos,
                electionTicks,
                heartbeatTicks,
                preVote,
                checkQuorum,
                readOption,
                leaseDriftTicks,
                forwardProposals,
                limits,
                snapshotEveryEntries,
                snapshotEveryBytes,
                catchUpEntries,
                chunkBytes,
                wal,
                diskTimeout,
                slowLeaderHandover,
                0);
    }

    /** Returns a copy with the given {@code slowLeaderHandover}. */
    public RaftNodeConfig withSlowLeaderHandover(boolean enabled) {
        return copy(
                tickNanos,
                snapshotEveryEntries,
                snapshotEveryBytes,
                catchUpEntries,
                diskTimeout,
                enabled,
                logGrowthBytesMax);
    }

    /** Returns a copy with the given {@code diskTimeout}. */
    public RaftNodeConfig withDiskTimeout(Duration timeout) {
        return copy(
                tickNanos,
                snapshotEveryEntries,
                snapshotEveryBytes,
                catchUpEntries,
                timeout,
                slowLeaderHandover,
                logGrowthBytesMax);
    }

    public RaftNodeConfig withTickNanos(long nanos) {
        return copy(
                nanos,
                snapshotEveryEntries,
                snapshotEveryBytes,
                catchUpEntries,
                diskTimeout,
                slowLeaderHandover,
                logGrowthBytesMax);
    }

    /**
     * Returns a copy with the given {@code snapshotEveryEntries}, {@code snapshotEveryBytes} and
     * {@code catchUpEntries}. Its interval between snapshots is fixed.
     */
    public RaftNodeConfig withSnapshots(long everyEntries, long everyBytes, long catchUp) {
        return copy(tickNanos, everyEntries, everyBytes, catchUp, diskTimeout, slowLeaderHandover, 0);
    }

    /** Returns a copy with the given {@code logGrowthBytesMax}. Call this after {@link #withSnapshots}. */
    public RaftNodeConfig withLogGrowthBytesMax(long bytes) {
        return copy(
                tickNanos,
                snapshotEveryEntries,
                snapshotEveryBytes,
                catchUpEntries,
                diskTimeout,
                slowLeaderHandover,
                bytes);
    }

    /** Builds a copy that has the given settings, and takes all other settings from this configuration. */
    private RaftNodeConfig copy(
            long tickNanos,
            long snapshotEveryEntries,
            long snapshotEveryBytes,
            long catchUpEntries,
            Duration diskTimeout,
            boolean slowLeaderHandover,
            long logGrowthBytesMax) {
        return new RaftNodeConfig(
                tickNanos,
                electionTicks,
                heartbeatTicks,
                preVote,
                checkQuorum,
                readOption,
                leaseDriftTicks,
                forwardProposals,
                limits,
                snapshotEveryEntries,
                snapshotEveryBytes,
                catchUpEntries,
                chunkBytes,
                wal,
                diskTimeout,
                slowLeaderHandover,
                logGrowthBytesMax);
    }

    long diskTimeoutNanos() {
        return diskTimeout.compareTo(Duration.ofNanos(Long.MAX_VALUE)) < 0 ? diskTimeout.toNanos() : Long.MAX_VALUE;
    }

    RaftConfig core(NodeId id) {
        return new RaftConfig(
                id,
                electionTicks,
                heartbeatTicks,
                preVote,
                checkQuorum,
                readOption,
                leaseDriftTicks,
                forwardProposals,
                true,
                true,
                true,
                true,
                SizeLimits.cap(limits));
    }
}
