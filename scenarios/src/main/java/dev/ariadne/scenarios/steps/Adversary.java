package dev.ariadne.scenarios.steps;

import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.steps.Service.RequestKind;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Mixer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Chooses random moves while it watches a run. Four rules make the moves effective:
 *
 * <ul>
 *   <li>Each run omits some kinds of moves and scales the weights of the others (swarm testing).
 *   <li>A move often hits a node just after an event that is still rare in this run.
 *   <li>Few faults are active at a time, and a cluster that has stopped committing gets help. Otherwise, nearly all
 *       requests are rejected, and further faults reach no new state.
 *   <li>Some tactics have several parts, because single random moves rarely depose a leader or cause a snapshot transfer.
 * </ul>
 *
 * <p>{@code ./ariadne bugs --scenario steps} measures the effect of the numbers in this class.
 */
final class Adversary {

    /** A run ends early if the cluster has been idle this often since its last commit. */
    private static final int IDLE_TURNS_MAX = 150;

    /** A way to attack a node, which may take several moves. */
    private record Tactic(double weight, Consumer<StepNode> attack) {}

    /** A lasting fault, which ends at a turn or after a number of elections. */
    private record Hold(Move fault, int untilTurn, int untilElections) {}

    private final StepCluster cluster;
    private final Draws draws;
    private final List<Tactic> tactics = new ArrayList<>();
    private final List<Hold> holds = new ArrayList<>();
    private final Deque<Move> planned = new ArrayDeque<>();

    /** The remaining parts of the tactic in progress. Each part waits until the cluster is idle. */
    private final Deque<Runnable> whenIdle = new ArrayDeque<>();

    /** The number of events of each kind so far. */
    private final Map<String, Integer> events = new LinkedHashMap<>();

    private final double moveChance;
    private final double aimChance;
    private final int holdsMax;

    /** The number of idle turns after which the cluster gets help. */
    private final int patience;

    /** Selects the kinds of events that this run aims at. */
    private final long salt;

    /** Whether no random move interrupts the tactic in progress. */
    private boolean isUndisturbed;

    private double totalWeight;
    private int turn;
    private int idleTurns;
    private int elections;

    /** The node that the next move will hit, or null. */
    private @Nullable StepNode target;

    /** Whether a leader has just committed an entry that another leader lacks. */
    private boolean hasStaleLeader;

    Adversary(StepCluster cluster) {
        this.cluster = cluster;
        draws = cluster.world().draws("steps.adversary");
        salt = draws.nextLong();
        moveChance = 1.0 / (8 << draws.nextInt(4));
        aimChance = pick(List.of(0.1, 0.3, 0.6, 0.9));
        holdsMax = 1 + draws.nextInt(4);
        patience = 4 << draws.nextInt(3);
        chooseTactics();
        cluster.observeWith(this::happened);
    }

    private void chooseTactics() {
        always(6, node -> plan(Verb.TICK_ALL));
        always(4, this::timeOut);
        always(12, node -> request(RequestKind.WRITE, node));
        usually(4, node -> request(RequestKind.READ, node));
        usually(4, node -> request(RequestKind.CHANGE, node));
        usually(1.5, node -> request(RequestKind.TRANSFER, node));
        usually(2, node -> request(RequestKind.EXPIRE, node));
        usually(
                4,
                node -> plan(
                        Verb.TICK,
                        node.id,
                        draws.nextBoolean() ? 1 : cluster.settings().electionTicks()));
        usually(0.5, node -> drift(node, draws.nextBoolean()));
        usually(2, node -> plan(Verb.SNAPSHOT, node.id));
        usually(0.5, node -> plan(Verb.FORGET_LEADER, node.id));
        usually(0.3, node -> plan(Verb.RESIGN, node.id));
        usually(0.5, node -> plan(Verb.DISCONNECT, node.id, anyNode().id));
        usually(4, this::cut);
        usually(cluster.settings().sharesTime() ? 6 : 2, node -> depose(anyLeader(node)));
        usually(2, this::leaveBehind);
        usually(1.5, node -> overwriteBySnapshot(anyLeader(node)));
        usually(1.5, this::endure);
        usually(cluster.runsStore() ? 0.5 : 2, this::readAroundWrite);
        usually(2, node -> anyKind(node).ifPresent(kind -> hold(Verb.DELAY_KIND.of(kind, node.id))));
        usually(2, node -> hold(Verb.STALL_DISK.of(node.id)));
        usually(2, node -> hold(Verb.DELAY_RESULTS.of(node.id)));
        usually(0.3, node -> hold(Verb.FILL_DISK.of(node.id)));
        usually(2, node -> releaseAny());
        usually(4, this::resend);
        usually(2, this::lose);
        usually(0.3, node -> plan(Verb.CORRUPT_MESSAGES, node.id));
        usually(1, this::crash);
        usually(1, node -> plan(Verb.CRASH_IN_CALL, node.id, anyCrash(), 1 + draws.nextInt(1 << draws.nextInt(5))));
        usually(0.5, this::crashInMetadataCall);
        usually(0.5, node -> plan(Verb.FAIL_CALL, pick(List.of("read", "write", "sync", "sync")), node.id));
        usually(0.3, node -> plan(Verb.SHORTEN_CALL, pick(List.of("read", "write")), node.id));
        usually(0.2, node -> plan(Verb.REPLACE, node.id));
        usually(1, node -> check());
        if (draws.nextInt(4) == 0) { // a corrupted node is usually lost for the rest of the run
            always(1, this::corrupt);
        }
    }

    private void always(double weight, Consumer<StepNode> attack) {
        double scaled = weight * (1 << draws.nextInt(5)) / 4;
        tactics.add(new Tactic(scaled, attack));
        totalWeight += scaled;
    }

    private void usually(double weight, Consumer<StepNode> attack) {
        if (draws.nextInt(3) > 0) {
            always(weight, attack);
        }
    }

    /** Aims at the node of an event, with a chance that falls as that kind of event recurs. */
    private void happened(StepNode node, RaftEvent event) {
        if (event instanceof RaftEvent.RoleChanged changed && changed.role() == Role.LEADER) {
            elections++;
        } else if (event instanceof RaftEvent.Committed && node.isLeader()) {
            idleTurns = 0;
            hasStaleLeader |= cluster.leaders().size() > 1;
        }
        String kind = event.getClass().getSimpleName();
        int count = events.merge(kind, 1, Integer::sum);
        boolean isWatched = Mixer.mix(salt + kind.hashCode()) < 0;
        if (elections > 0 && isWatched && draws.chance(aimChance / Math.sqrt(count))) {
            target = node;
        }
    }

    /** Returns whether the adversary has made its last move. */
    boolean isDone() {
        return planned.isEmpty() && turn > cluster.settings().randomSteps();
    }

    /** Returns the next move, or null if the cluster may take a step. */
    @Nullable
    Move next() {
        if (planned.isEmpty()) {
            takeTurn();
        }
        return planned.poll();
    }

    private void takeTurn() {
        turn = idleTurns < IDLE_TURNS_MAX ? turn + 1 : Integer.MAX_VALUE;
        if (turn > cluster.settings().randomSteps()) {
            check();
            return;
        }
        for (Hold hold : List.copyOf(holds)) {
            if (whenIdle.isEmpty() && (turn >= hold.untilTurn() || elections >= hold.untilElections())) {
                release(hold);
            }
        }
        StepNode aimedAt = target;
        if (hasStaleLeader) {
            hasStaleLeader = false;
            cluster.leaders().stream().skip(1).forEach(this::readAtStaleLeader);
        } else if (isUndisturbed && !whenIdle.isEmpty()) {
            if (cluster.isIdle()) {
                whenIdle.remove().run();
            }
        } else if (aimedAt != null) {
            target = draws.nextBoolean() ? aimedAt : null;
            attack(aimedAt);
        } else if (draws.chance(moveChance)) {
            attack(anyVictim());
        } else if (cluster.isIdle() && !whenIdle.isEmpty()) {
            whenIdle.remove().run();
        } else if (cluster.isIdle() && ++idleTurns < patience) {
            attack(anyVictim());
        } else if (cluster.isIdle()) {
            help();
        }
    }

    private void attack(StepNode node) {
        double dice = draws.nextDouble() * totalWeight;
        for (Tactic tactic : tactics) {
            dice -= tactic.weight();
            if (dice < 0) {
                tactic.attack().accept(node);
                return;
            }
        }
    }

    private void help() {
        StepNode node = anyVictim();
        if (!holds.isEmpty() && draws.nextInt(4) == 0) {
            releaseAny();
        } else if (draws.nextInt(3) == 0) {
            plan(Verb.TICK_ALL);
        } else if (node.isLeader()) {
            request(RequestKind.WRITE, node);
        } else {
            timeOut(node);
        }
    }

    // ---- tactics

    /** Usually, the other followers first stop protecting their leader, so that the campaign can succeed. */
    private void timeOut(StepNode node) {
        List<Integer> loyal = cluster.nodes().stream()
                .filter(id -> {
                    RaftNode raft = cluster.raft(id);
                    return id != node.id && raft != null && !raft.isLeader() && raft.leader() != null;
                })
                .toList();
        if (node.isUp()) {
            if (!loyal.isEmpty() && !cluster.settings().sharesTime() && draws.nextInt(4) > 0) {
                plan(Verb.FORGET_LEADER, loyal);
            }
            plan(Verb.TIME_OUT, node.id);
        }
    }

    private void drift(StepNode node, boolean isSlow) {
        int max = cluster.settings().driftPercentMax();
        if (max > 0) {
            plan(Verb.DRIFT, node.id, isSlow ? -max : max);
        }
    }

    private void slowDown(StepNode slow) {
        cluster.nodes().forEach(node -> drift(cluster.node(node), node == slow.id));
    }

    /** Most requests go to a leader, unless the other nodes forward them. */
    private void request(RequestKind kind, StepNode node) {
        boolean isForwarded = kind == RequestKind.WRITE && cluster.settings().requestPath() != StepClient.Path.DIRECT;
        boolean prefersLeader = draws.nextInt(kind == RequestKind.READ || isForwarded ? 2 : 4) > 0;
        send(kind, prefersLeader ? anyLeader(node) : node);
    }

    private void send(RequestKind kind, StepNode node) {
        if (node.isUp()) {
            cluster.service().randomRequest(kind, node, draws).ifPresent(text -> plan(Verb.REQUEST, node.id, text));
        }
    }

    /** Drops or delays the messages between a group that contains the node and another group. */
    private void cut(StepNode node) {
        boolean isAlone = draws.nextInt(3) > 0;
        boolean isComplete = draws.nextInt(3) > 0;
        List<Integer> near = new ArrayList<>();
        List<Integer> far = new ArrayList<>();
        for (int id : cluster.nodes()) {
            if (id == node.id || (!isAlone && draws.nextBoolean())) {
                near.add(id);
            } else if (isComplete || draws.nextBoolean()) {
                far.add(id);
            }
        }
        Verb verb = draws.nextBoolean() ? Verb.DROP : Verb.DELAY;
        if (!far.isEmpty()) {
            hold(
                    switch (draws.nextInt(4)) {
                        case 0 -> verb.of(near, "->", far);
                        case 1 -> verb.of(far, "->", near);
                        default -> verb.of(near, "<->", far);
                    });
        }
    }

    /** Lets a cut outlast the nodes' timeouts. Single random ticks rarely add up to that. */
    private void endure(StepNode node) {
        if (beginSequence()) {
            cut(node);
            pass(cluster.settings().electionTicks() * (1 + draws.nextInt(3)) + 2);
        }
    }

    /** Has another node take over from a leader that cannot notice it. */
    private void depose(StepNode leader) {
        List<Integer> others = othersThan(leader);
        List<Integer> voters = successorsOf(leader);
        if (voters.isEmpty() || !beginSequence()) {
            return;
        }
        StepNode successor = cluster.node(pick(voters));
        Move isolation = (draws.nextBoolean() ? Verb.DROP : Verb.DELAY).of(leader.id, "<->", others);
        switch (draws.nextInt(cluster.settings().sharesTime() && voters.size() > 1 ? 7 : 4)) {
            case 0 -> {
                passHeartbeat();
                whenIdle.add(() -> {
                    hold(Verb.DELAY.of(others, "->", leader.id));
                    plan(Verb.REQUEST, leader.id, "transfer " + successor.id);
                });
            }
            case 1 -> deposeAndReturn(leader, successor, isolation);
            case 4, 5, 6 -> deposeByWaitingCandidate(leader, successor, isolation);
            default -> deposeByTimeout(leader, successor, isolation);
        }
    }

    /** With leases, the election comes as early as the clocks permit. */
    private void deposeByTimeout(StepNode leader, StepNode successor, Move isolation) {
        passHeartbeat();
        whenIdle.add(() -> hold(isolation));
        write(leader, draws.nextInt(3));
        if (!cluster.settings().sharesTime()) {
            whenIdle.add(() -> timeOut(successor));
            return;
        }
        whenIdle.add(() -> slowDown(leader));
        pass(cluster.settings().electionTicks() + 1);
    }

    /** The old leader returns as a candidate with a long uncommitted tail, as in figure 8 of the Raft paper. */
    private void deposeAndReturn(StepNode leader, StepNode successor, Move isolation) {
        whenIdle.add(() -> hold(isolation));
        write(leader, 2 + draws.nextInt(3));
        whenIdle.add(() -> timeOut(successor));
        whenIdle.add(() -> {
            if (draws.nextBoolean()) {
                plan(Verb.CRASH, leader.id, anyCrash());
            } else {
                plan(Verb.RESIGN, leader.id);
            }
            plan(Verb.LOSE, 100, leader.id);
            List.copyOf(holds).forEach(this::release);
        });
        if (draws.nextInt(3) == 0) {
            whenIdle.add(this::check);
        }
        whenIdle.add(() -> timeOut(leader));
        whenIdle.add(() -> timeOut(leader));
    }

    /** A follower that was cut off is already campaigning at the first moment at which the other followers might vote. */
    private void deposeByWaitingCandidate(StepNode leader, StepNode successor, Move isolation) {
        int electionTicks = cluster.settings().electionTicks();
        List<Integer> voters =
                othersThan(leader).stream().filter(id -> id != successor.id).toList();
        passHeartbeat();
        whenIdle.add(() -> hold(Verb.DELAY.of(successor.id, "<->", othersThan(successor))));
        pass(2 * electionTicks + 2);
        whenIdle.add(() -> holdAlso(isolation));
        if (draws.nextBoolean()) {
            whenIdle.add(() -> voters.forEach(voter -> plan(Verb.CRASH, voter, anyCrash())));
        } else {
            whenIdle.add(() -> slowDown(leader));
            pass(electionTicks - draws.nextInt(2));
        }
        whenIdle.add(() -> List.copyOf(holds).stream()
                .filter(hold -> !hold.fault().equals(isolation))
                .forEach(this::release));
    }

    /** Returns false if another tactic with several parts is in progress. Other faults disturb only half of these tactics. */
    private boolean beginSequence() {
        if (!whenIdle.isEmpty()) {
            return false;
        }
        isUndisturbed = draws.nextBoolean();
        if (isUndisturbed) {
            List.copyOf(holds).forEach(this::release);
        }
        return true;
    }

    private void passHeartbeat() {
        pass(cluster.knobs().get(Knob.HEARTBEAT_TICKS));
    }

    private void pass(long ticks) {
        for (int tick = 0; tick < ticks; tick++) {
            whenIdle.add(() -> plan(Verb.TICK_ALL));
        }
    }

    /** Some of the entries change the members, so that lost tails and snapshots contain such changes too. */
    private void write(StepNode leader, int requests) {
        for (int request = 0; request < requests; request++) {
            boolean changes = cluster.knobs().get(Knob.SPARES) > 0 && draws.nextInt(4) == 0;
            whenIdle.add(() -> send(changes ? RequestKind.CHANGE : RequestKind.WRITE, leader));
        }
    }

    /** A delayed response may make the stale leader trust its leadership. */
    private void readAtStaleLeader(StepNode stale) {
        for (int age = draws.nextBoolean() ? cluster.nodes().size() - 1 : 0; age > 0; age--) {
            plan(Verb.RESEND, "HeartbeatResponse", stale.id, age);
        }
        send(RequestKind.READ, stale);
    }

    /**
     * Makes a follower miss entries, or the leader miss their acknowledgements. The node that is ahead then compacts its log.
     */
    private void leaveBehind(StepNode follower) {
        StepNode leader = anyLeader(follower);
        if (leader.id == follower.id || !beginSequence()) {
            return;
        }
        boolean losesEntries = draws.nextInt(4) > 0;
        StepNode ahead = losesEntries ? leader : follower;
        StepNode behind = losesEntries ? follower : leader;
        Hold cut = hold(Verb.DROP.of(ahead.id, "->", behind.id));
        write(leader, 1 + draws.nextInt(4));
        sendSnapshot(ahead, behind, () -> release(cut));
    }

    /** A deposed leader gets a snapshot that conflicts with its uncommitted tail. */
    private void overwriteBySnapshot(StepNode leader) {
        List<Integer> voters = successorsOf(leader);
        if (voters.size() < 2 || !beginSequence()) {
            return;
        }
        StepNode successor = cluster.node(pick(voters));
        Hold isolation = hold(Verb.DROP.of(leader.id, "<->", othersThan(leader)));
        write(leader, 2 + draws.nextInt(3));
        whenIdle.add(() -> timeOut(successor));
        write(successor, draws.nextInt(2));
        sendSnapshot(successor, leader, () -> release(isolation));
    }

    /** Compacts a log and reconnects two nodes. A fault often interrupts the transfer or the installation of the snapshot. */
    private void sendSnapshot(StepNode sender, StepNode receiver, Runnable reconnect) {
        whenIdle.add(() -> plan(Verb.SNAPSHOT, sender.id));
        int fault = draws.nextInt(6);
        whenIdle.add(() -> {
            reconnect.run();
            switch (fault) {
                case 0 -> plan(Verb.CRASH_IN_CALL, receiver.id, anyCrash(), 1 + draws.nextInt(30));
                case 1, 2 -> crashInMetadataCall(receiver);
                case 3 -> hold(Verb.DELAY_KIND.of("SnapshotChunkResponse", sender.id));
                default -> {}
            }
        });
        passHeartbeat();
        if (fault == 3) {
            disturbTransfer(sender, receiver);
        }
    }

    /** Calls that change a directory are rare, but they separate the stages of an installation or a compaction. */
    private void crashInMetadataCall(StepNode node) {
        plan(Verb.CRASH_IN_METADATA_CALL, node.id, anyCrash(), 1 + draws.nextInt(5));
    }

    /** While a transfer waits after its first chunk, the receiver restarts, or the sender takes a newer snapshot. */
    private void disturbTransfer(StepNode sender, StepNode receiver) {
        if (draws.nextBoolean()) {
            whenIdle.add(() -> plan(Verb.CRASH, receiver.id, anyCrash()));
        } else {
            write(sender, 1 + draws.nextInt(2));
            whenIdle.add(() -> plan(Verb.SNAPSHOT, sender.id));
            whenIdle.add(() -> plan(Verb.DISCONNECT, sender.id, receiver.id));
        }
        whenIdle.add(() -> List.copyOf(holds).forEach(this::release));
        passHeartbeat();
    }

    /** Reads at a follower before and after a write, while the leader's messages to that follower are delayed. */
    private void readAroundWrite(StepNode follower) {
        StepNode leader = anyLeader(follower);
        if (leader.id == follower.id || !beginSequence()) {
            return;
        }
        Hold delay = hold(Verb.DELAY.of(leader.id, "->", follower.id));
        whenIdle.add(() -> send(RequestKind.READ, follower));
        write(leader, 1);
        whenIdle.add(() -> send(RequestKind.READ, follower));
        whenIdle.add(() -> release(delay));
    }

    /** Returns the other voters of a leader, or an empty list if the node is not a leader. */
    private List<Integer> successorsOf(StepNode leader) {
        return leader.isLeader()
                ? othersThan(leader).stream().filter(id -> isVoter(id, leader)).toList()
                : List.of();
    }

    private static boolean isVoter(int node, StepNode leader) {
        return Objects.requireNonNull(leader.raft()).configuration().isVoter(NodeId.of(node));
    }

    private List<Integer> othersThan(StepNode node) {
        return cluster.nodes().stream().filter(id -> id != node.id).toList();
    }

    private Hold hold(Move fault) {
        if (holds.size() >= holdsMax) {
            releaseAny();
        }
        return holdAlso(fault);
    }

    /** Begins a fault without ending another one, even if that exceeds the limit. */
    private Hold holdAlso(Move fault) {
        planned.add(fault);
        Hold hold = draws.nextInt(3) == 0
                ? new Hold(fault, turn + 600, elections + 1 + draws.nextInt(3))
                : new Hold(fault, turn + (4 << draws.nextInt(7)), Integer.MAX_VALUE);
        holds.add(hold);
        return hold;
    }

    private void releaseAny() {
        if (!holds.isEmpty()) {
            release(pick(holds));
        }
    }

    /** Half of the cuts end with closed connections, which both sides notice. */
    private void release(Hold hold) {
        Move fault = hold.fault();
        if (!holds.remove(hold)) {
            return;
        }
        plan(Verb.END, fault);
        if ((fault.verb() == Verb.DROP || fault.verb() == Verb.DELAY) && draws.nextBoolean()) {
            plan(Verb.DISCONNECT, fault.word(0), fault.word(2));
        }
    }

    private void lose(StepNode node) {
        plan(Verb.LOSE, 50, node.id);
        if (draws.nextBoolean()) {
            plan(Verb.DISCONNECT, node.id, cluster.nodes());
        }
    }

    /** Chooses the kind first, so that rare kinds are not outnumbered, and then prefers recent messages. */
    private void resend(StepNode node) {
        anyKind(node).ifPresent(kind -> {
            int ageMax = Math.min(cluster.network().countSent(kind, node.id), 2 << draws.nextInt(7));
            plan(Verb.RESEND, kind, node.id, 1 + draws.nextInt(ageMax));
        });
    }

    private void crash(StepNode node) {
        if (draws.nextBoolean()) {
            hold(Verb.KEEP_DOWN.of(node.id));
        }
        plan(Verb.CRASH, node.id, anyCrash());
        if (draws.nextInt(4) == 0) { // hits the recovery
            plan(Verb.CRASH_IN_CALL, node.id, anyCrash(), 1 + draws.nextInt(30));
        }
    }

    /** A node reads most of its files only when it starts, so a crash usually follows. */
    private void corrupt(StepNode node) {
        if (node.isUp() && cluster.canSpare(node.id)) {
            plan(draws.nextInt(3) == 0 ? Verb.MISPLACE : Verb.ROT, node.id);
            if (draws.nextInt(4) > 0) {
                plan(Verb.CRASH, node.id, anyCrash());
            }
        }
    }

    /** Checks liveness, often after a last fault that loses all messages and the memory of the leaders or of all nodes. */
    private void check() {
        int lastFault = draws.nextInt(4);
        List<Integer> victims = lastFault == 0
                ? cluster.nodes()
                : cluster.leaders().stream().map(node -> node.id).toList();
        if (lastFault < 2 && !victims.isEmpty()) {
            plan(Verb.CRASH, victims, anyCrash());
        }
        if (lastFault < 3) {
            plan(Verb.LOSE, 100, cluster.nodes());
        }
        List<Integer> order = new ArrayList<>();
        cluster.nodes().forEach(node -> order.add(draws.nextInt(order.size() + 1), node));
        plan(Verb.CHECK, order, draws.nextInt(4) == 0 ? "stalled" : "cut-off");
        holds.clear();
        whenIdle.clear();
    }

    private void plan(Verb verb, Object... arguments) {
        planned.add(verb.of(arguments));
    }

    // ---- random choices

    private StepNode anyNode() {
        return cluster.node(pick(cluster.nodes()));
    }

    private StepNode anyVictim() {
        return draws.nextInt(3) == 0 ? anyLeader(anyNode()) : anyNode();
    }

    /** Returns any node that considers itself the leader, including a deposed one. */
    private StepNode anyLeader(StepNode otherwise) {
        List<StepNode> leaders = cluster.leaders();
        return leaders.isEmpty() ? otherwise : pick(leaders);
    }

    private Optional<String> anyKind(StepNode receiver) {
        List<String> kinds = cluster.network().kindsSentTo(receiver.id);
        return kinds.isEmpty() ? Optional.empty() : Optional.of(pick(kinds));
    }

    private String anyCrash() {
        return draws.nextBoolean() ? "kill" : "power-loss";
    }

    private <T> T pick(List<T> values) {
        return values.get(draws.nextInt(values.size()));
    }
}
