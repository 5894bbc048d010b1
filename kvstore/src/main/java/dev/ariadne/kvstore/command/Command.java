package dev.ariadne.kvstore.command;

import static com.google.common.base.Preconditions.checkArgument;

import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The content of a log entry, to be executed by the state machine. Conditions are not evaluated when a command is
 * proposed. Every replica evaluates them identically when it applies the entry.
 */
public sealed interface Command extends Operation, KvRequest.Body {
    /** Opens a session. The index of the log entry becomes the session ID, except in a cluster that was restored from a backup. */
    record OpenSession() implements Command {}

    /**
     * The entry that the leader of a restored cluster proposes for {@link OpenSession}. It needs a cluster in {@link #FORMAT}.
     *
     * @param offset the most by which the session ID is lower than the index of the entry
     */
    @Internal
    record OpenOffsetSession(long offset) implements Command {
        /** The first format of the log that has this command. */
        public static final int FORMAT = 2;

        public OpenOffsetSession {
            checkArgument(offset >= 0, "offset %s is negative", offset);
        }
    }

    /**
     * An update that takes effect at most once, even if several log entries contain it (§6.3 of the Raft dissertation).
     *
     * @param session the ID from {@link Result.SessionOpened}
     * @param sequence starts at 1 and increases with every operation of the session. Gaps are allowed, because an
     *     operation that timed out may never have arrived.
     */
    record InSession(long session, long sequence, KvOperation.Update update) implements Command {
        public InSession {
            checkArgument(session > 0, "session %s is not positive", session);
            checkArgument(sequence > 0, "sequence %s is not positive", sequence);
        }
    }
}
