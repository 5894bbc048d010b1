package dev.ariadne.raft.storage;

import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import java.io.IOException;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Inspects the same disk repeatedly, with the same results as {@link Recovered#inspect}. Each inspection reads the
 * bytes again, but decodes only the data that has changed.
 */
@Internal
public final class Inspector {
    private final byte[] buffer = new byte[4_096];

    /** The result of the previous inspection; null if the next one must start from scratch. */
    private @Nullable LogReplay replay;

    private @Nullable Snapshot snapshot;

    /** The contents of the file of {@link #snapshot}. */
    private byte[] snapshotBytes = new byte[0];

    /** @throws IOException in the same cases as {@link Recovered#inspect} */
    public Image inspect(Disk disk) throws IOException {
        List<String> files = disk.list();
        LogReplay last = replay;
        replay = null; // the old replay is unusable if the following code throws
        LogReplay next = last != null && last.goOn(disk, files, buffer) ? last : Recovered.replay(disk, files);
        Image image = Image.of(next, readNewest(disk, files, next.header().identity()));
        replay = next;
        return image;
    }

    private @Nullable Snapshot readNewest(Disk disk, List<String> files, Identity identity) throws IOException {
        List<EntryId> snapshots = FileNames.snapshots(files);
        if (snapshots.isEmpty()) {
            return null;
        }
        EntryId newest = snapshots.get(snapshots.size() - 1);
        String name = FileNames.snapshot(newest);
        Snapshot known = snapshot;
        if (known == null || !known.last().equals(newest) || !WholeFile.matches(disk, name, snapshotBytes, buffer)) {
            byte[] bytes = WholeFile.read(disk, name);
            known = Recovered.readSnapshot(disk, newest, identity);
            snapshot = known;
            snapshotBytes = bytes;
        }
        return known;
    }
}
