package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.sim.nemesis.Fault;
import java.time.Duration;
import java.util.List;

/** Stalls all members briefly and in turn, so that no member would be a better leader. Meanwhile, a new node may need data over a narrow link. */
final class Stalls implements Situation {
    private static final int ROUNDS = 3;

    private enum Part {
        DISK,
        PROCESS
    }

    private enum Newcomer {
        NONE,
        JOINS
    }

    private final Part part;
    private final Duration stall;
    private final Duration period;
    private final Newcomer newcomer;
    private final int kibPerSecond;

    Stalls(Parameters parameters) {
        part = parameters.choice("part", List.of(Part.DISK, Part.DISK, Part.DISK, Part.PROCESS));
        stall = Duration.ofMillis(parameters.number("millis", 500, part == Part.DISK ? 1_400 : 800));
        period = Duration.ofMillis(parameters.number("every-millis", 4_000, 7_000));
        newcomer = parameters.choice("newcomer", List.of(Newcomer.NONE, Newcomer.JOINS, Newcomer.JOINS));
        kibPerSecond = parameters.number("kib-per-second", 100, 250);
    }

    @Override
    public void perform(Deployment cluster) {
        Server joining = newcomer == Newcomer.JOINS ? prepareNewcomer(cluster) : null;
        ServiceLevel level = ServiceLevel.whenHealthy(cluster);
        Duration duration = period.multipliedBy(ROUNDS);
        scheduleStalls(cluster);
        Duration catchUp = Duration.ZERO;
        if (joining != null) {
            long revision = cluster.load.newestRevision();
            cluster.degradeLinks(List.of(joining), Deployment.bandwidth(kibPerSecond), duration);
            cluster.start(joining, Membership.JOINING);
            cluster.await(() -> cluster.hasApplied(joining, revision), () -> joining.machine() + " does not catch up");
            catchUp = cluster.since(level.start());
        }
        cluster.runUntil(level.start() + duration.toNanos());
        cluster.handovers.compare(cluster, level.start(), new HandoverComparison.Service(level.lostTime(), catchUp));
        level.checkElections(
                1, "a stall of " + stall.toMillis() + " ms on each node every " + period.toMillis() + " ms");
        cluster.reached(Condition.EQUAL_STALLS, true);
        if (joining != null) {
            cluster.recipes.awaitPromotion(joining);
            cluster.recipes.remove(joining);
        }
    }

    /** Adds enough data that every member stalls at least once during its transfer. */
    private Server prepareNewcomer(Deployment cluster) {
        cluster.ballast.fillTo((int) period.multipliedBy(kibPerSecond * 3L / 2).toSeconds());
        Server joining = cluster.newMachine();
        cluster.recipes.add(joining, cluster.recipes.newId());
        return joining;
    }

    private void scheduleStalls(Deployment cluster) {
        List<Integer> machines = Deployment.machinesOf(cluster.members);
        for (int turn = 0; turn < ROUNDS * machines.size(); turn++) {
            int machine = machines.get(turn % machines.size());
            Fault fault = part == Part.DISK
                    ? new Fault.StallDisk(machine, stall.toNanos())
                    : new Fault.Pause(machine, stall.toNanos());
            cluster.sim.after(period.multipliedBy(turn).dividedBy(machines.size()), () -> cluster.inject(fault));
        }
    }
}
