package dev.ariadne.scenarios.run;

import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.raft.core.ProgressView;
import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.scenarios.oracle.Oracles;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.IntFunction;

/** Describes a stuck cluster: the responses that clients received, and the state of each node. */
final class LivenessReport {
    private final KvCluster cluster;
    private final Oracles oracles;

    LivenessReport(KvCluster cluster, Oracles oracles) {
        this.cluster = cluster;
        this.oracles = oracles;
    }

    /** @param faults describes the active faults of a node */
    String text(String headline, IntFunction<List<String>> faults) {
        StringJoiner lines = new StringJoiner("\n").add(headline);
        lines.add("client requests: " + cluster.clientResponses().summary());
        KvServer first = cluster.mostAdvanced(cluster.nodes());
        lines.add("cluster: committed " + oracles.committed()
                + (first == null ? "" : " in " + first.node().configuration()));
        for (int node : cluster.nodes()) {
            List<String> active = faults.apply(node);
            lines.add("node " + node + ": " + state(node) + leadersView(node)
                    + (active.isEmpty() ? "" : "; faults: " + String.join(", ", active)));
        }
        return lines.toString();
    }

    private String state(int node) {
        KvServer server = cluster.server(node);
        if (server == null) {
            return "down";
        }
        Status status = server.node().status();
        int waiting = server.inspect().waiting();
        return status.role() + " in term " + status.hardState().term()
                + (status.leader() == null ? ", no leader" : ", leader " + status.leader())
                + ", last entry " + status.last()
                + ", commit " + status.hardState().commit()
                + ", applied " + status.applied()
                + (waiting == 0 ? "" : ", " + waiting + " updates waiting")
                + (server.node().isDiskHung() ? ", disk hung" : "")
                + (server.node().isDiskFull() ? ", disk full" : "")
                + (status.transferee() == null ? "" : ", transferring leadership to node " + status.transferee())
                + (cluster.isLost(node) ? ", disk replaced" : "");
    }

    private String leadersView(int node) {
        int leader = oracles.leader().orElse(node);
        KvServer server = cluster.server(leader);
        if (leader == node || server == null) {
            return "";
        }
        ProgressView progress = server.node().status().progress().get(NodeId.of(node));
        if (progress == null) {
            return "; not a member";
        }
        return "; leader's view: " + progress.state() + ", match " + progress.match() + ", next " + progress.next()
                + (progress.inflight() == 0 ? "" : ", " + progress.inflight() + " in flight")
                + (progress.paused() ? ", paused" : "");
    }
}
