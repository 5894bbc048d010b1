package dev.ariadne.kvstore.machine;

import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.Command.OpenOffsetSession;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.storage.Restoration;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Keeps two restores of one backup from issuing the same session IDs. If two clients shared a session, the store would mistake a write of one for a
 * retry of the other, and would acknowledge it without applying it.
 *
 * <p>Clusters of several nodes start at the same log index if they are restored with identical arguments. Their incarnations are random, however.
 * The leader therefore derives an offset from its incarnation, which moves new IDs into the unused indexes before the start of the log.
 */
@Internal
public final class SessionIds {
    /** The lower half of the gap is left to the cluster that wrote the backup. */
    private static final long OFFSET_BOUND = Restoration.GAP / 2;

    private SessionIds() {}

    /** Returns the command with which a leader opens a session. */
    public static Command opening(int format, long lastIndex, long incarnation) {
        boolean isRestored = lastIndex > Restoration.GAP;
        return isRestored && format >= OpenOffsetSession.FORMAT
                ? new OpenOffsetSession(Math.floorMod(incarnation, OFFSET_BOUND))
                : new Command.OpenSession();
    }

    /**
     * Returns the state with which a restored log starts. The start of a sole member can be too near to the backup for an offset. The state then gets
     * an unused session, whose ID all later IDs exceed.
     */
    public static KvState restoredAt(long start, KvState saved) {
        if (start - saved.applied() >= Restoration.GAP) {
            return saved.movedTo(start);
        }
        Sessions.Session unused = new Sessions.Session(start, 0, new Result.SessionOpened(start));
        return new KvState(start, saved.digest(), saved.map(), saved.sessions().with(start, unused));
    }
}
