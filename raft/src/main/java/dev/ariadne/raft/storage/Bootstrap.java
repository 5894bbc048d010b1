package dev.ariadne.raft.storage;

import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.RecordCodec;
import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.ConfChange.Kind;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Formats the disk of a new node. Recovery rejects an unformatted disk, so a member that lost its disk cannot return as
 * if it had never voted.
 *
 * <p>A node whose disk is lost or corrupt must rejoin as a new node. Wipe the disk and format it with a new incarnation
 * and no members. Then remove the old member from the cluster and add the new one, which receives the whole state from
 * the leader.
 *
 * <p>The initial configuration is stored in the log like any other, as committed entries that add the initial members
 * one by one. These entries are identical on all initial members, so a node that joins later can receive the log from
 * its beginning.
 */
public final class Bootstrap {
    private static final long FIRST_SEQUENCE = 1;
    private static final long FIRST_TERM = 1;

    private Bootstrap() {}

    /** Whether the disk has a log. A disk on which a crash has interrupted {@link #format} has no log yet. */
    public static boolean isFormatted(Disk disk) throws IOException {
        return !FileNames.segments(disk.list()).isEmpty();
    }

    /**
     * Formats the disk for a new node. Formatting is atomic: if a crash leaves the disk unformatted, call this method
     * again.
     *
     * @param first the initial voters, which must be listed identically on all of these voters; empty for a node that
     *     joins an existing cluster
     * @throws IOException if the disk is not empty
     */
    public static void format(Disk disk, Identity identity, AddressBook first) throws IOException {
        String name = FileNames.segment(FIRST_SEQUENCE);
        List<String> files = disk.list();
        if (files.equals(List.of(name + FileNames.TEMPORARY))) {
            disk.delete(files.get(0));
        } else if (!files.isEmpty()) {
            throw new IOException(disk + " cannot be formatted: it already holds " + files.get(0));
        }
        WholeFile.replace(disk, name, segment(identity, entries(first)).written());
        disk.syncDirectory();
    }

    /**
     * Formats the disk for a node of a new cluster that starts from a snapshot of another cluster. If a crash
     * interrupts this method before the disk is formatted, the disk is unusable until it is emptied manually.
     *
     * @param snapshot metadata that lists the initial members of the new cluster. The metadata and {@code pieces} must
     *     be the same on all of these members.
     * @throws IOException if the disk is not empty
     */
    public static void restore(Disk disk, Identity identity, Snapshot snapshot, Iterator<Bytes> pieces)
            throws IOException {
        List<String> files = disk.list();
        if (!files.isEmpty()) {
            throw new IOException(disk + " is not empty: it holds " + files.get(0));
        }
        SnapshotWriter writer = SnapshotWriter.create(disk, identity.clusterId(), snapshot);
        while (pieces.hasNext()) {
            writer.append(pieces.next());
        }
        writer.commit();
        EntryId last = snapshot.last();
        ByteWriter segment = new SegmentHeader(identity, true, last, new HardState(last.term(), null, last.index()))
                .toFrame(FIRST_SEQUENCE);
        WholeFile.replace(disk, FileNames.segment(FIRST_SEQUENCE), segment.written());
        disk.syncDirectory();
    }

    private static List<Entry> entries(AddressBook first) {
        List<Entry> entries = new ArrayList<>();
        first.contacts().forEach((id, contact) -> {
            ConfChange change = new ConfChange.V2(
                    Transition.AUTO,
                    List.of(new Single(Kind.ADD_VOTER, id)),
                    RecordCodec.encode(AddressBook.of(id, contact)).buffer());
            entries.add(new Entry(new EntryId(FIRST_TERM, entries.size() + 1), Bytes.EMPTY, change));
        });
        return entries;
    }

    private static ByteWriter segment(Identity identity, List<Entry> entries) {
        ByteWriter out = new SegmentHeader(identity, false, EntryId.ZERO, HardState.INITIAL).toFrame(FIRST_SEQUENCE);
        if (!entries.isEmpty()) {
            int start = out.length();
            FrameFormat.begin(out);
            RecordCodec.write(out, new HardState(FIRST_TERM, null, entries.size()));
            entries.forEach(entry -> RecordCodec.write(out, entry));
            SegmentHeader.dataFormat(identity, FIRST_SEQUENCE).seal(out, start, start);
        }
        return out;
    }
}
