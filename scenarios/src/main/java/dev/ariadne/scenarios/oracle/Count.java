package dev.ariadne.scenarios.oracle;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The counters of a run. They show whether the run did any useful work. */
public enum Count {
    OPERATIONS_DONE,
    /** Operations that completed before the faults ended. */
    DONE_UNDER_FAULTS,
    OPERATIONS_REFUSED,
    OPERATIONS_UNKNOWN,
    TERMS_WITH_LEADER,
    VOTES,
    QUORUMS_LOST,
    COMMITS,
    LOGS_TRUNCATED,
    APPENDS_REJECTED,
    SNAPSHOTS_SENT,
    SNAPSHOTS_INSTALLED,
    /** Membership changes, each counted once for the whole cluster. */
    MEMBERSHIP_CHANGES,
    /** Membership changes that entered a joint configuration. */
    JOINT_CONFIGURATIONS,
    /** Membership changes that the leader rejected. */
    CHANGES_REFUSED,
    /** Leadership transfers in which the leader sent TimeoutNow. */
    TRANSFERS,
    MACHINES_REPLACED,
    /** Disks that were replaced by an older copy. */
    DISKS_PUT_BACK,
    /** Older disk copies that their node detected and rejected. */
    OLD_DISKS_REFUSED,
    /** Replacement clusters, started from a backup or from the most up-to-date disk of a majority. */
    CLUSTERS_REPLACED,
    /** Keys that were rolled back because a backup lacked their latest value. */
    VALUES_TAKEN_BACK,
    READS_SERVED,
    /** Reads served by a node other than the leader. */
    READS_BY_FOLLOWERS,
    /** Operations whose session had been evicted. */
    SESSIONS_EXPIRED,
    FAULTS,
    /** Counts the runs that checked the liveness of a healthy quorum while the other nodes stayed faulty. */
    CORES,
    /**
     * Counts the runs that skipped the liveness check, because so many disks were corrupted that no quorum may be left.
     */
    QUORUMS_DAMAGED,
    /**
     * Counts the runs that began a liveness check on a healthy quorum, but in which the membership changed before the
     * check finished.
     */
    CORES_OUTGROWN,
    /** Counts the runs in which the leader's disk stayed stalled while the healthy quorum had to make progress. */
    LEADER_DISKS_STALLED,
    /** Counts the runs in which a leader without a quorum blocked the healthy quorum, because CheckQuorum was off. */
    STUCK_WITHOUT_CHECK_QUORUM,
    /** Counts the runs in which a slow leader completed some operations, while others kept timing out. */
    SLOW_LEADERS,
    STARTS,
    CRASHES,
    FAIL_STOPS,
    /** Unsynced sector writes and other disk updates that were lost in power failures. */
    WRITES_LOST_BY_POWER,
    MESSAGES_DELIVERED,
    MESSAGES_LOST,
    MESSAGES_CUT_OFF,
    MESSAGES_DUPLICATED,
    MESSAGES_DAMAGED,
    /**
     * Messages that were dropped because their sender or receiver was an old incarnation of a node whose disk has been
     * replaced.
     */
    MESSAGES_OF_STRANGERS,
    /** Disk reads, writes and syncs that nodes completed. */
    DISK_COMPLETIONS,
    /** Node timers that fired, which are the Raft ticks. */
    TIMER_TICKS,
    EVENTS,
    SIMULATED_MILLIS,
    CHECKER_STEPS,
    /** The CPU time of the run. This is the only counter that is not deterministic. */
    CPU_MICROS,
    UNDECIDED;

    /** Returns the counters that every scenario on machines reports, together with the given ones, in order of declaration. */
    public static List<Count> ofMachines(Count... further) {
        Set<Count> all = EnumSet.of(
                OPERATIONS_DONE,
                DONE_UNDER_FAULTS,
                OPERATIONS_UNKNOWN,
                TERMS_WITH_LEADER,
                FAULTS,
                STARTS,
                WRITES_LOST_BY_POWER,
                MESSAGES_DELIVERED,
                MESSAGES_LOST,
                MESSAGES_CUT_OFF,
                DISK_COMPLETIONS,
                EVENTS,
                SIMULATED_MILLIS,
                CHECKER_STEPS,
                UNDECIDED);
        all.addAll(List.of(further));
        return List.copyOf(all);
    }

    /** Returns the name used in tables. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
