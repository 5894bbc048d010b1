package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.nemesis.KindInfo.Need.LINK;
import static dev.ariadne.sim.nemesis.KindInfo.Need.NOTHING;
import static dev.ariadne.sim.nemesis.KindInfo.Need.ROLE;
import static dev.ariadne.sim.nemesis.KindInfo.Need.SCENARIO;
import static dev.ariadne.sim.nemesis.KindInfo.Need.SERVER;
import static dev.ariadne.sim.nemesis.KindInfo.Need.TWO_SERVERS;
import static dev.ariadne.sim.nemesis.KindInfo.Place.CHANGE;
import static dev.ariadne.sim.nemesis.KindInfo.Place.READ;
import static dev.ariadne.sim.nemesis.KindInfo.Place.SEND;
import static dev.ariadne.sim.nemesis.KindInfo.Usual.ALWAYS;
import static dev.ariadne.sim.nemesis.KindInfo.Usual.NEVER;
import static dev.ariadne.sim.nemesis.KindInfo.Usual.WITH_FILES;
import static dev.ariadne.sim.nemesis.KindInfo.Usual.WITH_PEERS;

import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Describes a {@link FaultKind}. The table in {@code docs/faults.md} is generated from {@link #ALL}.
 *
 * @param usual when {@link Faults#usual} has the kind
 * @param places the steps at which the sweep tries the kind
 */
@Internal
public record KindInfo(FaultKind kind, String effect, Need need, Usual usual, List<Place> places) {
    /** The part of a test without which a kind cannot occur. */
    public enum Need {
        NOTHING,
        /** A victim that can be restarted, because the fault can end its process. */
        SERVER,
        /** Any two machines. */
        LINK,
        TWO_SERVERS,
        /** Two servers, and a role from {@link Faults#targeting}. */
        ROLE,
        /** A built-in scenario, whose faults can begin before its servers start. */
        SCENARIO;

        boolean includesLink() {
            return this == LINK || this == TWO_SERVERS || this == ROLE;
        }
    }

    public enum Usual {
        ALWAYS,
        WITH_PEERS,
        WITH_FILES,
        NEVER,
    }

    /** A send, a change to a file, or a read of a file. */
    public enum Place {
        SEND,
        CHANGE,
        READ,
    }

    /** Do not reorder the usual kinds, because their order decides which faults a seed generates. */
    public static final List<KindInfo> ALL = List.of(
            row(FaultKind.CRASH, "Kills a process, or cuts its power.", SERVER, ALWAYS, SEND, CHANGE),
            row(FaultKind.STOP, "Stops a process gracefully.", SERVER, WITH_PEERS, SEND),
            row(FaultKind.PAUSE, "Suspends a process.", NOTHING, WITH_PEERS, SEND, CHANGE),
            row(FaultKind.PARTITION, "Drops messages between two sides.", LINK, WITH_PEERS, SEND),
            row(FaultKind.RESET, "Breaks connections noticeably.", LINK, WITH_PEERS, SEND),
            row(FaultKind.LATE_DELIVERY, "Delays one connection or datagram.", LINK, WITH_PEERS, SEND),
            row(FaultKind.BLACK_HOLE, "Loses one connection silently and permanently.", LINK, WITH_PEERS, SEND),
            row(FaultKind.POWER_LOSS, "Cuts the power of all targeted servers.", SERVER, WITH_FILES, SEND, CHANGE),
            row(FaultKind.CRASH_IN_CALL, "Crashes a process inside a disk call.", SERVER, WITH_FILES, CHANGE),
            row(FaultKind.WRITE_FAILURE, "Fails a write.", NOTHING, WITH_FILES, CHANGE),
            row(FaultKind.SYNC_FAILURE, "Fails a sync.", NOTHING, WITH_FILES, CHANGE),
            row(FaultKind.DISK_FULL, "Leaves little free space.", NOTHING, WITH_FILES, CHANGE),
            row(FaultKind.KILL, "Kills a process.", SERVER, NEVER, SEND, CHANGE),
            row(FaultKind.CRASH_IN_RECOVERY, "Crashes a process again during recovery.", SERVER, NEVER, SEND, CHANGE),
            row(FaultKind.ROLLING_RESTART, "Kills the servers in turn.", SERVER, NEVER, SEND, CHANGE),
            row(FaultKind.LATE_START, "Starts servers at different times.", SCENARIO, NEVER),
            row(FaultKind.SLOW_CPU, "Slows a process.", NOTHING, NEVER),
            row(FaultKind.PARTITION_SHAPE, "Isolates a minority, or forms a ring or bridge.", TWO_SERVERS, NEVER, SEND),
            row(FaultKind.ISOLATION, "Isolates a role, such as the leader.", ROLE, NEVER),
            row(FaultKind.CUT_LINK, "Drops messages in one direction.", LINK, NEVER, SEND),
            row(FaultKind.CLOG, "Delays a link.", LINK, NEVER, SEND),
            row(FaultKind.HANG, "Delays a link for up to eight times the longest outage.", LINK, NEVER, SEND),
            row(FaultKind.NETWORK, "Degrades all links.", NOTHING, NEVER),
            row(FaultKind.BAD_LINK, "Degrades one link.", LINK, NEVER),
            row(FaultKind.CORRUPTION, "Changes bytes in messages.", LINK, NEVER),
            row(FaultKind.READ_FAILURE, "Fails reads.", SERVER, NEVER, READ),
            row(FaultKind.SHORT_TRANSFER, "Reads or writes only some bytes.", NOTHING, NEVER, CHANGE),
            row(FaultKind.SLOW_DISK, "Slows disk calls.", NOTHING, NEVER),
            row(FaultKind.DISK_STALL, "Blocks disk calls.", NOTHING, NEVER, CHANGE),
            row(FaultKind.BIT_ROT, "Corrupts synced data.", SERVER, NEVER),
            row(FaultKind.MISDIRECTION, "Reads or writes the wrong sector.", SERVER, NEVER),
            row(FaultKind.WIPE, "Erases a disk.", SERVER, NEVER),
            row(FaultKind.DRIFT, "Changes the clocks' speed.", NOTHING, NEVER),
            row(FaultKind.CLOCK_JUMP, "Freezes or advances the clocks.", NOTHING, NEVER, SEND),
            row(FaultKind.WALL_CLOCK, "Moves the wall clock.", NOTHING, NEVER, SEND));

    private static KindInfo row(FaultKind kind, String effect, Need need, Usual usual, Place... places) {
        return new KindInfo(kind, effect, need, usual, List.of(places));
    }

    public static KindInfo of(FaultKind kind) {
        return ALL.stream().filter(row -> row.kind == kind).findFirst().orElseThrow();
    }
}
