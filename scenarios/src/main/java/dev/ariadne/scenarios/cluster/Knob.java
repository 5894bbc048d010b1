package dev.ariadne.scenarios.cluster;

import java.util.Locale;

/** A setting of a run. All values are integers, so that plans can store, show and edit them uniformly. */
public enum Knob {
    /** The initial number of voters. */
    NODES(3, 1, 7),
    /** The number of additional nodes that may join. */
    SPARES(0, 0, 4),
    CLIENTS(4, 1, 64),
    /** The duration of the phase in which clients run and faults are injected. */
    DURATION_MILLIS(8_000, 1, 3_600_000),
    TICK_MILLIS(20, 1, 10_000),
    ELECTION_TICKS(10, 2, 1_000),
    HEARTBEAT_TICKS(2, 1, 999),
    /** 1 enables PreVote. The other on/off settings also use 1 and 0. */
    PRE_VOTE(1, 0, 1),
    CHECK_QUORUM(1, 0, 1),
    /** Selects the reads that use a lease: 0 for none, 1 for all, 2 for those that request it. */
    LEASE(0, 0, 2),
    /** The safety margin that is subtracted from the lease to allow for clock drift. */
    LEASE_DRIFT_TICKS(1, 0, 999),
    /** Whether followers forward proposals to the leader. */
    FORWARD_PROPOSALS(0, 0, 1),
    /** Whether clients send reads to any node, instead of the presumed leader. */
    READ_ANYWHERE(0, 0, 1),
    MESSAGE_BYTES(4_096, 0, 1 << 26),
    INFLIGHT_MESSAGES(16, 1, 65_536),
    APPLY_BYTES(4_096, 1, 1 << 26),
    /** Values below {@link #MESSAGE_BYTES} are raised to that limit. */
    INFLIGHT_BYTES(1 << 26, 1, 1 << 26),
    UNCOMMITTED_BYTES(1 << 26, 1, 1 << 26),
    SNAPSHOT_ENTRIES(60, 1, 1 << 30),
    /** Staggers snapshots: node n takes one every {@code SNAPSHOT_ENTRIES * (1 + (n - 1) * spread)} entries. */
    SNAPSHOT_SPREAD(0, 0, 100),
    /** The size of the log up to which the interval between snapshots may grow with the state. With 0, the interval is fixed. */
    LOG_GROWTH_BYTES(0, 0, 1 << 30),
    CATCH_UP_ENTRIES(10, 0, 1 << 30),
    CHUNK_BYTES(512, 1, 1 << 26),
    SEGMENT_BYTES(4_096, 1, 1 << 30),
    SESSIONS(16, 1, 1 << 20),
    WAITING(64, 1, 1 << 20),
    /** The minimum length of written values. Shorter values in a plan are padded. */
    VALUE_BYTES(0, 0, 1 << 16),
    /** The time after which a client abandons an operation, including retries. */
    OPERATION_MILLIS(3_000, 1, 3_600_000),
    /** The time that a client waits for a single reply. */
    ATTEMPT_MILLIS(400, 1, 3_600_000),
    /**
     * The point during a storage job's hand-off delay at which the job's code runs, from 0 (the start) to 100 (the
     * end). Changing this setting must not change the trace hash.
     */
    JOB_LAG_PERCENT(0, 0, 100),
    /** Whether buggify points in the code under test may trigger rare behaviour. */
    BUGGIFY(0, 0, 1),
    /** Whether any number of disks may be corrupted. If so, only safety is checked, not liveness. */
    SAFETY_ONLY(0, 0, 1),
    /** Whether the Raft core learns that entries are durable only at its next tick, instead of immediately. */
    LATE_TICKETS(0, 0, 1);

    final long usual;
    final long min;
    final long max;

    Knob(long usual, long min, long max) {
        this.usual = usual;
        this.min = min;
        this.max = max;
    }

    /** Returns the name used in plans: lower case with dashes. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
