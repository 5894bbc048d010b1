package dev.ariadne.raft.storage;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import java.io.IOException;
import java.util.Iterator;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Carries the state of an old cluster over to a new cluster.
 *
 * <p>Revisions, session IDs and fencing tokens are log indexes, and clients can outlive a cluster. The new log must
 * therefore avoid the indexes of the backup's cluster, and those of all other restores, which the backup does not
 * record. Several members restore a backup independently but must start at the same index, so they derive it from a
 * hash of their common arguments. A sole member can use its clock instead, which also orders the restores.
 */
@Internal
public final class Restoration {
    /**
     * The number of possible starts of a restored log. Two restores with a billion entries each overlap with a
     * probability of 1 in 140,000. A larger number would sooner exceed 2^53, up to which JavaScript clients read
     * integers exactly; this one allows at least 20 restores in a chain.
     */
    private static final long SPREAD = 1L << 48;

    /** Leaves the new cluster half of all indexes. */
    private static final long AFTER_MAX = 1L << 62;

    /** A clock that shows a time before the year 2000 has not been set. */
    private static final long CLOCK_MICROS_MIN = 946_684_800_000_000L;

    /**
     * The gap between the last restored index and the first new one. Clients may remember revisions, session IDs or
     * fencing tokens that the old cluster derived from its indexes after the backup. The gap is larger than any cluster
     * could have advanced, so the new cluster never reuses them.
     */
    public static final long GAP = 1L << 40;

    private Restoration() {}

    /** Returns an entry beyond the log of the backup's own cluster, given the last entry of the restored state. */
    public static EntryId beginning(EntryId last) {
        return new EntryId(last.term(), last.index() + GAP);
    }

    /**
     * Returns the entry after which the log of one particular restore starts.
     *
     * @param after an index of another cluster, all of whose indexes the new ones must exceed, or zero
     * @param hash a number that is the same on all members, and differs between restores
     */
    public static EntryId beginning(EntryId last, long after, long hash) {
        checkArgument(after >= 0 && after <= AFTER_MAX, "after is %s, but must be between 0 and %s", after, AFTER_MAX);
        return beginning(new EntryId(last.term(), Math.max(last.index(), after) + Math.floorMod(hash, SPREAD)));
    }

    /**
     * Returns the entry after which the log of a sole member starts. Its index is the Unix time in microseconds, which grows
     * faster than any log. If the clock cannot be used, a random number takes the place of the hash.
     */
    public static EntryId beginningOfSoleMember(EntryId last, long after, long micros, long random) {
        return after == 0 && micros >= CLOCK_MICROS_MIN && micros > last.index()
                ? new EntryId(last.term(), micros)
                : beginning(last, after, random);
    }

    /**
     * Rebuilds a state machine from the snapshot and log on a node's disk.
     *
     * @param image the recovered contents of the disk
     * @param upTo the last index to apply; must not be less than the index of the newest snapshot
     */
    public static void replay(
            Disk disk, Image image, long upTo, BiConsumer<Snapshot, Iterator<Bytes>> restore, Consumer<Entry> apply)
            throws IOException {
        Snapshot newest = image.snapshot();
        if (newest.index() > 0) {
            try (SnapshotFile file = SnapshotFile.open(disk, image.identity().clusterId(), newest.last())) {
                restore.accept(newest, file.pieces());
            }
        }
        for (Entry entry : image.entries()) {
            if (entry.index() > newest.index() && entry.index() <= upTo) {
                apply.accept(entry);
            }
        }
    }
}
