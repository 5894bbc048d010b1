package dev.ariadne.scenarios.steps;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Performs moves. A move that does not fit the cluster's state has no effect, so any part of a plan is a valid plan. */
final class MoveExecutor {

    private final StepCluster cluster;
    private final StepNetwork network;
    private final StepLiveness liveness;

    /** The lasting faults that are active. */
    private final List<Move> active = new ArrayList<>();

    MoveExecutor(StepCluster cluster) {
        this.cluster = cluster;
        network = cluster.network();
        liveness = new StepLiveness(cluster);
    }

    /** @throws IllegalArgumentException if the line is not a valid move for this cluster */
    Move parse(String line) {
        Move move = Move.parse(line);
        int size = cluster.nodes().size();
        checkArgument(
                move.allNodes().stream().allMatch(node -> node <= size),
                "move '%s': there are nodes 1 to %s",
                line,
                size);
        int driftMax = cluster.settings().driftPercentMax();
        switch (move.verb()) {
            case DRIFT ->
                checkArgument(
                        Math.abs(move.number(1)) <= driftMax,
                        "move '%s': the drift must be at most %s%",
                        line,
                        driftMax);
            case END ->
                checkArgument(parse(move.word(0)).verb().isLasting(), "move '%s': that fault does not last", line);
            case REQUEST -> cluster.service().parseRequest(move.word(1));
            default -> {}
        }
        return move;
    }

    /** @param line the move's text */
    void perform(long at, Move move, String line) {
        cluster.beginMove(at);
        record(move, line);
        switch (move.verb()) {
            case TICK_ALL -> cluster.tickAll();
            case TICK -> cluster.tick(node(move, 0), move.number(1));
            case TIME_OUT -> timeOut(node(move, 0));
            case DRIFT -> node(move, 0).driftPercent = move.number(1);
            case REQUEST -> cluster.service().parseRequest(move.word(1)).accept(node(move, 0));
            case FORGET_LEADER ->
                nodes(move).forEach(node -> node.input(server -> server.raft().forgetLeader(node.clock)));
            case SNAPSHOT -> node(move, 0).input(server -> server.raft().takeSnapshot());
            case RESIGN ->
                nodes(move).forEach(node -> node.input(server -> server.raft().resign(node.clock)));
            case DISCONNECT -> {
                disconnect(move.nodes(0), move.nodes(1));
                disconnect(move.nodes(1), move.nodes(0));
            }
            case DROP, DELAY, DELAY_KIND, STALL_DISK, DELAY_RESULTS, FILL_DISK, KEEP_DOWN -> {
                active.add(move);
                change(move, 1);
            }
            case END -> end(Move.parse(move.word(0)));
            case LOSE -> network.lose(move.nodes(1), move.number(0), cluster.draws("steps.move"));
            case RESEND -> network.resend(move.word(0), move.number(1), move.number(2));
            case CORRUPT_MESSAGES -> network.corrupt(move.number(0), cluster.draws("steps.move"));
            case CRASH -> nodes(move).forEach(node -> node.crash(crash(move)));
            case CRASH_IN_CALL -> node(move, 0).disk.crashInCall(null, move.number(2), crash(move));
            case CRASH_IN_METADATA_CALL -> node(move, 0).disk.crashInCall(DiskCall.META, move.number(2), crash(move));
            case FAIL_CALL -> {
                node(move, 1).mayMeetError = true;
                node(move, 1).disk.failNext(call(move));
            }
            case SHORTEN_CALL -> node(move, 1).disk.shortenNext(call(move));
            case ROT -> corrupt(node(move, 0), disk -> disk.rot(1, cluster.draws("steps.move")));
            case MISPLACE -> corrupt(node(move, 0), disk -> disk.misplace(cluster.draws("steps.move")));
            case REPLACE -> {
                if (cluster.runsStore() && !cluster.isDamaged() && cluster.canSpare(move.number(0))) {
                    node(move, 0).replaceDisk();
                }
            }
            case CHECK -> {
                heal();
                liveness.checkQuorum(move.nodes(0), move.word(1).equals("stalled"));
                liveness.checkAll();
                cluster.buggify().resume();
            }
        }
    }

    /** Checks that the store could be restored from its present state, ends all faults, and checks that the cluster recovers. */
    void finish() {
        if (cluster.runsStore()) {
            cluster.oracles().checkSuccessors();
        }
        World world = cluster.world();
        world.trace().continueFrom(0);
        world.trace().record(world.now(), EventKind.HEAL, 0, 0, 0, "all faults end");
        heal();
        liveness.checkAll();
        liveness.checkRest();
    }

    private void record(Move move, String line) {
        boolean isFault = move.verb().isFault();
        boolean heals = move.verb() == Verb.END || move.verb() == Verb.CHECK;
        cluster.counts().add(Count.FAULTS, isFault ? 1 : 0);
        EventKind kind = isFault ? EventKind.NEMESIS : heals ? EventKind.HEAL : EventKind.NOTE;
        cluster.world().trace().record(cluster.world().now(), kind, 0, 0, 0, line);
    }

    private void timeOut(StepNode node) {
        RaftNode raft = node.raft();
        if (raft == null) {
            return;
        }
        long term = raft.term();
        boolean led = raft.isLeader();
        long requests = voteRequests();
        for (int i = 0; i < 2 * cluster.settings().electionTicks() && node.isUp(); i++) {
            cluster.tick(node, 1);
            if (raft.term() != term || raft.isLeader() != led || voteRequests() != requests) {
                break;
            }
        }
    }

    private long voteRequests() {
        return cluster.nodes().stream()
                .mapToLong(to -> network.countSent("RequestVote", to))
                .sum();
    }

    private void disconnect(List<Integer> notified, List<Integer> peers) {
        for (int id : notified) {
            StepNode node = cluster.node(id);
            for (int peer : peers) {
                if (peer != id) {
                    node.input(server -> server.disconnected(node.clock, NodeId.of(peer)));
                }
            }
        }
    }

    private void corrupt(StepNode node, Consumer<SimDisk> fault) {
        if (cluster.canSpare(node.id)) {
            fault.accept(node.disk.medium());
            node.noteCorruption();
        }
    }

    private void end(Move fault) {
        if (active.remove(fault)) {
            change(fault, -1);
        }
    }

    /** @param change 1 to begin the fault, or -1 to end it */
    private void change(Move fault, int change) {
        switch (fault.verb()) {
            case DROP -> forDirections(fault, (from, to) -> network.drop(from, to, change));
            case DELAY -> forDirections(fault, (from, to) -> network.delay(from, to, change));
            case DELAY_KIND -> network.delay(fault.word(0), fault.number(1), change);
            case STALL_DISK -> node(fault, 0).disk.stalls += change;
            case DELAY_RESULTS -> node(fault, 0).disk.resultDelays += change;
            case FILL_DISK -> node(fault, 0).disk.fill(change);
            case KEEP_DOWN -> node(fault, 0).restartBlocks += change;
            default -> throw new AssertionError(fault);
        }
    }

    private static void forDirections(Move fault, BiConsumer<List<Integer>, List<Integer>> action) {
        action.accept(fault.nodes(0), fault.nodes(2));
        if (fault.word(1).equals("<->")) {
            action.accept(fault.nodes(2), fault.nodes(0));
        }
    }

    /** Ends all faults, including drift. Without PreVote, a fast node with an outdated log can prevent all elections. */
    private void heal() {
        List.copyOf(active).forEach(this::end);
        for (int node : cluster.nodes()) {
            cluster.disk(node).faults().clear();
            cluster.node(node).driftPercent = 0;
        }
        cluster.buggify().stop(cluster.world().now());
    }

    private StepNode node(Move move, int position) {
        return cluster.node(move.number(position));
    }

    private List<StepNode> nodes(Move move) {
        return move.nodes(0).stream().map(cluster::node).toList();
    }

    private static Crash crash(Move move) {
        return move.word(1).equals("kill") ? Crash.PROCESS_KILL : Crash.POWER_FAILURE;
    }

    private static DiskCall call(Move move) {
        return DiskCall.valueOf(move.word(0).toUpperCase(Locale.ROOT));
    }
}
