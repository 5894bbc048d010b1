package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.nemesis.RandomFault.any;

import dev.ariadne.sim.nemesis.AdversaryMoves.Move;
import dev.ariadne.sim.nemesis.HandlerShape.Flow;
import dev.ariadne.sim.nemesis.HandlerShape.Handled;
import dev.ariadne.sim.nemesis.Tactics.DelayedJobs;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one server out of service, and moves that outage from server to server. It replaces the {@link Adversary}'s attacks in some seeds. Times
 * are nanoseconds.
 *
 * <p>Overlapping outages usually stop a replicated system, and a single outage lets it recover fully. If one server returns just when another one
 * fails, the system instead keeps working with changing quorums, whose members have each missed a different step. Figure 8 of the Raft paper
 * needs such a sequence, and so does the state transfer bug of Viewstamped Replication Revisited.
 *
 * <p>The outage moves at a handler, and hits the handler's node or a peer of that node. Each {@link HandlerShape} gets a similar number of moves, so
 * an election gets as many as the heartbeats. A move can also restart the node quickly, and end the outage when that node has booted. The
 * old messages then meet a node that has lost its volatile state, such as a Paxos promise that was not saved.
 *
 * <p>Some seeds also hold the job of the chosen handler, in one of the ways of {@link DelayedJobs}. The chain replication example needs both ways:
 * a returning node acknowledges an old write, or the master renews the lease of a node that it is removing.
 */
final class MovingOutage {
    /** The share of the eligible seeds. The other seeds find the bugs that need disk faults, overlapping faults or faults of single messages. */
    static final double SHARE = 0.25;

    /** The least probability that an outage begins at a handler while all servers work. A system that is healthy has no rare handlers. */
    private static final double OPENING_CHANCE = 0.05;

    private final World world;
    private final List<Integer> servers;
    private final AdversaryMoves moves;
    private final FaultPace pace;
    private final MoveInjector injector;
    private final Draws draws;

    // The choices of this seed. As with Tactics, no single choice suits all bugs.
    private final List<FaultKind> outageKinds;
    private final double eagerness;
    private final double rareShare;
    private final double peerChance;
    private final double restartChance;
    private final DelayedJobs delayedJobs;

    private int moveCount;
    private @Nullable Outage outage;

    /** The server that is restarting during the outage of another server. */
    private @Nullable Integer restarting;

    private @Nullable HeldJob heldJob;

    private record Outage(int node, long end) {}

    /** @param victim the server whose next step decides when the job starts */
    private record HeldJob(int node, int victim, long end) {}

    MovingOutage(World world, FaultScope scope, AdversaryMoves moves, FaultPace pace, MoveInjector injector) {
        this.world = world;
        this.moves = moves;
        this.pace = pace;
        this.injector = injector;
        servers = serversOf(scope);
        draws = world.draws("faults.moving-outage", world.now());
        List<FaultKind> permitted = moves.outageKinds();
        outageKinds = draws.nextInt(5) == 0 ? permitted : List.of(any(permitted, draws));
        eagerness = any(List.of(0.3, 0.6, 1.0), draws);
        rareShare = any(List.of(0.03, 0.06, 0.25, 1.0), draws);
        peerChance = any(List.of(0.0, 0.25, 0.5), draws);
        delayedJobs = any(List.of(DelayedJobs.values()), draws);
        restartChance =
                any(delayedJobs == DelayedJobs.NONE ? List.of(0.0, 0.5, 1.0) : List.of(0.0, 0.0, 0.0, 0.5), draws);
    }

    /** Returns whether the test permits a moving outage. The programs' handlers set its rate, so it cannot keep a rate that the test requests. */
    static boolean isPossible(Faults faults, FaultScope scope, AdversaryMoves moves) {
        return faults.interval() == null
                && scope.programs().containsAll(scope.victims())
                && serversOf(scope).size() >= 2
                && !moves.outageKinds().isEmpty();
    }

    private static List<Integer> serversOf(FaultScope scope) {
        return scope.programs().stream().filter(scope.servers()::contains).toList();
    }

    void handled(Handled handler) {
        if (handler.previous() == world.now()) {
            return; // a plan line could not distinguish the two handlers
        } else if (injector.hasJustInjected()) {
            return; // a server that has recovered would otherwise fail again before any time has passed
        }
        if (outage != null && world.now() >= outage.end) {
            outage = null;
            restarting = null;
        }
        if (heldJob != null && world.now() >= heldJob.end) {
            heldJob = null;
        }
        if (restarting != null) {
            if (handler.node() == restarting && handler.shape().isBoot() && injector.mayInject()) {
                endOutage(handler);
            }
        } else if (handler.shape().hasEffects()
                && !isOut(handler.node())
                && isChosen(handler)
                && injector.mayInject()) {
            act(handler);
        }
    }

    private void act(Handled handler) {
        HeldJob held = heldJob;
        if (held != null && held.victim == handler.node()) {
            if (delayedJobs == DelayedJobs.OF_REACTION) { // the victim has returned, and now fails again
                release(held, handler);
                moveTo(held.victim, handler);
            } else if (draws.chance(rarity(handler, rareShare / 4))) {
                // Only the rarest handlers belong to the victim's recovery.
                release(held, handler);
            }
        } else if (held == null || delayedJobs == DelayedJobs.OF_VICTIM) {
            int node = nodeOrPeer(handler);
            if (servers.contains(node) && !isOut(node)) {
                moveTo(node, handler);
            }
        }
    }

    private void release(HeldJob held, Handled handler) {
        injector.inject(Move.of(null, world.now(), new Fault.Release(held.node)), handler);
        heldJob = null;
    }

    private boolean isOut(int node) {
        return outage != null && outage.node == node;
    }

    private boolean isChosen(Handled handler) {
        double rarity = rarity(handler, rareShare);
        return draws.chance(eagerness * (outage == null ? Math.max(rarity, OPENING_CHANCE) : rarity));
    }

    /** Returns 1 for a shape that has occurred at most the given number of times for each move, and less for a more frequent shape. */
    private double rarity(Handled handler, double share) {
        return Math.min(1, (moveCount * share + 1.5) / handler.shape().count);
    }

    private int nodeOrPeer(Handled handler) {
        if (handler.flows().isEmpty() || !draws.chance(peerChance)) {
            return handler.node();
        }
        Flow flow = any(handler.flows(), draws);
        return flow.from() == handler.node() ? flow.to() : flow.from();
    }

    private void moveTo(int node, Handled handler) {
        moveCount++;
        pace.renewScale();
        Outage previous = outage;
        if (previous != null && draws.chance(restartChance) && restart(node, handler)) {
            return;
        }
        endOutage(handler);
        if (delayedJobs == DelayedJobs.OF_REACTION && previous != null && holdJob(node, previous.node, handler)) {
            return;
        } else if (delayedJobs == DelayedJobs.OF_VICTIM) {
            holdJob(node, node, handler);
        }
        long nanos = pace.duration(0.8);
        injector.inject(moves.outage(any(outageKinds, draws), world.now(), nanos, node), handler);
        outage = new Outage(node, world.now() + nanos);
    }

    /** Returns false if the test permits no crash. */
    private boolean restart(int node, Handled handler) {
        Optional<Move> crash = moves.restart(world.now(), 1 + (pace.duration(1) >> draws.nextInt(4, 10)), node);
        if (crash.isPresent()) {
            injector.inject(crash.get(), handler);
            restarting = node;
        }
        return crash.isPresent();
    }

    /** Holds the job that the node has submitted in this handler, if there is one and the test permits that. Returns whether it has done so. */
    private boolean holdJob(int node, int victim, Handled handler) {
        if (heldJob != null || node != handler.node() || !handler.shape().hasJob()) {
            return false;
        }
        long nanos = pace.longDuration();
        Optional<Move> delay = moves.holdJob(world.now(), nanos, node);
        if (delay.isPresent()) {
            injector.inject(delay.get(), handler);
            heldJob = new HeldJob(node, victim, world.now() + nanos);
        }
        return delay.isPresent();
    }

    private void endOutage(Handled handler) {
        if (outage != null) {
            injector.inject(Move.of(null, world.now(), new Fault.Recover(outage.node)), handler);
        }
        outage = null;
        restarting = null;
    }
}
