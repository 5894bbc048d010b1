package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.nemesis.RandomFault.any;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.AdversaryMoves.Move;
import dev.ariadne.sim.nemesis.HandlerShape.Flow;
import dev.ariadne.sim.nemesis.HandlerShape.Handled;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Tactics.DelayedJobs;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Generates the faults of a window that has event-driven programs. It knows nothing about their protocol. Times are nanoseconds.
 *
 * <p><b>Attacks.</b> A deep bug needs a fault during the reaction to another fault, such as an election or a reconfiguration. Faults therefore come
 * in attacks. An attack opens with a fault of one victim, at a random time or at a random {@link HandlerShape}. It continues at <em>rare</em>
 * handlers, whose shape has occurred about as seldom as the faults have. Heartbeats are not rare, but the reactions to faults are. At such a
 * handler, the adversary can do one of these things:
 *
 * <ul>
 *   <li>It adds a <em>follow-up</em>, which is a further fault of the victim or of the handler's node.
 *   <li>It ends the victim's outage, or delivers the held messages, so that old state meets the new one.
 *   <li>It delays the handler's job, and repeats the opening fault when that job ends.
 * </ul>
 *
 * <p>A kill can leave data that is visible but not durable, so some kills are followed by a power loss soon after the restart.
 *
 * <p>{@link Tactics} says which of them a seed prefers, {@link AdversaryMoves} chooses the faults, and {@link FaultPace} keeps the test's rate and
 * durations. The bugs of the chain replication example need these moves. Some seeds have a {@link MovingOutage} instead of attacks.
 *
 * <p><b>Plans.</b> Every move is an ordinary plan line, so a replay does not use this class. A move at a handler names that handler instead of an
 * exact time, and so still meets it when the shrinker has removed earlier faults.
 */
final class Adversary {
    /** A lower probability of ending an outage at a rare handler reaches the later steps of a reaction more often, and its first step less often. */
    private static final double REACTION_CHANCE = 0.75;

    private final World world;
    private final Nemesis nemesis;
    private final ProgramActivity activity;
    private final FaultScope scope;
    private final AdversaryMoves moves;
    private final FaultPace pace;
    private final MoveInjector injector;
    private final Draws draws;
    private final Tactics tactics;
    private int faultCount;

    /** The time at which the faults so far have ended, and the clients have had some time to observe their outcome. */
    private long quietFrom;

    /** The shape at which the next attack opens, if it waits for one. */
    private @Nullable HandlerShape ambush;

    private @Nullable Attack attack;

    /** The kills after which a node loses its power soon after its next boot. */
    private final ListMultimap<Integer, TimedFault> kills = LinkedListMultimap.create();

    /** A node, and a flow of messages from or to that node if one is known. */
    private record Target(int node, @Nullable Flow flow) {}

    private static final class Attack {
        final Target victim;
        final Move opening;
        int followUps;

        /** The handler whose job is delayed, until its node gets a result. */
        @Nullable
        Handled delayedReaction;

        Attack(Target victim, Move opening, int followUps) {
            this.victim = victim;
            this.opening = opening;
            this.followUps = followUps;
        }
    }

    Adversary(
            World world,
            Nemesis nemesis,
            FaultScope scope,
            AdversaryMoves moves,
            FaultPace pace,
            MoveInjector injector) {
        this.world = world;
        this.nemesis = nemesis;
        this.scope = scope;
        this.moves = moves;
        this.pace = pace;
        this.injector = injector;
        activity = nemesis.ofPrograms().activity;
        draws = world.draws("faults.adversary", world.now());
        tactics = Tactics.random(draws);
    }

    void start() {
        nemesis.ofPrograms().listen(this::handled);
        if (pace.hasFaultsLeft()
                && draws.nextBoolean()) { // some protocols decide everything in their first round trips
            world.schedule(world.now() + 1 + draws.nextLong(50_000), this::playDueFault);
        } else {
            awaitDueFault();
        }
    }

    // Opening an attack.

    /** Follow-ups can postpone the fault during the wait. */
    private void awaitDueFault() {
        if (pace.hasFaultsLeft()) {
            boolean isDue = world.now() >= pace.due();
            world.schedule(Math.max(pace.due(), world.now() + 1), isDue ? this::playDueFault : this::awaitDueFault);
        }
    }

    private void playDueFault() {
        if (!injector.hasFaultsLeft()) {
            pace.spendFault();
        } else if (pace.isCalm()) {
            world.schedule(pace.calmEnd(), this::playDueFault);
            return;
        } else if (tactics.isPatient() && world.now() < quietFrom) {
            // A brief fault keeps the rate, and does not hide the outcome of the attack from the clients.
            play(move(targetOf(any(scope.victims(), draws)), null, 1 + pace.duration(0) / 16), null);
        } else {
            pace.renewScale();
            List<HandlerShape> shapes = activity.shapesWithEffects();
            if (ambush == null && tactics.followUpsMax() > 0 && !shapes.isEmpty() && draws.nextInt(3) == 0) {
                ambush = any(shapes, draws);
                world.schedule(world.now() + 1 + pace.interval() / 2, this::awaitDueFault);
                return;
            }
            open(targetOf(any(scope.victims(), draws)), null);
        }
        awaitDueFault();
    }

    private void open(Target victim, @Nullable Handled handler) {
        Move opening = move(victim, handler, pace.duration(handler == null ? 0.7 : 0.4));
        int bound = tactics.followUpsMax() + 1;
        attack = new Attack(victim, opening, Math.max(draws.nextInt(bound), draws.nextInt(bound)));
        ambush = null;
        play(opening, handler);
        if (draws.chance(tactics.secondFaultChance())) {
            followUpWithin(
                    pace.scale() * 2 / 3,
                    () -> Optional.of(jobOrMove(targetOf(victim.node), null, pace.duration(0.7))));
        }
    }

    // Continuing an attack.

    private void followUpWithin(long nanos, Supplier<Optional<Move>> move) {
        world.schedule(world.now() + 1 + draws.nextLong(1 + nanos), () -> {
            if (injector.mayInject()) {
                move.get().ifPresent(chosen -> play(chosen, null));
            }
        });
    }

    private void handled(Handled handler) {
        Attack current = attack;
        if (handler.previous() == world.now()) {
            return; // a plan line could not distinguish the two handlers
        } else if (handler.shape().isBoot() && kills.get(handler.node()).removeIf(nemesis::hasHappened)) {
            followUpWithin(pace.scale() / 2, () -> moves.cutPower(world.now() + 1, pace.duration(0), handler.node()));
        } else if (handler.shape().equals(ambush) && injector.mayInject()) {
            open(targetAt(handler), handler);
        } else if (current == null) {
            return;
        } else if (endsDelayedReaction(current, handler) && injector.mayInject()) {
            current.delayedReaction = null;
            repeatOpening(current, handler);
        } else if ((current.followUps > 0 || world.now() < quietFrom) && isRare(handler) && injector.mayInject()) {
            react(current, handler);
        } else if (current.followUps > 0 && hasVictimReturned(current, handler) && injector.mayInject()) {
            followUp(current, handler, targetAt(handler));
        }
    }

    private static boolean endsDelayedReaction(Attack current, Handled handler) {
        Handled reaction = current.delayedReaction;
        return reaction != null
                && reaction.node() == handler.node()
                && handler.shape().isResult();
    }

    /** Only the first handler of a burst counts, because the others would use up the follow-ups. */
    private boolean isRare(Handled handler) {
        if (handler.previous() >= 0 && world.now() - handler.previous() < pace.scale() / 4) {
            return false;
        }
        double rarity = (faultCount * tactics.rareShare() + 1.5) / handler.shape().count;
        return draws.chance(rarity * rarity * rarity * (handler.shape().hasEffects() ? 1 : 0.25));
    }

    /** After an outage, even the victim's usual handlers act on outdated state. */
    private boolean hasVictimReturned(Attack current, Handled handler) {
        return handler.node() == current.victim.node
                && handler.shape().hasEffects()
                && world.now() - handler.previous() > pace.scale() / 2
                && draws.chance(tactics.focus() / 2);
    }

    private void react(Attack current, Handled handler) {
        int victim = current.victim.node;
        boolean isOtherNode = handler.node() != victim;
        Optional<Move> delay = tactics.delayedJobs() == DelayedJobs.OF_REACTION
                        && isOtherNode
                        && handler.shape().hasJob()
                        && current.delayedReaction == null
                ? moves.delayJob(world.now(), pace.duration(0.5), handler.node())
                : Optional.empty();
        if (delay.isPresent()) {
            current.delayedReaction = handler;
            play(delay.get(), handler);
        } else if (tactics.recovers() && isOtherNode && nemesis.hasOutage(victim) && draws.chance(REACTION_CHANCE)) {
            play(Move.of(null, world.now(), new Fault.Recover(victim)), handler);
        } else if (nemesis.ofMessages().holdsMessagesFor(handler.node()) && draws.chance(REACTION_CHANCE)) {
            play(Move.of(null, world.now(), new Fault.Release(handler.node())), handler);
        } else if (current.followUps > 0 && draws.chance(tactics.eagerness())) {
            if (!draws.chance(tactics.focus())) {
                followUp(current, handler, targetAt(handler));
            } else if (nemesis.hasOutage(victim) || draws.nextBoolean()) {
                followUp(current, handler, current.victim);
            } else {
                current.followUps--;
                repeatOpening(current, handler);
            }
        }
    }

    private void followUp(Attack current, Handled handler, Target aim) {
        current.followUps--;
        long nanos = pace.duration(0.5);
        boolean hasJob = aim.node == handler.node() && handler.shape().hasJob();
        play(hasJob ? jobOrMove(aim, handler, nanos) : move(aim, handler, nanos), handler);
    }

    /** Repeats the first fault of an attack, as a flapping link or a crash loop does. */
    private void repeatOpening(Attack current, Handled handler) {
        List<TimedFault> lines = current.opening.lines();
        if (lines.size() == 1) {
            Fault again = FaultVariants.withDuration(lines.get(0).fault(), pace.duration(0.7));
            play(Move.of(current.opening.kind(), world.now(), again), handler);
        }
    }

    // Targets.

    private Target targetOf(int node) {
        return new Target(
                node, anyFlow(moves.recentFlows(world.now()).filter(flow -> flow.from() == node || flow.to() == node)));
    }

    /** The messages that the handler has sent are still in flight, so a fault can hit them. */
    private Target targetAt(Handled handler) {
        Flow flow = anyFlow(handler.flows().stream());
        if (flow == null) {
            return targetOf(handler.node());
        }
        int peer = flow.from() == handler.node() ? flow.to() : flow.from();
        boolean hitsPeer =
                !scope.victims().contains(handler.node()) || (scope.victims().contains(peer) && draws.nextInt(4) == 0);
        return new Target(hitsPeer ? peer : handler.node(), flow);
    }

    private @Nullable Flow anyFlow(Stream<Flow> flows) {
        List<Flow> permitted = moves.permitted(flows, world.now());
        return permitted.isEmpty() ? null : any(permitted, draws);
    }

    // Moves. They begin at the handler, or at once if it is null.

    private Move move(Target aim, @Nullable Handled handler, long nanos) {
        return moves.next(injector.startAt(handler), nanos, aim.node, aim.flow);
    }

    private Move jobOrMove(Target aim, @Nullable Handled handler, long nanos) {
        return tactics.delayedJobs() == DelayedJobs.OF_VICTIM
                ? moves.delayJob(injector.startAt(handler), nanos, aim.node).orElseGet(() -> move(aim, handler, nanos))
                : move(aim, handler, nanos);
    }

    private void play(Move move, @Nullable Handled handler) {
        List<TimedFault> planned = injector.inject(move, handler);
        for (int i = 0; i < planned.size(); i++) {
            TimedFault line = move.lines().get(i);
            if (FaultVariants.immediate(line.fault()) instanceof Fault.Crash crash
                    && crash.kind() == Crash.PROCESS_KILL) {
                boolean isInDiskCall = !crash.equals(line.fault()); // such a kill is the most promising
                if (draws.chance(isInDiskCall ? 0.8 : 0.1)) {
                    kills.put(crash.node(), planned.get(i));
                }
            }
            long nanos = line.fault().duration().orElse(0);
            quietFrom = Math.max(quietFrom, line.at() + nanos + nanos / 4);
        }
        faultCount++;
    }
}
