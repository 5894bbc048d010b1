package dev.ariadne.kvstore.machine;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Verify.verify;

import com.google.common.base.Verify;
import dev.ariadne.kvstore.command.KvOperation.Watch;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.command.Result.Change;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Retains the most recent changes for watches. The changes are not part of the replicated state. Replicas with the same
 * state may retain different amounts of history, for example after installing a snapshot. A watch that needs older
 * changes gets {@link Result.Forgotten}.
 */
final class RecentChanges {
    /** The maximum total size of the retained keys and values. */
    private final long bytesMax;

    private final int max;

    /**
     * A ring buffer of {@link #count} changes from {@link #start} on. Other slots are null. The length is a power of
     * two.
     */
    private @Nullable Change[] ring = new @Nullable Change[16];

    private int start;

    /**
     * The number of retained changes. Invariant: it is at most {@link #max}. If there is more than one change, their
     * total size is at most {@link #bytesMax}. Their revisions are strictly increasing.
     */
    private int count;

    private long bytes;

    /** All changes after this revision are retained. */
    private long since;

    RecentChanges(int max, long bytesMax) {
        checkArgument(max > 0, "the maximum number of changes must be positive, not %s", max);
        this.max = max;
        this.bytesMax = bytesMax;
    }

    void add(Change change) {
        verify(
                count == 0 || change.revision() > get(count - 1).revision(),
                "revision %s does not rise",
                change.revision());
        if (count == ring.length) {
            grow();
        }
        ring[place(count)] = change;
        count++;
        bytes += size(change);
        while (count > max || (bytes > bytesMax && count > 1)) {
            forgetOldest();
        }
    }

    private void forgetOldest() {
        Change oldest = get(0);
        ring[start] = null;
        start = place(1);
        count--;
        bytes -= size(oldest);
        since = oldest.revision();
    }

    /** Discards all changes, because a snapshot at the given revision has replaced the state. */
    void restart(long revision) {
        Arrays.fill(ring, null);
        count = 0;
        bytes = 0;
        since = revision;
    }

    private void grow() {
        @Nullable Change[] larger = new @Nullable Change[2 * ring.length];
        for (int i = 0; i < count; i++) {
            larger[i] = get(i);
        }
        ring = larger;
        start = 0;
    }

    /** Returns the slot of the i-th oldest change. */
    private int place(int i) {
        return (start + i) & (ring.length - 1);
    }

    private Change get(int i) {
        return Verify.verifyNotNull(ring[place(i)], "there is no change %s of %s", i, count);
    }

    /** Returns the number of retained changes at or before the given revision. */
    private int countUpTo(long revision) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (get(middle).revision() <= revision) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static long size(Change change) {
        return change.key().length()
                + (change.value() == null ? 0L : change.value().length());
    }

    /**
     * Returns the retained changes that match a watch.
     *
     * @param applied the index of the last applied entry
     */
    Result after(Watch watch, long applied) {
        if (watch.after() < since) {
            return new Result.Forgotten(since);
        }
        List<Change> found = new ArrayList<>();
        long budget = Pages.BYTES_MAX;
        for (int i = countUpTo(watch.after()); i < count; i++) {
            Change change = get(i);
            if (Pages.startsWith(change.key(), watch.prefix())) {
                budget -= size(change);
                if (found.size() == watch.limit() || (budget < 0 && !found.isEmpty())) {
                    return new Result.Changes(found, found.get(found.size() - 1).revision());
                }
                found.add(change);
            }
        }
        return new Result.Changes(found, Math.max(applied, watch.after()));
    }
}
