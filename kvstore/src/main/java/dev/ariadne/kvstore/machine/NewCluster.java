package dev.ariadne.kvstore.machine;

import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.storage.Bootstrap;
import dev.ariadne.raft.storage.Disk;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.storage.Image;
import dev.ariadne.raft.storage.Restoration;
import java.io.IOException;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Initializes a new cluster with the data of an old one. */
@Internal
public final class NewCluster {
    private NewCluster() {}

    /** Returns the entry after which the new cluster's log starts, given the last entry of the restored state. */
    public static EntryId beginning(EntryId last) {
        return Restoration.beginning(last);
    }

    /**
     * Rebuilds the store's state from the snapshot and log on a node's disk.
     *
     * @param image the recovered contents of the disk
     * @param upTo the last index to apply; must not be less than the index of the newest snapshot
     */
    public static KvState state(Disk disk, Image image, long upTo, int sessionsMax) throws IOException {
        KvMachine machine = new KvMachine(sessionsMax, 1);
        Restoration.replay(
                disk, image, upTo, (newest, pieces) -> machine.restore(newest.index(), pieces), machine::apply);
        return machine.state();
    }

    /**
     * Formats the disk of one of the initial members of a new cluster.
     *
     * @param beginning the initial membership, and the entry after which the log starts
     */
    public static void format(Disk disk, Identity self, Snapshot beginning, KvState state) throws IOException {
        Bootstrap.restore(
                disk, self, beginning, state.movedTo(beginning.index()).pieces());
    }
}
