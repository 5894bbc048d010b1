package dev.ariadne.kvstore.command;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * The content of a log entry, to be executed by the state machine. Conditions are not evaluated when a command is
 * proposed. Every replica evaluates them identically when it applies the entry.
 */
public sealed interface Command extends Operation, KvRequest.Body {
    /** Opens a session. The index of the log entry becomes the session ID. */
    record OpenSession() implements Command {}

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
