package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.nemesis.RandomFault.any;

import com.google.common.collect.ImmutableList;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.HandlerShape.Flow;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.process.Supervisor;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses what the {@link Adversary} does to a node or to a flow of messages. Every move belongs to a kind that the test has requested. */
final class AdversaryMoves {
    /** The plan lines of one fault, and the kind under which it is counted. A move that only ends faults has no kind. */
    record Move(@Nullable String kind, List<TimedFault> lines) {
        static Move of(@Nullable String kind, long at, Fault fault) {
            return new Move(kind, List.of(new TimedFault(at, fault)));
        }
    }

    /** What can happen to single messages, with the kinds that permit it. */
    private enum Action {
        DROP(FaultKind.PARTITION, FaultKind.PARTITION_SHAPE, FaultKind.CUT_LINK, FaultKind.BAD_LINK, FaultKind.NETWORK),
        DELAY(FaultKind.LATE_DELIVERY, FaultKind.CLOG, FaultKind.HANG, FaultKind.BAD_LINK, FaultKind.NETWORK),
        DUPLICATE(FaultKind.BAD_LINK, FaultKind.NETWORK);

        final ImmutableList<FaultKind> kinds;

        Action(FaultKind... kinds) {
            this.kinds = ImmutableList.copyOf(kinds);
        }
    }

    private final Faults faults;
    private final FaultScope scope;
    private final FaultGenerator generator;
    private final ProgramActivity activity;
    private final Supervisor supervisor;
    private final List<String> kinds;
    private final List<FaultKind> outageKinds;
    private final Draws draws;

    /** The actions of this seed. An action that is listed twice is twice as likely. */
    private final List<Action> actions = new ArrayList<>();

    private final double messageShare;
    private final List<FaultKind> jobKinds;
    private final boolean hitsFewMessages;
    private final boolean hitsClients;

    /** Whether the moves hit only the messages between servers. That needs servers that talk to each other. */
    private boolean sparesClients;

    private int generated;

    /**
     * @param allKinds the kinds that the window may generate
     * @param kinds the kinds of this seed, for the moves that do not hit single messages
     */
    AdversaryMoves(
            Faults faults,
            FaultScope scope,
            FaultGenerator generator,
            Nemesis nemesis,
            Supervisor supervisor,
            List<String> allKinds,
            List<String> kinds,
            Draws draws) {
        this.faults = faults;
        this.scope = scope;
        this.generator = generator;
        this.supervisor = supervisor;
        this.kinds = kinds;
        this.draws = draws;
        activity = nemesis.ofPrograms().activity;
        List<Action> permitted = Stream.of(
                        Action.DROP, Action.DROP, Action.DELAY, Action.DELAY, Action.DELAY, Action.DUPLICATE)
                .filter(action -> action.kinds.stream().anyMatch(faults.kinds()::contains))
                .filter(action -> action == Action.DROP || !nemesis.hasOrderedLinks())
                .toList();
        if (!permitted.isEmpty()) {
            actions.addAll(PartitionShapes.shuffled(permitted, draws).subList(0, 1 + draws.nextInt(permitted.size())));
        }
        Stream<FaultKind> holding = permitted.contains(Action.DELAY)
                ? Action.DELAY.kinds.stream().filter(faults.kinds()::contains).limit(1)
                : Stream.empty();
        outageKinds = Stream.concat(
                        Stream.of(FaultKind.PARTITION, FaultKind.CRASH, FaultKind.KILL, FaultKind.PAUSE), holding)
                .filter(kind -> faults.kinds().contains(kind) && allKinds.contains(kind.name()))
                .toList();
        jobKinds = Stream.of(FaultKind.PAUSE, FaultKind.SLOW_CPU, FaultKind.DISK_STALL)
                .filter(faults.kinds()::contains)
                .toList();
        hitsFewMessages = draws.nextInt(4) == 0;
        // Clients usually have most of the flows, and would dilute the faults between servers in every seed.
        hitsClients = draws.nextInt(3) == 0;
        messageShare = actions.isEmpty() ? 0 : any(List.of(0.0, 0.3, 0.6, 0.85), draws);
    }

    Stream<Flow> recentFlows(long now) {
        return activity.flowsSince(now - faults.windowNanos() / 8);
    }

    /** Returns the flows that a move can hit. */
    List<Flow> permitted(Stream<Flow> flows, long now) {
        sparesClients = sparesClients || (!hitsClients && recentFlows(now).anyMatch(this::isBetweenServers));
        return flows.filter(flow -> flow.from() != flow.to())
                .filter(flow -> sparesClients
                        ? isBetweenServers(flow)
                        : isInScope(flow) || faults.kinds().contains(FaultKind.NETWORK))
                .toList();
    }

    private boolean isBetweenServers(Flow flow) {
        return flow.from() != flow.to()
                && scope.servers().contains(flow.from())
                && scope.servers().contains(flow.to());
    }

    private boolean isInScope(Flow flow) {
        return scope.all().contains(flow.from()) && scope.all().contains(flow.to());
    }

    /**
     * Returns a random move.
     *
     * @param node the preferred victim
     * @param flow the messages to hit, or null if none is known
     */
    Move next(long at, long nanos, int node, @Nullable Flow flow) {
        if (flow != null && draws.chance(messageShare)) {
            return hitMessages(at, nanos, flow);
        }
        String kind = kinds.get(generated++ % kinds.size());
        boolean isBuiltIn = !faults.custom().containsKey(kind);
        // After a quick restart, the node meets the messages and the peers' state that its previous incarnation has
        // left.
        boolean isQuick = isBuiltIn && FaultGenerator.endsProcess(FaultKind.valueOf(kind)) && draws.nextBoolean();
        long duration = isQuick ? 1 + (nanos >> draws.nextInt(3, 12)) : nanos;
        List<TimedFault> lines = generator.generate(kind, at, duration, OptionalInt.of(node), draws);
        return new Move(
                kind,
                lines.size() == 1
                        ? List.of(new TimedFault(at, aimedAtDisk(lines.get(0).fault())))
                        : lines);
    }

    /** Returns the permitted kinds of an {@link #outage}. */
    List<FaultKind> outageKinds() {
        return outageKinds;
    }

    /** Returns a move after which the other servers get no message from a server, until the move ends or the server {@linkplain Fault.Recover recovers}. */
    Move outage(FaultKind kind, long at, long nanos, int node) {
        List<Integer> others = scope.servers().stream().filter(id -> id != node).toList();
        if (kind == FaultKind.PARTITION) {
            return Move.of(kind.name(), at, new Fault.Partition(List.of(List.of(node), others), nanos));
        } else if (Action.DELAY.kinds.contains(kind)) {
            return Move.of(
                    kind.name(), at, new Fault.Delay(List.of(node), others, Fault.OfMessages.ANY_LABEL, 0, nanos));
        }
        return new Move(kind.name(), generator.generate(kind.name(), at, nanos, OptionalInt.of(node), draws));
    }

    /** Returns a move that crashes a server, if the test permits that. */
    Optional<Move> restart(long at, long nanos, int node) {
        return outageKinds.stream()
                .filter(FaultGenerator::endsProcess)
                .findFirst()
                .map(kind -> outage(kind, at, nanos, node));
    }

    /** Returns a move that delays a job of a node, if the node has jobs and the test permits that. */
    Optional<Move> delayJob(long at, long nanos, int node) {
        if (jobKinds.isEmpty() || !scope.programs().contains(node) || !activity.hasSubmittedJob(node)) {
            return Optional.empty();
        }
        FaultKind kind = any(jobKinds, draws);
        Fault delay = kind == FaultKind.DISK_STALL ? new Fault.StallDisk(node, nanos) : new Fault.DelayJob(node, nanos);
        return Optional.of(Move.of(kind.name(), at, delay));
    }

    /** Returns a move that delays a job until a {@link Fault.Release}, if the test permits that. A release does not end the stall of a disk. */
    Optional<Move> holdJob(long at, long nanos, int node) {
        return jobKinds.stream()
                .filter(kind -> kind != FaultKind.DISK_STALL)
                .findFirst()
                .map(kind -> Move.of(kind.name(), at, new Fault.DelayJob(node, nanos)));
    }

    /** Returns a move that cuts a node's power, if the test permits that. */
    Optional<Move> cutPower(long at, long nanos, int node) {
        if (faults.kinds().contains(FaultKind.CRASH)) {
            return Optional.of(Move.of(FaultKind.CRASH.name(), at, new Fault.Crash(node, Crash.POWER_FAILURE, nanos)));
        }
        String kind = FaultKind.POWER_LOSS.name();
        return faults.kinds().contains(FaultKind.POWER_LOSS)
                ? Optional.of(new Move(kind, generator.generate(kind, at, nanos, OptionalInt.of(node), draws)))
                : Optional.empty();
    }

    /** Moves some crashes into a disk call. Each name of a call has the same chance, so a rare rename gets as many crashes as the frequent syncs. */
    private Fault aimedAtDisk(Fault fault) {
        boolean isMoved = fault instanceof Fault.CrashInCall
                ? draws.nextInt(4) > 0
                : fault instanceof Fault.Crash && !faults.limitsOverlaps() && draws.nextInt(4) == 0;
        if (isMoved
                && FaultVariants.immediate(fault) instanceof Fault.Crash crash
                && scope.programs().contains(crash.node())) {
            List<String> operations =
                    supervisor.process(crash.node()).disk().faults().operations();
            if (!operations.isEmpty()) {
                return new Fault.CrashInOperation(
                        crash.node(), any(operations, draws), draws.nextInt(1500), crash.kind(), crash.downNanos());
            }
        }
        return fault;
    }

    private Move hitMessages(long at, long nanos, Flow flow) {
        Action action = any(actions, draws);
        // Only NETWORK reaches the links of spared processes.
        FaultKind kind = isInScope(flow)
                ? any(action.kinds.stream().filter(faults.kinds()::contains).toList(), draws)
                : FaultKind.NETWORK;
        List<Integer> nodes = kind == FaultKind.NETWORK
                ? Stream.concat(scope.all().stream(), activity.nodes.stream())
                        .distinct()
                        .toList()
                : scope.all();
        int spread = draws.nextInt(8);
        List<Integer> from = spread == 0 ? widened(flow.from(), flow.to(), nodes) : List.of(flow.from());
        List<Integer> to = spread == 1 || spread == 2 ? widened(flow.to(), flow.from(), nodes) : List.of(flow.to());
        String label = draws.nextBoolean() ? Fault.OfMessages.ANY_LABEL : flow.label();
        int count = hitsFewMessages ? any(List.of(1, 1, 1, 2, 4), draws) : 0;
        Fault fault = switch (action) {
            case DROP -> new Fault.Drop(from, to, label, count, nanos);
            case DELAY -> new Fault.Delay(from, to, label, count, nanos);
            case DUPLICATE -> new Fault.Duplicate(from, to, label, count, nanos);
        };
        return Move.of(kind.name(), at, fault);
    }

    /** Returns one end of a flow, together with all other nodes or with some of them. */
    private List<Integer> widened(int end, int otherEnd, List<Integer> nodes) {
        double share = draws.nextBoolean() ? 1 : 0.5;
        return Stream.concat(Stream.of(end), nodes.stream().filter(id -> id != otherEnd && draws.chance(share)))
                .distinct()
                .sorted()
                .toList();
    }
}
