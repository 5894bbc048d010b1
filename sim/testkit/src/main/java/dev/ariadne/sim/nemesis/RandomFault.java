package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.world.Draws;
import java.util.List;

/**
 * The bounds of one random fault, and the random choices that several families need.
 *
 * @param nodes the possible victims
 * @param peers the nodes that can be at the other end of a faulty link
 * @param outageOctaves an outage lasts as long as the longest outage divided by 2^n, where n is a random number below this value
 * @param at the time at which the fault begins
 */
record RandomFault(
        List<Integer> nodes, List<Integer> peers, FaultLimits limits, int outageOctaves, long at, Draws draws) {
    static <T> T any(List<T> items, Draws draws) {
        return items.get(draws.nextInt(items.size()));
    }

    RandomFault among(List<Integer> victims) {
        return new RandomFault(victims, peers, limits, outageOctaves, at, draws);
    }

    /** Returns a time after the start of the fault, but no later than the limits allow. */
    long after(long nanos) {
        return Math.min(at + nanos, limits.untilNanos());
    }

    int node() {
        return any(nodes, draws);
    }

    String target() {
        return any(limits.targets(), draws);
    }

    Crash crash() {
        return crash(draws);
    }

    static Crash crash(Draws draws) {
        return draws.nextBoolean() ? Crash.POWER_FAILURE : Crash.PROCESS_KILL;
    }

    int peerOf(int node) {
        int shift = 1 + draws.nextInt(peers.size() - 1);
        return peers.get((peers.indexOf(node) + shift) % peers.size());
    }

    /** Short outages are more frequent than long ones. */
    long outage() {
        return limits.outageMaxNanos() >>> draws.nextInt(outageOctaves);
    }

    Fault crashInCall(int node, long downNanos) {
        DiskCall call = switch (draws.nextInt(4)) {
            case 0 -> DiskCall.WRITE;
            case 1 -> DiskCall.META;
            default -> DiskCall.SYNC;
        };
        int count = 1 + draws.nextInt(1 << draws.nextInt(6));
        return new Fault.CrashInCall(node, call, count, draws.nextInt(1500), crash(), downNanos);
    }
}
