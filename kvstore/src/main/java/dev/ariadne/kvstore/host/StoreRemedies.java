package dev.ariadne.kvstore.host;

import dev.ariadne.raft.wiring.Discovery;
import dev.ariadne.raft.wiring.Remedies;

/** Names the store's flags, routes and commands in the errors that prevent a node from starting. */
record StoreRemedies(KvNodeConfig config) implements Remedies {
    @Override
    public String joinOption() {
        return "--join";
    }

    @Override
    public String withoutJoin() {
        return "with --join=false";
    }

    @Override
    public String membersOption() {
        return "--cluster";
    }

    @Override
    public String add(Discovery cluster) {
        return "curl -L " + config.security().access().scheme() + "://"
                + cluster.servers().values().iterator().next() + "/" + config.id() + " -XPOST -d http://"
                + config.listen();
    }

    @Override
    public String lostDisk() {
        return "Remove the node (DELETE /" + config.id() + " on another node), add it again (POST /" + config.id()
                + "), and start it with --join and an empty directory";
    }

    @Override
    public String outdatedDisk() {
        return "Move the directory away, remove node " + config.id() + " from the cluster (DELETE /v1/members/"
                + config.id() + "), add it again, and start it with an empty directory and --join";
    }

    @Override
    public String foreignDisk() {
        String launcher = System.getProperty("ariadne.command", "./ariadne");
        return "If this is the wrong directory, select another with --data. If the node has moved, start it with --join. Only if all"
                + " addresses have changed, so that the old cluster can never run again,"
                + " create a single-node cluster from the directory with the highest last entry (see "
                + launcher + " wal verify " + config.data() + ") and let the other nodes join it: "
                + launcher + " restore " + config.data() + " --id 1 --cluster ADDRESS --data NEW_DIRECTORY";
    }

    @Override
    public String divergence() {
        return "Check that all nodes have the same --sessions, which is "
                + config.server().sessionsMax() + " here";
    }

    @Override
    public String changedAddress() {
        return "register the new address (POST /v1/members/" + config.id() + "/move)";
    }
}
