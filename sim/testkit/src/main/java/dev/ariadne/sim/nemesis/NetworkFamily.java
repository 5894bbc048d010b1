package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.nemesis.FaultDescription.lasting;
import static dev.ariadne.sim.nemesis.FaultDescription.percent;
import static dev.ariadne.sim.nemesis.KindInfo.Need.LINK;
import static dev.ariadne.sim.nemesis.KindInfo.Need.NOTHING;
import static dev.ariadne.sim.nemesis.KindInfo.Need.ROLE;
import static dev.ariadne.sim.nemesis.KindInfo.Need.TWO_SERVERS;
import static dev.ariadne.sim.nemesis.KindInfo.Place.SEND;
import static dev.ariadne.sim.nemesis.KindInfo.Usual.NEVER;
import static dev.ariadne.sim.nemesis.KindInfo.Usual.WITH_PEERS;
import static dev.ariadne.sim.nemesis.KindInfo.row;
import static dev.ariadne.sim.nemesis.StepFaults.EARLY;
import static dev.ariadne.sim.nemesis.StepFaults.LAST;
import static dev.ariadne.sim.nemesis.StepFaults.LATE;
import static dev.ariadne.sim.text.Quantities.duration;

import dev.ariadne.sim.nemesis.Fault.Direction;
import dev.ariadne.sim.nemesis.FaultVariants.Group;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.network.Latency;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The faults of links and connections. {@link NetworkNemesis} injects them. */
final class NetworkFamily implements FaultFamily {
    private static final long MILLI = 1_000_000;

    /** A hang lasts 2^n times as long as the longest outage, where n is a random number below this constant. */
    private static final int HANG_OUTAGES_LOG = 4;

    @Override
    public List<KindInfo> kinds() {
        return List.of(
                row(FaultKind.PARTITION, "Drops messages between two sides.", LINK, WITH_PEERS, SEND),
                row(FaultKind.RESET, "Breaks connections noticeably.", LINK, WITH_PEERS, SEND),
                row(FaultKind.LATE_DELIVERY, "Delays one connection or datagram.", LINK, WITH_PEERS, SEND),
                row(FaultKind.BLACK_HOLE, "Loses one connection silently and permanently.", LINK, WITH_PEERS, SEND),
                row(
                        FaultKind.PARTITION_SHAPE,
                        "Isolates a minority, or forms a ring or bridge.",
                        TWO_SERVERS,
                        NEVER,
                        SEND),
                row(FaultKind.ISOLATION, "Isolates a role, such as the leader.", ROLE, NEVER),
                row(FaultKind.CUT_LINK, "Drops messages in one direction.", LINK, NEVER, SEND),
                row(FaultKind.CLOG, "Delays a link.", LINK, NEVER, SEND),
                row(FaultKind.HANG, "Delays a link for up to eight times the longest outage.", LINK, NEVER, SEND),
                row(FaultKind.NETWORK, "Degrades all links.", NOTHING, NEVER),
                row(FaultKind.BAD_LINK, "Degrades one link.", LINK, NEVER),
                row(FaultKind.CORRUPTION, "Changes bytes in messages.", LINK, NEVER));
    }

    @Override
    public List<FaultForm> forms() {
        return List.of(
                new FaultForm("partition", Group.NETWORK, Fault.Partition.class, "sides for"),
                new FaultForm("cut-link", Group.NETWORK, Fault.CutLink.class, "from to for"),
                new FaultForm("cut", Group.NETWORK, Fault.Cut.class, "links for"),
                new FaultForm("isolate", Group.NETWORK, Fault.Isolate.class, "target for"),
                new FaultForm("hang", Group.NETWORK, Fault.Hang.class, "target heard then for"),
                new FaultForm("clog", Group.NETWORK, Fault.Clog.class, "links for"),
                new FaultForm("late-delivery", Group.NETWORK, Fault.LateDelivery.class, "from to for"),
                new FaultForm("black-hole", Group.NETWORK, Fault.BlackHole.class, "from to"),
                new FaultForm("stall-connection", Group.NETWORK, Fault.StallConnection.class, "from to for"),
                new FaultForm("reset", Group.NETWORK, Fault.Reset.class, "one other"),
                new FaultForm("network", Group.NETWORK, Fault.Network.class, "quality for"),
                new FaultForm("bad-link", Group.NETWORK, Fault.BadLink.class, "from to quality for"));
    }

    // Random faults.

    @Override
    public Fault generate(FaultKind kind, int node, long nanos, RandomFault random) {
        Draws draws = random.draws();
        return switch (kind) {
            case PARTITION -> partition(random.nodes(), nanos, draws);
            case RESET -> new Fault.Reset(node, random.peerOf(node));
            case LATE_DELIVERY -> lateDelivery(node, random.peerOf(node), nanos, draws);
            case BLACK_HOLE -> blackHole(node, random.peerOf(node), draws);
            case PARTITION_SHAPE -> shape(random.nodes(), nanos, draws);
            case ISOLATION -> new Fault.Isolate(random.target(), nanos);
            case CUT_LINK -> new Fault.CutLink(node, random.peerOf(node), nanos);
            case CLOG -> new Fault.Clog(links(node, random.peerOf(node), draws), nanos);
            case HANG -> hang(node, random.peerOf(node), random);
            case NETWORK -> new Fault.Network(within(random.limits(), quality(draws)), nanos);
            case BAD_LINK ->
                new Fault.BadLink(node, random.peerOf(node), within(random.limits(), badLink(draws)), nanos);
            case CORRUPTION ->
                new Fault.BadLink(
                        node,
                        random.peerOf(node),
                        within(random.limits(), LinkQuality.GOOD.withCorruption((1 + draws.nextInt(500)) / 1000.0)),
                        nanos);
            default -> throw new AssertionError(kind);
        };
    }

    /** A reset stalls its link first, so that it loses data. */
    @Override
    public List<TimedFault> generateLines(FaultKind kind, RandomFault random) {
        Fault fault = generate(kind, random.node(), random.outage(), random);
        if (!(fault instanceof Fault.Reset reset)) {
            return List.of(new TimedFault(random.at(), fault));
        }
        long stalled = MILLI << random.draws().nextInt(6);
        Direction there = new Direction(reset.one(), reset.other());
        Direction back = new Direction(reset.other(), reset.one());
        return List.of(
                new TimedFault(random.at(), new Fault.Clog(List.of(there, back), stalled)),
                new TimedFault(random.after(stalled - 1), reset));
    }

    @Override
    public List<TimedFault> generateInWindow(FaultKind kind, FaultScope scope, RandomFault random) {
        if (kind == FaultKind.PARTITION) {
            Fault fault =
                    partitionWithClients(scope, random.node(), random.limits().outageMaxNanos(), random.draws());
            return List.of(new TimedFault(random.at(), fault));
        }
        return generateLines(kind, kind == FaultKind.PARTITION_SHAPE ? random.among(scope.servers()) : random);
    }

    /**
     * Separates some victims, including the given one, from the other servers. Each client either joins one side or keeps its links to both sides. The second case
     * matters because a stale leader is detectable only if a client can still reach it.
     */
    private static Fault partitionWithClients(FaultScope scope, int first, long nanos, Draws draws) {
        List<Integer> others =
                scope.servers().stream().filter(id -> id != first).toList();
        int second = RandomFault.any(
                others.isEmpty()
                        ? scope.all().stream().filter(id -> id != first).toList()
                        : others,
                draws);
        List<List<Integer>> sides = List.of(new ArrayList<>(List.of(first)), new ArrayList<>(List.of(second)));
        for (int id : scope.all()) {
            int side = draws.nextInt(scope.servers().contains(id) ? 2 : 4);
            if (id != first && id != second && side < 2) {
                boolean mayBeCutOff =
                        scope.victims().contains(id) || scope.clients().contains(id);
                sides.get(mayBeCutOff ? side : 1).add(id);
            }
        }
        return new Fault.Partition(
                sides.stream().map(side -> side.stream().sorted().toList()).toList(), nanos);
    }

    private static Fault partition(List<Integer> nodes, long nanos, Draws draws) {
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

    private static Fault shape(List<Integer> nodes, long nanos, Draws draws) {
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
    private static Fault hang(int node, int other, RandomFault random) {
        Draws draws = random.draws();
        long nanos = random.limits().outageMaxNanos() << draws.nextInt(HANG_OUTAGES_LOG);
        if (!random.limits().targets().isEmpty() && draws.nextBoolean()) {
            String target = random.target();
            return new Fault.Hang(target, MILLI << draws.nextInt(9), MILLI << draws.nextInt(10), nanos);
        }
        List<Direction> both = List.of(new Direction(node, other), new Direction(other, node));
        return new Fault.Clog(both, nanos);
    }

    /** Removes the reordering and duplication that the limits forbid. */
    private static LinkQuality within(FaultLimits limits, LinkQuality drawn) {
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

    // The faults of the sweep.

    /** Clients that still reach an isolated server can observe its stale state, so that partition comes first. */
    @Override
    public void placeOutages(StepFaults step) {
        List<Integer> servers = others(step, step.space.servers().stream());
        List<Integer> all = others(step, Stream.concat(step.space.servers().stream(), step.space.clients().stream()));
        boolean keepsClients = step.space.servers().contains(step.machine) && !servers.isEmpty();
        if (keepsClients) {
            step.add(
                    StepFaults.PARTITION,
                    EARLY,
                    separation(step, servers),
                    FaultKind.PARTITION,
                    FaultKind.PARTITION_SHAPE);
        }
        if (!all.isEmpty() && !(keepsClients && all.equals(servers))) {
            step.add(
                    keepsClients ? "total partition" : StepFaults.PARTITION,
                    keepsClients ? LATE : EARLY,
                    separation(step, all),
                    FaultKind.PARTITION);
        }
    }

    private static List<Integer> others(StepFaults step, Stream<Integer> machines) {
        return machines.filter(other -> other != step.machine)
                .distinct()
                .sorted()
                .toList();
    }

    private static Fault separation(StepFaults step, List<Integer> others) {
        return new Fault.Partition(List.of(List.of(step.machine), others), step.outage);
    }

    @Override
    public void placeAtMessage(StepFaults step, int peer) {
        if (step.space.takesPart(peer)
                && (step.isVictim() || step.space.victims().contains(peer))) {
            Fault late = new Fault.LateDelivery(step.machine, peer, step.outage);
            step.add(StepFaults.LATE_DELIVERY, EARLY, late, FaultKind.LATE_DELIVERY, FaultKind.CLOG, FaultKind.HANG);
            step.add("lost connection", EARLY, new Fault.BlackHole(step.machine, peer), FaultKind.BLACK_HOLE);
            step.add("outgoing cut", EARLY, new Fault.CutLink(step.machine, peer, step.outage), FaultKind.CUT_LINK);
            step.add("incoming cut", LATE, new Fault.CutLink(peer, step.machine, step.outage), FaultKind.CUT_LINK);
            step.add("reset", LATE, new Fault.Reset(step.machine, peer), FaultKind.RESET);
            Fault clog = new Fault.Clog(List.of(new Direction(step.machine, peer)), step.outage);
            step.add("clog", LAST, clog, FaultKind.CLOG, FaultKind.HANG);
        }
    }

    // Descriptions.

    @Override
    public String describe(Fault fault, LongFunction<String> names) {
        if (fault instanceof Fault.Partition f) {
            return "partition between "
                    + f.sides().stream().map(side -> side(side, names)).collect(Collectors.joining(" and "))
                    + lasting(f.nanos());
        } else if (fault instanceof Fault.CutLink f) {
            return "messages from " + names.apply(f.from()) + " to " + names.apply(f.to()) + " are dropped"
                    + lasting(f.nanos());
        } else if (fault instanceof Fault.Cut f) {
            return "messages " + describeLinks(f.links(), names) + " are dropped" + lasting(f.nanos());
        } else if (fault instanceof Fault.Clog f) {
            return "messages " + describeLinks(f.links(), names) + " are held back" + lasting(f.nanos());
        } else if (fault instanceof Fault.LateDelivery f) {
            return "one message from " + names.apply(f.from()) + " to " + names.apply(f.to()) + " arrives "
                    + duration(f.nanos()) + " late";
        } else if (fault instanceof Fault.BlackHole f) {
            return "one connection from " + names.apply(f.from()) + " to " + names.apply(f.to())
                    + " is lost silently and permanently";
        } else if (fault instanceof Fault.StallConnection f) {
            return "one connection from " + names.apply(f.from()) + " to " + names.apply(f.to()) + " is silent"
                    + lasting(f.nanos()) + ", and permanently if " + names.apply(f.from()) + " keeps using it";
        } else if (fault instanceof Fault.Isolate f) {
            return "the current " + f.target() + " is isolated" + lasting(f.nanos());
        } else if (fault instanceof Fault.Hang f) {
            return "the connections of the current " + f.target() + " hang for up to " + duration(f.nanos());
        } else if (fault instanceof Fault.Reset f) {
            return "connections between " + names.apply(f.one()) + " and " + names.apply(f.other()) + " are reset";
        } else if (fault instanceof Fault.BadLink f) {
            return "bad link from " + names.apply(f.from()) + " to " + names.apply(f.to()) + lasting(f.nanos())
                    + describeQuality(f.quality());
        } else if (fault instanceof Fault.Network f) {
            return "bad network" + lasting(f.nanos()) + describeQuality(f.quality());
        }
        throw new AssertionError(fault);
    }

    static String subjectOf(Fault fault, LongFunction<String> names) {
        if (fault instanceof Fault.LateDelivery late) {
            return "The late message from " + names.apply(late.from()) + " to " + names.apply(late.to());
        } else if (fault instanceof Fault.BlackHole || fault instanceof Fault.StallConnection) {
            return "The silent connection";
        } else if (fault instanceof Fault.Partition partition
                && partition.sides().get(0).size() == 1) {
            return "The partition of " + names.apply(partition.sides().get(0).get(0));
        }
        return "The network fault";
    }

    static String side(List<Integer> nodes, LongFunction<String> names) {
        String all = nodes.stream().map(names::apply).collect(Collectors.joining(", "));
        return nodes.size() == 1 ? all : "{" + all + "}";
    }

    private static String describeLinks(List<Direction> links, LongFunction<String> names) {
        List<String> parts = new ArrayList<>();
        for (Direction link : links) {
            if (!links.contains(new Direction(link.to(), link.from()))) {
                parts.add("from " + names.apply(link.from()) + " to " + names.apply(link.to()));
            } else if (link.from() <= link.to()) {
                parts.add("between " + names.apply(link.from()) + " and " + names.apply(link.to()));
            }
        }
        return String.join(", ", parts);
    }

    private static String describeQuality(LinkQuality quality) {
        List<String> parts = new ArrayList<>();
        parts.add("median latency " + duration(quality.latency().nanos(0.5)));
        if (quality.loss() > 0) {
            parts.add(percent(quality.loss()) + " lost");
        }
        if (quality.duplicate() > 0) {
            parts.add(percent(quality.duplicate()) + " duplicated");
        }
        if (quality.corrupt() > 0) {
            parts.add(percent(quality.corrupt()) + " corrupted");
        }
        if (quality.bytesPerSecond() > 0) {
            parts.add(Quantities.count(quality.bytesPerSecond(), "byte") + " per second");
        }
        return ": " + String.join(", ", parts);
    }

    @Override
    public boolean isOutage(Fault fault) {
        return !(fault instanceof Fault.Network || fault instanceof Fault.BadLink || fault instanceof Fault.Hang);
    }

    @Override
    public boolean isPermanent(Fault fault) {
        return fault instanceof Fault.BlackHole;
    }
}
