package dev.ariadne.scenarios.oracle;

import java.util.Locale;

/**
 * Coverage points that runs should reach occasionally. If a batch never reaches a situation, that situation is
 * untested.
 */
public enum Situation {
    /** Two nodes are leaders at the same time, in different terms. */
    TWO_LEADERS,
    /** Two nodes campaign in the same term. */
    SPLIT_VOTE,
    /** A candidate's log is less up to date than the voter's. */
    VOTE_REFUSED_FOR_LOG,
    /** A node ignores a vote request because it is in contact with a leader. */
    VOTE_IGNORED,
    /** A leader steps down because it has not heard from a quorum. */
    LEADER_WITHOUT_QUORUM,
    /** A leader is elected in a joint configuration. */
    ELECTED_WHILE_JOINT,
    /** A leader commits entries of earlier terms along with its own (§5.4.2). */
    EARLIER_TERM_COMMITTED,
    /** An uncommitted entry is overwritten although a majority holds it (figure 8 of the Raft paper). */
    REPLACED_ON_MAJORITY,
    /** A leader commits an entry that is durable on its followers but not yet on its own disk. */
    COMMITTED_WITHOUT_LEADER,
    /** A node restarts without some entries that its log had when it went down. */
    ENTRIES_LOST_IN_CRASH,
    /** A node stops during recovery. */
    RECOVERY_CRASHED,
    /** More than half of the nodes are down. */
    MAJORITY_DOWN,
    ALL_DOWN,
    SNAPSHOT_INSTALLED,
    /** A snapshot replaces a non-empty log. */
    SNAPSHOT_OVER_LOG,
    SNAPSHOT_WHILE_JOINT,
    SNAPSHOT_NOT_DELIVERED,
    /** A leader's flow control window for a follower is full. */
    WINDOW_FULL,
    LEARNER_PROMOTED,
    VOTER_DEMOTED,
    /** A leader applies a configuration in which it is not a voter. */
    LEADER_REMOVED,
    /** A membership change is rejected because another is in progress or because it is invalid. */
    CHANGE_REFUSED,
    MACHINE_REPLACED,
    HANDED_OVER,
    /** A leader abandons a leadership transfer and accepts proposals again. */
    HANDOVER_TIMED_OUT,
    SESSION_EXPIRED,
    /** A retried request gets the result that was stored for its first attempt. */
    RETRY_ANSWERED,
    RETRY_SUPERSEDED,
    /** An indeterminate write took effect. */
    UNKNOWN_TOOK_EFFECT,
    UNKNOWN_WITHOUT_EFFECT,
    READ_BY_FOLLOWER,
    /** The revision condition of an update is satisfied. */
    REVISION_HELD,
    REVISION_DIFFERED,
    /** A range query returns a page that is not the last. */
    RANGE_IN_PAGES,
    /** A watch returns changes. */
    WATCH_ANSWERED,
    /** A watch requests changes that the node no longer retains. */
    WATCH_TOO_LATE,
    SERVER_BUSY,
    /** A leader rejects a command because too many bytes of its log are uncommitted. */
    UNCOMMITTED_LIMIT_REACHED,
    /** A re-elected leader accepts a command that fits its limit only because the uncommitted bytes of its earlier terms no longer count. */
    RE_ELECTED_NEAR_LIMIT;

    /** Returns the name used in reports. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
