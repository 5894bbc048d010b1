package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.Fault;
import java.time.Duration;
import java.util.List;

/** Injects the faults of an {@link Overlap}. If consecutive situations impair a follower, they impair the same one, which has no time to recover. */
final class Interference {
    private static final Duration UNTIL_ENDED = Duration.ofHours(1);
    private static final Duration DELAY = Duration.ofMillis(400);
    private static final Duration DOWNTIME = Duration.ofMillis(200);

    /** Long enough for the other members to elect a leader. */
    private static final Duration LEADER_OUTAGE = Duration.ofMillis(2_200);

    /** A request usually reaches the leader and is committed within this time. */
    private static final Duration COMMIT_TIME = Duration.ofMillis(6);

    /** Each fault of the leader lengthens the run by an election. */
    private static final int LEADER_FAULTS_PER_SITUATION = 2;

    private final Deployment cluster;
    private Overlap overlap = Overlap.NONE;
    private List<Server> impaired = List.of();
    private Runnable repair = () -> {};

    /** The number of overlaps that have ended. A repeated fault stops when this number changes. */
    private int ended;

    private int leaderFaultsLeft;
    private long leaderFaultEnd;
    private long restartTime;

    Interference(Deployment cluster) {
        this.cluster = cluster;
    }

    /** Returns the follower on which the current situation must not rely, if there is one. */
    List<Server> impaired() {
        return impaired;
    }

    /** Ends the current overlap, and begins the given one without waiting for a recovery. */
    void changeTo(Overlap next) {
        leaderFaultsLeft = next == Overlap.LEADER_FAULTS ? LEADER_FAULTS_PER_SITUATION : 0;
        if (next == overlap) {
            return;
        }
        ended++;
        repair.run();
        repair = () -> {};
        overlap = next;
        if (!Overlap.ANY_FOLLOWER.contains(next)) {
            impaired = List.of();
        } else if (impaired.isEmpty()) {
            // The other members must know the current membership, or they might not form a quorum.
            ServiceLevel.whenHealthy(cluster);
            impaired = List.of(cluster.anyFollower());
        }
        cluster.record("continues with the overlap " + Parameters.word(next));
        impaired.forEach(this::impair);
        if (next == Overlap.RESETS) {
            repeat(Duration.ofSeconds(1), this::resetConnections);
        }
    }

    private void impair(Server node) {
        int machine = node.machine().id();
        List<Fault.Direction> links = cluster.linksOf(impaired);
        switch (overlap) {
            case FOLLOWER_DOWN -> {
                cluster.kill(node);
                repair = () -> cluster.start(node, Membership.VOTER);
            }
            case FOLLOWER_CUT_OFF -> {
                cluster.disconnect(node);
                repair = () -> cluster.reconnect(node);
            }
            case FOLLOWER_BEHIND -> {
                links.stream()
                        .filter(link -> link.to() == machine)
                        .forEach(link -> cluster.inject(new Fault.BadLink(
                                link.from(), machine, Deployment.latency(DELAY.toNanos()), UNTIL_ENDED.toNanos())));
                repair = () -> cluster.restoreLinks(List.of(node));
            }
            case FOLLOWER_SLOW_DISK -> {
                cluster.diskOf(node).delaySyncs(cluster.now(), cluster.now() + UNTIL_ENDED.toNanos(), DELAY.toNanos());
                repair = cluster.diskOf(node)::clear;
            }
            case FOLLOWER_CRASHING -> {
                repeat(Duration.ofSeconds(2), () -> crash(machine));
                repair = this::awaitRestart;
            }
            default -> throw new AssertionError(overlap);
        }
    }

    private void repeat(Duration meanPause, Runnable fault) {
        int current = ended;
        fault.run();
        cluster.sim.after(DOWNTIME.plus(randomUpTo(meanPause.minus(DOWNTIME).multipliedBy(2))), () -> {
            if (ended == current) {
                repeat(meanPause, fault);
            }
        });
    }

    private Duration randomUpTo(Duration limit) {
        return Duration.ofNanos(cluster.draws.nextLong(limit.toNanos()));
    }

    private void resetConnections() {
        Server node = cluster.any(cluster.members);
        cluster.others(node)
                .forEach(other -> cluster.inject(
                        new Fault.Reset(node.machine().id(), other.machine().id())));
    }

    private void crash(int machine) {
        cluster.inject(new Fault.Crash(machine, Crash.POWER_FAILURE, DOWNTIME.toNanos()));
        restartTime = cluster.now() + DOWNTIME.plus(NodeServers.POLL).toNanos();
    }

    /** Waits for the restart after a crash, which would otherwise start a node that the operator has stopped meanwhile. */
    private void awaitRestart() {
        cluster.runUntil(restartTime);
    }

    /** May inject a fault into the leader. The operator calls this method just after it has sent a request. */
    void disturbRequest() {
        if (leaderFaultsLeft == 0 || cluster.now() < leaderFaultEnd || cluster.draws.nextInt(3) == 0) {
            return;
        }
        Server leader = cluster.leader();
        cluster.sim.runFor(randomUpTo(COMMIT_TIME));
        if (!leader.isUp()) {
            return;
        }
        leaderFaultsLeft--;
        leaderFaultEnd = cluster.now() + LEADER_OUTAGE.toNanos();
        cluster.reached(Condition.REQUEST_DISTURBED, true);
        switch (cluster.draws.nextInt(3)) {
            case 0 -> cluster.inject(new Fault.Pause(leader.machine().id(), LEADER_OUTAGE.toNanos()));
            case 1 -> cluster.inject(new Fault.Cut(cluster.linksOf(List.of(leader)), LEADER_OUTAGE.toNanos()));
            default -> crash(leader.machine().id());
        }
        awaitRestart();
    }

    /** Waits until the latest fault of the leader has ended. */
    void awaitLeaderFault() {
        if (cluster.now() < leaderFaultEnd) {
            cluster.runUntil(leaderFaultEnd);
        }
    }
}
