package dev.ariadne.raft.storage;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.RecordCodec;
import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.storage.Disk.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The write-ahead log, which stores the entries and hard states of one node as a sequence of synced frames. Data passed
 * to a method is durable when the method returns.
 *
 * <p>After recovery, the log appends to the last segment, which recovery has rewritten, instead of starting a new one.
 * A node in a restart loop therefore does not accumulate segments.
 *
 * <p>After an I/O error, the state of the last frame is unknown. A retry would not help, because after a failed sync
 * the operating system may drop the unwritten data and report success for the next sync. The log therefore fails
 * permanently, and every further call throws. A full disk is the only exception: the partial write is undone durably,
 * the log is unchanged, and the call may be retried.
 */
public final class Wal implements Closeable {
    private final Disk disk;
    private final Identity identity;
    private final WalOptions options;

    /** The segments, oldest first. Appends go to the last one. Invariant: not empty, and numbered consecutively. */
    private final List<Segment> segments;

    private final ByteWriter out = new ByteWriter(4096);

    private DiskFile file;
    private FrameFormat format;

    /** The size of the last segment. Invariant: the segment contains only synced frames. */
    private long end;

    /**
     * The current hard state. Invariant: the term and the vote are durable. The commit index may be higher than the one
     * on disk, but never exceeds the last index of the log.
     */
    private HardState state;

    private EntryId last;

    /** No entry after this index changes the membership. */
    private long lastChange;

    private boolean mustSyncNames;

    /** The error that made the log unusable, or null. */
    private @Nullable Throwable failure;

    /** Opens the log after a replay. Recovery must have rewritten the last segment without its torn tail. */
    Wal(Disk disk, WalOptions options, LogReplay replay) throws IOException {
        this.disk = disk;
        this.options = options;
        identity = replay.header().identity();
        segments = new ArrayList<>(replay.segments());
        state = replay.state();
        last = replay.last();
        lastChange = last.index();
        end = replay.tail().remaining();
        Segment current = current();
        file = disk.open(current.fileName());
        format = SegmentHeader.dataFormat(identity, current.sequence());
    }

    /**
     * Whether {@code next} may follow {@code old}: the term and commit index never decrease, and a vote is final within
     * its term.
     */
    static boolean maySucceed(HardState old, HardState next) {
        boolean voteStands =
                next.term() > old.term() || old.vote() == null || old.vote().equals(next.vote());
        return next.term() >= old.term() && voteStands && next.commit() >= old.commit();
    }

    /** Returns the hard state. The next recovery finds the same state, except that its commit index may be lower. */
    public HardState state() {
        return state;
    }

    /** The last entry of the log. */
    public EntryId last() {
        return last;
    }

    /**
     * Appends entries and makes them durable atomically with the hard state. Existing entries from the first new index
     * on are overwritten.
     *
     * <p>If only the commit index changed, it is written with the next frame to save a sync. A commit index that
     * commits a membership change is written immediately, because a node that lost such an update would request votes
     * from members that may no longer exist.
     *
     * @param next the hard state after the append, or null if it has not changed
     * @param entries entries with consecutive indexes, all above the commit index
     * @throws IllegalArgumentException if the arguments are inconsistent with the log; the log is unchanged
     * @throws DiskFullException if the disk is full; the log is unchanged
     */
    public void append(@Nullable HardState next, List<Entry> entries) throws IOException {
        requireAlive();
        HardState after = next == null ? state : next;
        EntryId newLast =
                entries.isEmpty() ? last : entries.get(entries.size() - 1).id();
        checkState(after, newLast);
        checkEntries(entries);
        boolean promises = after.term() != state.term() || !Objects.equals(after.vote(), state.vote());
        boolean changes = state.commit() < lastChange && lastChange <= after.commit();
        if (promises || changes || !entries.isEmpty()) {
            guard(() -> write(after, entries));
        }
        state = after;
        last = newLast;
        for (Entry entry : entries) {
            lastChange = entry.change() == null ? lastChange : entry.index();
        }
    }

    /**
     * Empties the log after the leader has sent a snapshot. The log is then committed up to {@code snapshot} and
     * continues after it. The snapshot must already be durable. The caller must not append a hard state with the
     * snapshot's commit index before this call. {@link #compact} deletes the obsolete files.
     *
     * @throws DiskFullException if the disk is full; the log is unchanged
     */
    public void reset(EntryId snapshot) throws IOException {
        requireAlive();
        checkArgument(
                snapshot.index() >= state.commit(), "a log committed to %s cannot end at %s", state.commit(), snapshot);
        HardState after = new HardState(state.term(), state.vote(), snapshot.index());
        guard(() -> roll(new SegmentHeader(identity, true, snapshot, after)));
        state = after;
        last = snapshot;
    }

    /**
     * Deletes the segments that contain no entry after {@code index}. A power failure may bring some of them back,
     * which is harmless.
     *
     * @param index must not exceed the index of the newest durable snapshot, or entries are lost
     */
    public void compact(long index) throws IOException {
        requireAlive();
        checkArgument(index <= state.commit(), "entry %s is not committed, only %s is", index, state.commit());
        int newest = segments.size() - 1;
        while (newest > 0 && segments.get(newest).before().index() > index) {
            newest--;
        }
        int obsolete = newest;
        guard(() -> deleteOldest(obsolete));
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /**
     * Makes the next write change and sync the directory first. A name whose sync failed before the restart becomes
     * durable only with a later change, which a recovery on a full disk may have been unable to make.
     */
    void syncNamesBeforeWriting() {
        mustSyncNames = true;
    }

    private void syncNames() throws IOException {
        String name = current().fileName() + FileNames.TEMPORARY;
        disk.create(name).close();
        disk.delete(name);
        disk.syncDirectory();
        mustSyncNames = false;
    }

    private Segment current() {
        return segments.get(segments.size() - 1);
    }

    private void write(HardState after, List<Entry> entries) throws IOException {
        if (mustSyncNames) {
            syncNames();
        }
        if (end >= options.segmentBytes()) {
            roll(new SegmentHeader(identity, false, last, state));
        }
        out.clear();
        FrameFormat.begin(out);
        RecordCodec.write(out, after);
        entries.forEach(entry -> RecordCodec.write(out, entry));
        format.seal(out, 0, end);
        try {
            WholeTransfer.write(file, end, out.written());
        } catch (DiskFullException e) {
            file.truncate(end);
            file.sync(); // otherwise a power failure could mix sectors of this write with those of the next
            throw e;
        }
        file.sync();
        end += out.length();
    }

    /** Starts a new segment. No entry is written to it until its header and its name are durable. */
    private void roll(SegmentHeader header) throws IOException {
        Segment next = new Segment(current().sequence() + 1, header.before());
        ByteWriter frame = header.toFrame(next.sequence());
        DiskFile created = disk.create(next.fileName());
        try {
            WholeTransfer.write(created, 0, frame.written());
        } catch (DiskFullException e) {
            created.close();
            disk.delete(next.fileName());
            throw e;
        }
        created.sync();
        disk.syncDirectory();
        file.close();
        file = created;
        format = SegmentHeader.dataFormat(identity, next.sequence());
        end = frame.length();
        segments.add(next);
    }

    private void deleteOldest(int count) throws IOException {
        List<Segment> obsolete = segments.subList(0, count);
        for (Segment segment : obsolete) {
            disk.delete(segment.fileName());
        }
        obsolete.clear();
    }

    private void checkState(HardState after, EntryId newLast) {
        checkArgument(maySucceed(state, after), "%s cannot follow %s", after, state);
        checkArgument(after.commit() <= newLast.index(), "%s is ahead of a log that ends at %s", after, newLast);
    }

    private void checkEntries(List<Entry> entries) {
        if (entries.isEmpty()) {
            return;
        }
        long start = entries.get(0).index();
        checkArgument(start > state.commit(), "entry %s cannot be overwritten, %s is committed", start, state.commit());
        // If the append overwrites entries, the term of the preceding entry is not known here, so use term zero.
        EntryId previous = start <= last.index() ? new EntryId(0, start - 1) : last;
        for (Entry entry : entries) {
            boolean follows = entry.index() == previous.index() + 1 && entry.term() >= previous.term();
            checkArgument(follows, "entry %s cannot follow %s", entry.id(), previous);
            previous = entry.id();
        }
    }

    private void requireAlive() throws IOException {
        if (failure != null) {
            throw new IOException("the log is dead since an earlier failure: " + failure.getMessage(), failure);
        }
    }

    private void guard(DiskAction action) throws IOException {
        try {
            action.run();
        } catch (DiskFullException undone) {
            throw undone;
        } catch (IOException | RuntimeException e) {
            failure = e;
            throw e;
        }
    }

    private interface DiskAction {
        void run() throws IOException;
    }
}
