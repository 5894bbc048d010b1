package dev.ariadne.sim.nemesis;

import java.util.List;
import java.util.stream.Stream;

/** The kinds of faults that a test can request with {@link Faults}. */
public enum FaultKind {
    /** Either kills one process or cuts its machine's power, at any moment, and restarts it later. {@link #KILL} never cuts the power. */
    CRASH,
    /** Crashes a process inside a disk call, or shortly after such a call. */
    CRASH_IN_CALL,
    /** Suspends a process, as a long garbage collection does. */
    PAUSE,
    /** Splits the nodes into two random sides that cannot reach each other. */
    PARTITION,
    /** Drops the messages in one direction of a link. */
    CUT_LINK,
    /** Adds loss, duplicates and delays to all links. */
    NETWORK,
    /** Makes a sync fail. */
    SYNC_FAILURE,
    /** Makes disk calls slower. */
    SLOW_DISK,
    /** Makes a node's clocks run fast or slow. */
    DRIFT,
    /** Freezes a node's clocks, or moves them forward. */
    CLOCK_JUMP,
    /** Moves a wall clock forward or back. Only machines have a wall clock. */
    WALL_CLOCK,
    /** Isolates one node or a minority, or forms a ring of majorities, a bridge or a one-way partition. */
    PARTITION_SHAPE,
    /** Isolates the node that has a role, such as the leader. It needs {@link Faults#targeting}. */
    ISOLATION,
    /** Delays the messages on a link until the fault ends. */
    CLOG,
    /** Breaks the connections between two nodes. */
    RESET,
    /** Gives one direction of a link unusual latency, loss, late duplicates, low bandwidth or a short queue. */
    BAD_LINK,
    /** Changes a byte in some messages. */
    CORRUPTION,
    /** Makes disk reads fail, and crashes the node so that its recovery reads the disk. */
    READ_FAILURE,
    /** Makes a disk write fail. */
    WRITE_FAILURE,
    /** Makes reads and writes transfer only some of their bytes. */
    SHORT_TRANSFER,
    /** Leaves little or no free space. */
    DISK_FULL,
    /** Blocks all disk calls for a time. */
    DISK_STALL,
    /** Corrupts synced data, and crashes the node so that its recovery reads the data. */
    BIT_ROT,
    /** Makes a write land in the wrong sector, or a read return the wrong sector. */
    MISDIRECTION,
    /** Restarts a node with an empty disk. */
    WIPE,
    /** Makes a process slower. */
    SLOW_CPU,
    /** Cuts the power of all servers at once, which discards their unsynced data. */
    POWER_LOSS,
    /** Kills and restarts the servers one after another. */
    ROLLING_RESTART,
    /** Crashes a process, and crashes it again during its recovery. */
    CRASH_IN_RECOVERY,
    /** Stops a process gracefully for a long time, so that it has much to catch up on. */
    STOP,
    /** Starts the processes at different times. */
    LATE_START,
    /**
     * Delays messages for longer than any other outage, and then delivers them all. The fault affects either one link, or all links of the
     * node that has a role such as the leader. In the second case, it ends early if another node takes over that role.
     */
    HANG,
    /** Delays one TCP connection or one datagram, so that a request which its sender has abandoned can arrive after the retry. */
    LATE_DELIVERY,
    /** Kills one process, as {@code kill -9} does, and restarts it later. Data that the process has written survives, even if it was not synced. */
    KILL,
    /**
     * Drops all packets of one TCP connection without notifying either end, as a NAT or a load balancer can. The connection never works again, even
     * after the other faults have ended. New connections are not affected.
     */
    BLACK_HOLE,
    /**
     * Kills a server, and restarts it with the same disk under a new IP address, as Kubernetes does with a pod. Its name then resolves to the new
     * address. Packets to the old address are lost, even after the other faults have ended.
     */
    NEW_ADDRESS;

    /** Returns whether this kind corrupts synced data, which a system survives only within the limits of a {@link FaultAtlas}. */
    public boolean damages() {
        return this == BIT_ROT || this == MISDIRECTION || this == WIPE;
    }

    /** A correct system may rely on fixed addresses, so a list of most kinds, such as {@link #values}, does not request {@link #NEW_ADDRESS}. */
    static Stream<FaultKind> requestedBy(List<FaultKind> listed) {
        boolean hasMostKinds = listed.size() > values().length / 2;
        return listed.stream().filter(kind -> !hasMostKinds || kind != NEW_ADDRESS);
    }
}
