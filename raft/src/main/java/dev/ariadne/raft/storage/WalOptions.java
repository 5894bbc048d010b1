package dev.ariadne.raft.storage;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * Options for a {@link Wal}.
 *
 * @param segmentBytes the size at which a new segment is started; a segment exceeds it by at most one append
 */
public record WalOptions(long segmentBytes) {
    public static final WalOptions DEFAULT = new WalOptions(16 << 20);

    public WalOptions {
        checkArgument(segmentBytes > 0, "segmentBytes is %s, but must be positive", segmentBytes);
    }
}
