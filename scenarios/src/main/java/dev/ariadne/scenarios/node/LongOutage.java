package dev.ariadne.scenarios.node;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.world.Draws;
import java.time.Duration;
import java.util.List;

/** The kinds of faults that outlast every timeout of a node and many of TCP's retransmissions. */
enum LongOutage {
    HUNG_DISK,
    TOTAL_PARTITION,
    POWER_OFF,
    ISOLATION,
    FULL_DISK,
    NO_INCOMING_PACKETS,
    PAUSE,
    NO_OUTGOING_PACKETS,
    CLIENTS_CUT_OFF,
    SLOW_DISK;

    /** Consecutive seeds cycle through the kinds, so that a short batch has all of them. */
    static LongOutage of(long seed) {
        return values()[Math.floorMod(seed - 1, values().length)];
    }

    /** Returns a duration from 15 seconds to 4 minutes. Outages of minutes cost more CPU time, so only every seventh seed has one. */
    static long nanos(long seed, Draws draws) {
        long shortest = Duration.ofSeconds(Math.floorMod(seed, 7) == 4 ? 120 : draws.nextInt(4) == 0 ? 30 : 15)
                .toNanos();
        return draws.nextLong(shortest, 2 * shortest);
    }

    Fault fault(NodeSettings settings, int victim, long nanos) {
        List<Integer> others = settings.machines().stream()
                .filter(machine -> machine != victim)
                .toList();
        return switch (this) {
            case HUNG_DISK -> new Fault.StallDisk(victim, nanos);
            case TOTAL_PARTITION ->
                new Fault.Partition(settings.machines().stream().map(List::of).toList(), nanos);
            case POWER_OFF -> new Fault.Crash(victim, Crash.POWER_FAILURE, nanos);
            case ISOLATION -> new Fault.Partition(List.of(List.of(victim), others), nanos);
            case FULL_DISK -> new Fault.FillDisk(victim, 0, nanos);
            case NO_INCOMING_PACKETS ->
                new Fault.Cut(
                        others.stream()
                                .map(other -> new Fault.Direction(other, victim))
                                .toList(),
                        nanos);
            case PAUSE -> new Fault.Pause(victim, nanos);
            case NO_OUTGOING_PACKETS ->
                new Fault.Cut(
                        others.stream()
                                .map(other -> new Fault.Direction(victim, other))
                                .toList(),
                        nanos);
            case CLIENTS_CUT_OFF ->
                new Fault.Partition(List.of(settings.machines(), List.of(settings.clientMachine())), nanos);
            case SLOW_DISK -> new Fault.SlowDisk(victim, 200, nanos);
        };
    }
}
