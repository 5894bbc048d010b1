package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import java.time.Duration;
import java.util.List;

/**
 * Restarts a member with its old arguments after it has lost its directory, or with an old copy of the directory. The node must not serve as a
 * second cluster. The operator then replaces it, as the manual says.
 */
final class WrongDirectory implements Situation {
    /** The time for which the members cannot reach the restarted node. A sole founder becomes the leader of a new cluster meanwhile. */
    private static final Duration ISOLATION = Duration.ofSeconds(4);

    /** The time in which a member connects to a node that has become reachable: one long connection attempt, and the pause after it. */
    private static final Duration RECONNECTION = Duration.ofMillis(2_500);

    private enum Victim {
        /** The oldest member, which is the sole founder if the cluster has grown from one node. */
        OLDEST,
        LEADER,
        FOLLOWER
    }

    private enum Mistake {
        WIPED,
        WIPED_AND_ISOLATED,
        OLD_COPY
    }

    private final Victim victim;
    private final Mistake mistake;
    private final int downMillis;

    WrongDirectory(Parameters parameters) {
        victim = parameters.choice(
                "node", List.of(Victim.OLDEST, Victim.OLDEST, Victim.OLDEST, Victim.LEADER, Victim.FOLLOWER));
        mistake = parameters.choice(
                "mistake", List.of(Mistake.WIPED, Mistake.WIPED, Mistake.WIPED_AND_ISOLATED, Mistake.OLD_COPY));
        downMillis = parameters.number("down-millis", 20, 3_000);
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return hasSpareNode ? List.of(Overlap.FOLLOWER_DOWN) : List.of();
    }

    @Override
    public void perform(Deployment cluster) {
        ServiceLevel.whenHealthy(cluster);
        Server node = switch (victim) {
            case OLDEST -> cluster.unimpaired().get(0);
            case LEADER -> cluster.leader();
            case FOLLOWER -> cluster.anyFollower();
        };
        DirectoryCopy copy = DirectoryCopy.EMPTY;
        if (mistake == Mistake.OLD_COPY) {
            copy = DirectoryCopy.of(node);
            cluster.sim.runFor(Duration.ofSeconds(1));
        }
        ServiceLevel level = ServiceLevel.whenHealthy(cluster);
        cluster.kill(node);
        cluster.members.remove(node);
        node.machine().delete(node.directory());
        copy.writeTo(node, node.directory());
        cluster.sim.runFor(Duration.ofMillis(downMillis));

        if (mistake == Mistake.WIPED_AND_ISOLATED) {
            cluster.disconnect(node);
        }
        cluster.start(node, Membership.IMPOSTOR);
        if (mistake == Mistake.WIPED_AND_ISOLATED) {
            cluster.sim.runFor(ISOLATION);
            cluster.reconnect(node);
            cluster.sim.runFor(RECONNECTION);
        }
        Impostor.checkAndStop(
                cluster,
                node,
                mistake == Mistake.OLD_COPY
                        ? "which has an old copy of its directory"
                        : "which has lost its directory");
        level.checkThroughput("the wrong directory of " + node.machine());

        boolean isSoleFounder = cluster.recipes.founders().equals(List.of(node));
        cluster.reached(
                isSoleFounder ? Condition.SOLE_FOUNDER_WIPED : Condition.MEMBER_WIPED, mistake != Mistake.OLD_COPY);
        cluster.reached(Condition.WIPED_AND_ISOLATED, mistake == Mistake.WIPED_AND_ISOLATED);
        cluster.reached(Condition.OLD_COPY_STARTED, mistake == Mistake.OLD_COPY);
        cluster.recipes.replace(node);
    }
}
