package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.nemesis.Fault.Direction;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.network.Latency;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Generates the faults of a run from its seed. In a swarm, each run has only some of the kinds, each at a random rate, because a mix of
 * everything hides bugs that a few faults would expose (Groce et al., Swarm Testing, ISSTA 2012).
 *
 * <p>Each kind has its own random stream, so permitting another kind does not change the others.
 */
@Internal
public final class FaultMix {
    /** Kinds that may make a process stop itself. */
    private static final List<FaultKind> STOPS =
            List.of(FaultKind.SYNC_FAILURE, FaultKind.WRITE_FAILURE, FaultKind.SHORT_TRANSFER, FaultKind.DISK_FULL);

    /** Kinds that may take effect only when a process recovers. */
    private static final List<FaultKind> NEEDS_RECOVERY =
            List.of(FaultKind.READ_FAILURE, FaultKind.BIT_ROT, FaultKind.MISDIRECTION);

    private static final long MILLI = 1_000_000;

    /** A hang lasts 2^n times as long as the longest outage, where n is a random number below this constant. */
    private static final int HANG_OUTAGES_LOG = 4;

    /** An outage lasts as long as the longest outage divided by 2^n, where n is a random number below this constant. */
    private static final int OUTAGE_OCTAVES = 10;

    private final List<Integer> nodes;

    /** The nodes that can be at the other end of a faulty link. */
    private final List<Integer> peers;

    private final FaultLimits limits;
    private final int outageOctaves;

    /** The earliest time of a fault. */
    private final long from;

    private FaultMix(List<Integer> nodes, List<Integer> peers, FaultLimits limits, int outageOctaves, long from) {
        this.nodes = nodes;
        this.peers = peers;
        this.outageOctaves = outageOctaves;
        this.limits = limits;
        this.from = from;
    }

    /** Returns the faults of a seed for the given nodes, in order of time. */
    public static List<TimedFault> draw(long seed, List<Integer> nodes, FaultLimits limits) {
        return draw(seed, nodes, limits, 0);
    }

    /**
     * Returns the faults of a seed from the given time on. Each start time gives different faults, so a run can call this repeatedly.
     *
     * @throws IllegalArgumentException if the limits end before that time
     */
    public static List<TimedFault> draw(long seed, List<Integer> nodes, FaultLimits limits, long from) {
        return draw(seed, nodes, limits, from, (kind, lines) -> {});
    }

    /** @param listener receives the plan lines of each generated fault */
    static List<TimedFault> draw(
            long seed,
            List<Integer> nodes,
            FaultLimits limits,
            long from,
            BiConsumer<FaultKind, List<TimedFault>> listener) {
        checkArgument(!nodes.isEmpty(), "there are no nodes");
        checkArgument(
                from <= limits.untilNanos(),
                "The fault window ends at %s ms, but simulated time is already %s ms. upTo() takes an absolute time.",
                limits.untilNanos() / 1_000_000,
                from / 1_000_000);
        FaultMix mix = new FaultMix(nodes, nodes, limits, OUTAGE_OCTAVES, from);
        List<TimedFault> faults = new ArrayList<>();
        for (FaultKind kind : limits.kinds()) {
            String label = "mix." + kind.name();
            mix.draw(kind, from == 0 ? Draws.of(seed, label) : Draws.of(seed, label, from), lines -> {
                faults.addAll(lines);
                listener.accept(kind, lines);
            });
        }
        faults.sort(Comparator.comparingLong(TimedFault::at));
        return faults;
    }

    /** Returns the plan lines of one fault that lasts exactly the longest outage of the limits. */
    static List<TimedFault> single(
            FaultKind kind, List<Integer> nodes, List<Integer> peers, FaultLimits limits, long at, Draws draws) {
        return new FaultMix(nodes, peers, limits, 1, at).generate(kind, at, draws);
    }

    /** Returns why {@link #draw} skips a kind, or null if the kind can occur. */
    static @Nullable String obstacle(FaultKind kind, List<Integer> nodes, FaultLimits limits, long from) {
        if (nodes.size() < 2 && KindInfo.of(kind).need().includesLink()) {
            return "it needs two nodes, and sim.faults exempts clients. sim.run(Faults.of(...)) includes their links.";
        } else if (kind == FaultKind.ISOLATION && limits.targets().isEmpty()) {
            return "it needs FaultLimits.withTargets.";
        } else if (kind == FaultKind.LATE_START && from > 0) {
            return "the nodes have already started.";
        }
        return null;
    }

    private void draw(FaultKind kind, Draws draws, Consumer<List<TimedFault>> sink) {
        boolean impossible = obstacle(kind, nodes, limits, from) != null;
        boolean leftOut = draws.nextBoolean() && limits.leavesOut();
        if (impossible || leftOut) {
            return;
        }
        if (kind == FaultKind.STOP) {
            Absences.stops(nodes, limits, from, draws).forEach(stop -> sink.accept(List.of(stop)));
            return;
        } else if (kind == FaultKind.LATE_START) {
            sink.accept(Absences.lateStarts(nodes, limits, draws));
            return;
        }
        long interval = draws.nextLong(limits.intervalMinNanos(), limits.intervalMaxNanos() + 1);
        for (long at = from + draws.nextLong(2 * interval);
                at <= limits.untilNanos();
                at += 1 + draws.nextLong(2 * interval)) {
            sink.accept(generate(kind, at, draws));
        }
    }

    private List<TimedFault> generate(FaultKind kind, long at, Draws draws) {
        List<TimedFault> faults = new ArrayList<>();
        int node = node(draws);
        long nanos = outage(draws);
        Fault fault = switch (kind) {
            case CRASH -> new Fault.Crash(node, crash(draws), nanos);
            case KILL -> new Fault.Crash(node, Crash.PROCESS_KILL, nanos);
            case CRASH_IN_CALL -> crashInCall(node, nanos, draws);
            case PAUSE -> new Fault.Pause(node, nanos);
            case PARTITION -> partition(nanos, draws);
            case CUT_LINK -> new Fault.CutLink(node, other(node, draws), nanos);
            case NETWORK -> new Fault.Network(within(quality(draws)), nanos);
            case SYNC_FAILURE -> new Fault.FailDisk(node, DiskCall.SYNC, 1, nanos);
            case SLOW_DISK -> new Fault.SlowDisk(node, 2 << draws.nextInt(7), nanos);
            case DRIFT -> new Fault.Drift(node, draws.nextLong(-limits.driftMaxPpm(), limits.driftMaxPpm() + 1), nanos);
            case CLOCK_JUMP ->
                draws.nextBoolean() ? new Fault.Drift(node, -1_000_000, nanos) : new Fault.SkipClock(node, nanos);
            case WALL_CLOCK -> new Fault.SetClock(node, draws.nextBoolean() ? nanos : -nanos);
            case PARTITION_SHAPE -> shape(nanos, draws);
            case ISOLATION ->
                new Fault.Isolate(
                        limits.targets().get(draws.nextInt(limits.targets().size())), nanos);
            case CLOG -> new Fault.Clog(links(node, other(node, draws), draws), nanos);
            case HANG -> hang(node, other(node, draws), draws);
            case LATE_DELIVERY -> lateDelivery(node, other(node, draws), nanos, draws);
            case BLACK_HOLE -> blackHole(node, other(node, draws), draws);
            case RESET -> new Fault.Reset(node, other(node, draws));
            case BAD_LINK -> new Fault.BadLink(node, other(node, draws), within(badLink(draws)), nanos);
            case CORRUPTION ->
                new Fault.BadLink(
                        node,
                        other(node, draws),
                        within(LinkQuality.GOOD.withCorruption((1 + draws.nextInt(500)) / 1000.0)),
                        nanos);
            case READ_FAILURE -> new Fault.FailDisk(node, DiskCall.READ, 1 + draws.nextInt(3), nanos);
            case WRITE_FAILURE -> new Fault.FailDisk(node, DiskCall.WRITE, 1, nanos);
            case SHORT_TRANSFER -> shortTransfers(node, nanos, draws);
            case DISK_FULL -> new Fault.FillDisk(node, draws.nextLong(1L << draws.nextInt(15)), nanos);
            case DISK_STALL -> new Fault.StallDisk(node, nanos);
            case BIT_ROT -> new Fault.BitRot(node, 1 << draws.nextInt(4));
            case MISDIRECTION ->
                draws.nextBoolean()
                        ? new Fault.MisdirectedWrite(node)
                        : new Fault.MisdirectedReads(node, 1 + draws.nextInt(3), nanos);
            case WIPE -> new Fault.Wipe(node, nanos);
            case SLOW_CPU -> new Fault.SlowCpu(node, 2 << draws.nextInt(7), 10_000L << draws.nextInt(8), nanos);
            case POWER_LOSS -> new Fault.PowerLoss(nanos);
            case ROLLING_RESTART -> new Fault.RollingRestart(nanos / nodes.size(), outage(draws) / nodes.size());
            case CRASH_IN_RECOVERY ->
                new Fault.CrashInRecovery(
                        node, 1 + draws.nextInt(1 << draws.nextInt(6)), draws.nextInt(1500), crash(draws), nanos);
            case STOP, LATE_START -> throw new AssertionError(kind);
        };
        if (fault instanceof Fault.Reset reset) { // Stall the link first, so that the reset loses data.
            long stalled = 1_000_000L << draws.nextInt(6);
            Direction there = new Direction(reset.one(), reset.other());
            Direction back = new Direction(reset.other(), reset.one());
            faults.add(new TimedFault(at, new Fault.Clog(List.of(there, back), stalled)));
            faults.add(new TimedFault(Math.min(at + stalled - 1, limits.untilNanos()), reset));
        } else {
            faults.add(new TimedFault(at, fault));
        }
        if (STOPS.contains(kind)) { // Restart a process that has stopped itself.
            faults.add(new TimedFault(at + nanos + outage(draws), new Fault.Restart(node)));
        } else if (NEEDS_RECOVERY.contains(kind)) { // Most systems read their data only during recovery.
            faults.add(new TimedFault(
                    Math.min(at + nanos / 2, limits.untilNanos()),
                    new Fault.Crash(node, crash(draws), outage(draws) / 4)));
            faults.add(new TimedFault(at + nanos + outage(draws), new Fault.Restart(node)));
        }
        return faults;
    }

    private int node(Draws draws) {
        return nodes.get(draws.nextInt(nodes.size()));
    }

    private int other(int node, Draws draws) {
        int shift = 1 + draws.nextInt(peers.size() - 1);
        return peers.get((peers.indexOf(node) + shift) % peers.size());
    }

    /** Short outages are more frequent than long ones. */
    private long outage(Draws draws) {
        return limits.outageMaxNanos() >>> draws.nextInt(outageOctaves);
    }

    static Crash crash(Draws draws) {
        return draws.nextBoolean() ? Crash.POWER_FAILURE : Crash.PROCESS_KILL;
    }

    static Fault crashInCall(int node, long downNanos, Draws draws) {
        DiskCall call = switch (draws.nextInt(4)) {
            case 0 -> DiskCall.WRITE;
            case 1 -> DiskCall.META;
            default -> DiskCall.SYNC;
        };
        int count = 1 + draws.nextInt(1 << draws.nextInt(6));
        return new Fault.CrashInCall(node, call, count, draws.nextInt(1500), crash(draws), downNanos);
    }

    private Fault partition(long nanos, Draws draws) {
        List<List<Integer>> sides = List.of(new ArrayList<>(), new ArrayList<>());
        for (int node : nodes) {
            sides.get(draws.nextInt(2)).add(node);
        }
        for (int side = 0; side < 2; side++) {
            if (sides.get(side).isEmpty()) {
                sides.get(side).add(sides.get(1 - side).remove(0));
            }
        }
        return new Fault.Partition(sides, nanos);
    }

    private Fault shape(long nanos, Draws draws) {
        List<Integer> order = PartitionShapes.shuffled(nodes, draws);
        return switch (draws.nextInt(5)) {
            case 0 -> PartitionShapes.apart(order, 1, nanos);
            case 1 -> PartitionShapes.apart(order, 1 + draws.nextInt(Math.max(1, (order.size() - 1) / 2)), nanos);
            case 2 -> PartitionShapes.ring(order, nanos);
            case 3 -> PartitionShapes.bridge(order, nanos);
            default -> PartitionShapes.unheard(order, nanos);
        };
    }

    private static List<Direction> links(int one, int other, Draws draws) {
        Direction there = new Direction(one, other);
        return draws.nextBoolean() ? List.of(there) : List.of(there, new Direction(other, one));
    }

    /** Most late messages are requests to the victim. */
    private static Fault lateDelivery(int node, int other, long nanos, Draws draws) {
        return draws.nextInt(4) == 0
                ? new Fault.LateDelivery(node, other, nanos)
                : new Fault.LateDelivery(other, node, nanos);
    }

    /** The connection can be lost before a request or before a response. */
    private static Fault blackHole(int node, int other, Draws draws) {
        return draws.nextBoolean() ? new Fault.BlackHole(node, other) : new Fault.BlackHole(other, node);
    }

    /** Returns a fault that hangs either the node that a target names or the link between two nodes. */
    private Fault hang(int node, int other, Draws draws) {
        long nanos = limits.outageMaxNanos() << draws.nextInt(HANG_OUTAGES_LOG);
        if (!limits.targets().isEmpty() && draws.nextBoolean()) {
            String target = limits.targets().get(draws.nextInt(limits.targets().size()));
            return new Fault.Hang(target, MILLI << draws.nextInt(9), MILLI << draws.nextInt(10), nanos);
        }
        List<Direction> both = List.of(new Direction(node, other), new Direction(other, node));
        return new Fault.Clog(both, nanos);
    }

    private static Fault shortTransfers(int node, long nanos, Draws draws) {
        DiskCall call = draws.nextInt(4) == 0 ? DiskCall.READ : DiskCall.WRITE;
        boolean thrown = call == DiskCall.WRITE && draws.nextInt(4) == 0;
        return new Fault.ShortTransfers(node, call, 1 + draws.nextInt(8), thrown, nanos);
    }

    /** Removes the reordering and duplication that the limits forbid. */
    private LinkQuality within(LinkQuality drawn) {
        return limits.inOrder()
                ? drawn.withDuplicates(0, drawn.duplicateNanos()).withOrder()
                : drawn;
    }

    private static LinkQuality quality(Draws draws) {
        long base = 100_000L << draws.nextInt(9);
        long most = base + (base << draws.nextInt(4));
        double tailChance = draws.nextInt(200) / 1000.0;
        long tail = 1_000_000L << draws.nextInt(10);
        return LinkQuality.GOOD
                .withLatency(new Latency.Bimodal(
                        new Latency.Uniform(base, most), new Latency.Uniform(base, most + tail), tailChance))
                .withLoss(draws.nextBoolean() ? draws.nextInt(300) / 1000.0 : 0)
                .withDuplicates(draws.nextBoolean() ? draws.nextInt(200) / 1000.0 : 0, 1_000_000L << draws.nextInt(13));
    }

    private static LinkQuality badLink(Draws draws) {
        long base = 100_000L << draws.nextInt(9);
        Latency latency = switch (draws.nextInt(4)) {
            case 0 -> new Latency.Constant(base);
            case 1 -> new Latency.Exponential(base, base << draws.nextInt(4), 1_000 * base);
            case 2 -> new Latency.HeavyTail(base, 0.5 + draws.nextInt(20) / 10.0, 10_000 * base);
            default -> new Latency.Bimodal(new Latency.Constant(base), new Latency.Constant(100 * base), 0.2);
        };
        LinkQuality quality = LinkQuality.GOOD
                .withLatency(latency)
                .withLoss(draws.nextInt(4) == 0 ? draws.nextInt(900) / 1000.0 : 0)
                .withDuplicates(
                        draws.nextInt(4) == 0 ? draws.nextInt(900) / 1000.0 : 0, 10_000_000L << draws.nextInt(11))
                .withBandwidth(draws.nextBoolean() ? 10_000L << draws.nextInt(8) : 0, 1_000 << draws.nextInt(8));
        return draws.nextBoolean() ? quality.withOrder() : quality;
    }
}
