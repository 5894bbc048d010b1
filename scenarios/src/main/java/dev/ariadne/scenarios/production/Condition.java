package dev.ariadne.scenarios.production;

/** The conditions that the seeds should reach. {@code --stats} counts them, which shows whether a check has passed vacuously. */
enum Condition {
    GROWN_FROM_ONE_NODE,
    RECOVERED_FROM_BURST,
    /** A retry of a request with an ID got the result of the first attempt. */
    RESULT_REPEATED,
    SICK_LEADER,
    SICK_LEADER_REPLACED,
    SICK_FOLLOWER,
    THROUGHPUT_HALVED,
    SLOW_CLUSTER,
    SLOW_CLUSTER_HALVED,
    CAUGHT_UP_FROM_LOG,
    CAUGHT_UP_FROM_SNAPSHOT,
    /** The load wrote enough entries for two newer snapshots while a follower received one. */
    SNAPSHOT_OUTDATED,
    CATCH_UP_INTERRUPTED,
    /** A command took longer than the shortest election timeout. */
    LONG_COMMAND,
    LONG_COMMAND_FORWARDED,
    LEADER_TRANSFERRED,
    LEADER_REMOVED,
    LEADER_SHUT_DOWN,
    /** A leader chose its successor while a follower was down. */
    SUCCESSOR_CHOSEN,
    LEADER_CUT_OFF,
    /** A write that a follower had forwarded to a failed leader succeeded. */
    WRITE_OUTLIVED_LEADER,
    SOLE_FOUNDER_WIPED,
    MEMBER_WIPED,
    WIPED_AND_ISOLATED,
    OLD_COPY_STARTED,
    ALL_MEMBERS_REPLACED,
    ALL_MEMBERS_MOVED,
    REMOVED_NODE_RESTARTED,
    BACKUP_RESTORED,
    MAJORITY_LOST,
    OLD_CLUSTER_RETURNED,
    RESTORED_TWICE,
    SESSIONS_OVERFLOWED,
    REQUEST_REJECTED,
    QUORUM_PROTECTED,
    LATE_REMOVAL,
    LAGGING_NODE_QUERIED,
    CUT_OFF_NODE_QUERIED,
    SNAPSHOT_ABANDONED,
    DISK_FILLED,
    STARTED_ON_FULL_DISK,
    ROLLED_BY_READINESS,
    BARE_MAJORITY_RESTARTED,
    EQUAL_STALLS,
    HANDOVER_COMPARED,
    /** The leader had a fault just after a request of the operator. */
    REQUEST_DISTURBED,
    IMPAIRED_NODE_BACKED_UP,
    FILES_VANISHED,
    STATE_DIVERGED,
    FORMAT_HELD,
    FORMAT_RAISED,
    QUOTA_REACHED,
    MOVED_AFTER_RESTORE
}
