package dev.ariadne.raft.replica;

import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.wiring.Discovery;
import dev.ariadne.raft.wiring.Remedies;

/** Names the methods of {@link Replica} in the errors that prevent a node from starting. */
record ReplicaRemedies(int id, Address listen) implements Remedies {
    @Override
    public String joinOption() {
        return "Builder.join()";
    }

    @Override
    public String withoutJoin() {
        return "without Builder.join()";
    }

    @Override
    public String membersOption() {
        return "the list of members";
    }

    @Override
    public String add(Discovery cluster) {
        return "call addVoter(" + id + ", \"" + listen + "\") on the leader";
    }

    @Override
    public String lostDisk() {
        return "Call removeMember(" + id
                + ") and addVoter on the leader, and start the node with Builder.join() and an empty directory";
    }

    @Override
    public String outdatedDisk() {
        return "Move the directory away. " + lostDisk();
    }

    @Override
    public String foreignDisk() {
        return "Select another directory, or list the address of a current member";
    }

    @Override
    public String divergence() {
        return "If you have changed the digest function, return to the previous function, delete the file .diverged in the directory,"
                + " and restart the node. Otherwise, check that the state machine is deterministic and that its snapshots are complete, and replace the node";
    }

    @Override
    public String changedAddress() {
        return "listen at the expected address, or call moveMember(" + id + ", \"" + listen + "\") on the leader";
    }
}
