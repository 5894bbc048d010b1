package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import java.util.List;

/** Deletes files of a running member, as a cleanup job might. The node must stop and log the reason, and the operator then replaces it. */
final class VanishingFiles implements Situation {
    private enum Files {
        DIRECTORY,
        LOG
    }

    private final Victims victim;
    private final Files files;

    VanishingFiles(Parameters parameters) {
        victim = parameters.choice("node", List.of(Victims.LEADER, Victims.FOLLOWER));
        files = parameters.choice("files", Files.class);
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return hasSpareNode ? List.of(Overlap.FOLLOWER_DOWN) : List.of(Overlap.LEADER_FAULTS);
    }

    @Override
    public void perform(Deployment cluster) {

        ServiceLevel level = ServiceLevel.whenHealthy(cluster);
        Server node = victim.in(cluster).get(0);
        String path = node.directory()
                + (files == Files.LOG
                        ? "/" + DirectoryCopy.of(node).newest(DirectoryCopy.LOG).orElseThrow()
                        : "");
        cluster.record("deletes " + path + " on " + node.machine());
        node.become(Membership.DISABLED);
        node.machine().delete(path);
        cluster.load.expectFailures();
        cluster.expectFailure(node, level.start(), "the loss of " + path, "while the node was running|storage of");
        cluster.reached(Condition.FILES_VANISHED, true);
        cluster.recipes.replace(node);
    }
}
