package dev.ariadne.scenarios.catalog;

import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.sim.world.Draws;

/**
 * Generates settings from a seed. The limits are small, so that within seconds the nodes start new log segments, take
 * snapshots and fill their flow control windows.
 */
final class DrawnKnobs {
    private DrawnKnobs() {}

    static Knobs draw(long seed) {
        Draws draws = Draws.of(seed, "knobs");
        long[] sizes = {1, 2, 3, 3, 3, 4, 5, 5, 6, 7};
        long election = draws.nextLong(4, 16);
        long spares = draws.nextBoolean() ? draws.nextInt(4) : 0;
        int guards = draws.nextInt(4);
        boolean checksQuorum = (guards & 1) == 1;
        // Membership changes need PreVote. A node that does not know of its removal would otherwise depose leaders
        // indefinitely (§6). CheckQuorum protects only nodes that have a leader. Without a leader, the removed node
        // raises its term faster than the candidates raise theirs. As in etcd, no message informs them of the higher
        // term.
        boolean preVotes = (guards & 2) == 2 || spares > 0;
        boolean lease = checksQuorum && draws.nextBoolean();
        Knobs knobs = Knobs.USUAL
                .with(Knob.NODES, sizes[draws.nextInt(sizes.length)])
                .with(Knob.CLIENTS, draws.nextLong(2, 7))
                .with(Knob.DURATION_MILLIS, draws.nextLong(4_000, 10_001))
                .with(Knob.TICK_MILLIS, draws.nextLong(5, 31))
                .with(Knob.ELECTION_TICKS, election)
                .with(Knob.HEARTBEAT_TICKS, draws.nextLong(1, Math.max(2, election / 3)))
                .with(Knob.SPARES, spares)
                .with(Knob.PRE_VOTE, preVotes ? 1 : 0)
                .with(Knob.CHECK_QUORUM, checksQuorum ? 1 : 0)
                .with(Knob.LEASE, lease ? leases(seed) : 0)
                .with(Knob.READ_ANYWHERE, draws.nextInt(2))
                .with(Knob.FORWARD_PROPOSALS, draws.nextInt(4) == 0 ? 1 : 0)
                .with(Knob.MESSAGE_BYTES, 64L << draws.nextInt(9))
                .with(Knob.INFLIGHT_MESSAGES, 1L << draws.nextInt(7))
                .with(Knob.APPLY_BYTES, 64L << draws.nextInt(9))
                .with(Knob.SNAPSHOT_ENTRIES, 5L << draws.nextInt(7))
                .with(Knob.CATCH_UP_ENTRIES, (1L << draws.nextInt(6)) - 1)
                .with(Knob.CHUNK_BYTES, 64L << draws.nextInt(7))
                .with(Knob.SEGMENT_BYTES, 256L << draws.nextInt(8))
                .with(Knob.SESSIONS, draws.nextBoolean() ? draws.nextLong(1, 8) : 64)
                .with(Knob.WAITING, 1L << draws.nextInt(7))
                // up to one sector, so that a torn write may lose only the end of a frame
                .with(Knob.VALUE_BYTES, draws.nextBoolean() ? 0 : 1L << draws.nextInt(10))
                .with(Knob.ATTEMPT_MILLIS, 50L << draws.nextInt(4));
        return limited(knobs, draws).with(Knob.SNAPSHOT_SPREAD, spread(seed));
    }

    /**
     * Chooses how much the nodes' snapshot intervals differ. The intervals are usually equal. If they differ, some
     * nodes compact entries that other nodes are still sending.
     */
    private static long spread(long seed) {
        Draws draws = Draws.of(seed, "knobs.spread");
        return draws.nextInt(4) == 0 ? 1 + draws.nextInt(3) : 0;
    }

    /** Chooses which reads use the lease: usually all reads, and otherwise only the reads that request it. */
    private static long leases(long seed) {
        return Draws.of(seed, "knobs.leases").nextInt(4) == 0 ? 2 : 1;
    }

    private static Knobs limited(Knobs knobs, Draws draws) {
        long inflight = knobs.get(Knob.MESSAGE_BYTES) << draws.nextInt(5);
        long uncommitted = 256L << draws.nextInt(7);
        Knobs limited = draws.nextBoolean() ? knobs.with(Knob.INFLIGHT_BYTES, inflight) : knobs;
        return (draws.nextInt(3) == 0 ? limited.with(Knob.UNCOMMITTED_BYTES, uncommitted) : limited)
                .with(Knob.BUGGIFY, draws.nextInt(2));
    }

    /** Returns settings with spare nodes that may join, and with reads on any node. */
    static Knobs withSpares(long seed) {
        Draws draws = Draws.of(seed, "knobs.spares");
        Knobs knobs = draw(seed).with(Knob.SPARES, draws.nextLong(2, 5)).with(Knob.READ_ANYWHERE, 1);
        boolean guarded = knobs.get(Knob.CHECK_QUORUM) == 1 || knobs.get(Knob.PRE_VOTE) == 1;
        return guarded ? knobs : knobs.with(Knob.PRE_VOTE, 1);
    }

    /** Returns settings for small clusters, in which a single vote often decides, with spare nodes to add. */
    static Knobs ofOperators(long seed) {
        Draws draws = Draws.of(seed, "knobs.operators");
        return Knobs.USUAL
                .with(Knob.NODES, draws.nextLong(1, 5))
                .with(Knob.SPARES, draws.nextLong(1, 4))
                .with(Knob.READ_ANYWHERE, draws.nextInt(2));
    }

    /** Returns timeouts so short that delays often exceed an election timeout. */
    static Knobs ofShortReigns(long seed) {
        Draws draws = Draws.of(seed, "knobs.reigns");
        return Knobs.USUAL
                .with(Knob.NODES, draws.nextLong(3, 6))
                .with(Knob.DURATION_MILLIS, 4_000)
                .with(Knob.TICK_MILLIS, 5)
                .with(Knob.ELECTION_TICKS, draws.nextLong(4, 13))
                .with(Knob.HEARTBEAT_TICKS, 1)
                .with(Knob.CHECK_QUORUM, draws.nextInt(2));
    }

    /** Returns settings for five nodes without PreVote, and messages that hold only one or a few entries. */
    static Knobs ofRewrites(long seed) {
        Draws draws = Draws.of(seed, "knobs.rewrites");
        return Knobs.USUAL
                .with(Knob.NODES, 5)
                .with(Knob.TICK_MILLIS, 10)
                .with(Knob.PRE_VOTE, 0)
                .with(Knob.CHECK_QUORUM, 0)
                .with(Knob.MESSAGE_BYTES, 64L << draws.nextInt(4))
                .with(Knob.LATE_TICKETS, draws.nextInt(2));
    }

    /** Returns settings with more clients than the cluster has capacity for. */
    static Knobs overloaded(long seed) {
        Draws draws = Draws.of(seed, "knobs.overload");
        return draw(seed)
                .with(Knob.CLIENTS, draws.nextLong(8, 25))
                .with(Knob.DURATION_MILLIS, draws.nextLong(1_500, 3_001))
                .with(Knob.WAITING, 1L << draws.nextInt(5))
                .with(Knob.INFLIGHT_MESSAGES, 1L << draws.nextInt(4))
                .with(Knob.UNCOMMITTED_BYTES, 256L << draws.nextInt(5));
    }
}
