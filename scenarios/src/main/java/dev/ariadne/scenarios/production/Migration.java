package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import java.util.List;

/** Replaces or moves all members, one at a time. All nodes must then restart with unchanged arguments. */
final class Migration implements Situation {
    private enum Method {
        ADD_THEN_REMOVE,
        REMOVE_THEN_ADD,
        MOVE,
        /** Each node moves while another node is down. */
        FORCED_MOVE
    }

    private enum Restart {
        AT_ONCE,
        ROLLING,
        /** All members restart at once, and so does a removed node, with its old directory. */
        WITH_REMOVED_NODE
    }

    private final Method method;
    private final Restart restart;

    Migration(Parameters parameters) {
        method = parameters.choice("by", Method.class);
        restart = parameters.choice("restart", Restart.class);
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return method == Method.FORCED_MOVE ? List.of() : List.of(Overlap.LEADER_FAULTS);
    }

    @Override
    public void perform(Deployment cluster) {
        List<Server> original = List.copyOf(cluster.members);
        for (Server node : original) {
            ServiceLevel.whenHealthy(cluster);
            migrate(cluster, node);
        }
        ServiceLevel.whenHealthy(cluster);
        if (restart == Restart.ROLLING) {
            cluster.load.use(Load.Intensity.MANY_WRITERS);
            for (Server node : cluster.members) {
                ServiceLevel level = ServiceLevel.whenHealthy(cluster);
                cluster.stop(node);
                cluster.start(node, Membership.VOTER);
                ServiceLevel.whenHealthy(cluster);
                level.checkHandover("the restart of " + node.machine());
            }
        } else {
            cluster.members.forEach(cluster::kill);
            cluster.members.forEach(node -> cluster.start(node, Membership.VOTER));
        }
        boolean hasMoved = cluster.members.equals(original);
        if (restart == Restart.WITH_REMOVED_NODE && !hasMoved) {
            Server removed = original.get(cluster.draws.nextInt(original.size()));
            cluster.start(removed, Membership.IMPOSTOR);
            Impostor.checkAndStop(cluster, removed, "which was removed");
            cluster.reached(Condition.REMOVED_NODE_RESTARTED, true);
        }
        ServiceLevel.whenHealthy(cluster);
        cluster.reached(hasMoved ? Condition.ALL_MEMBERS_MOVED : Condition.ALL_MEMBERS_REPLACED, true);
    }

    private void migrate(Deployment cluster, Server node) {
        switch (method) {
            case ADD_THEN_REMOVE -> {
                cluster.recipes.join(cluster.newMachine(), cluster.recipes.newId());
                cluster.recipes.remove(node);
            }
            case REMOVE_THEN_ADD -> {
                cluster.recipes.remove(node);
                cluster.recipes.grow();
            }
            case MOVE -> cluster.recipes.move(node);
            case FORCED_MOVE -> {
                Server down = cluster.any(cluster.others(node));
                cluster.stop(down);
                cluster.recipes.forceMove(node);
                cluster.write("moved", Bytes.utf8("written"));
                cluster.start(down, Membership.VOTER);
            }
        }
    }
}
