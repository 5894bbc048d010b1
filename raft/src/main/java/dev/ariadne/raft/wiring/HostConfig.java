package dev.ariadne.raft.wiring;

import com.google.common.hash.Hashing;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNodeConfig;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a {@link NodeHost}.
 *
 * @param listen the address at which the node listens for other nodes
 * @param cluster the addresses of the initial members in the order of their IDs, or of some current members if the node
 *     joins
 * @param joins whether a node with an empty directory joins an existing cluster instead of being an initial member
 * @param pollNanos how long the worker threads busy-poll before they sleep
 * @param holdsFormat whether the node keeps the stored format from rising
 */
public record HostConfig(
        int id,
        Address listen,
        List<Address> cluster,
        boolean joins,
        Path data,
        RaftNodeConfig raft,
        Wire wire,
        long pollNanos,
        boolean holdsFormat,
        Remedies remedies) {
    /**
     * Returns why this configuration is invalid for a node with an empty disk, or null if it is valid. The check does
     * not apply to a node with a log, because the addresses in the log may have changed since the cluster was created.
     */
    @Nullable
    String objectionToNew() {
        boolean isFirst = id <= cluster.size()
                && (listensEverywhere() || cluster.get(id - 1).equals(listen));
        return joins || isFirst
                ? null
                : "node " + id + " at " + listen + " is not one of the initial members " + cluster + "; use "
                        + remedies.joinOption() + " to join an existing cluster";
    }

    /**
     * Returns whether the node listens on a wildcard address. Its peers then reach it at its address in the cluster.
     */
    private boolean listensEverywhere() {
        return listen.host().equals("0.0.0.0") || listen.host().equals("[::]");
    }

    /** Returns whether peers may be able to reach this node at the given address. */
    boolean isAt(String address) {
        return address.equals(listen.toString()) || listensEverywhere();
    }

    public NodeId nodeId() {
        return NodeId.of(id);
    }

    /** Returns the configured peer addresses, except for this node's own. */
    List<Address> others() {
        Address own = listensEverywhere() && !joins && id <= cluster.size() ? cluster.get(id - 1) : listen;
        return cluster.stream().filter(address -> !address.equals(own)).toList();
    }

    /** Returns the initial members. Their incarnations are unknown until the nodes first connect. */
    public AddressBook firstMembers() {
        return firstMembers(cluster);
    }

    static AddressBook firstMembers(List<Address> cluster) {
        AddressBook first = AddressBook.EMPTY;
        for (int i = 1; i <= cluster.size(); i++) {
            first = first.with(NodeId.of(i), new Contact(cluster.get(i - 1).toString(), 0));
        }
        return first;
    }

    /**
     * Returns the ID of a cluster that is created with these addresses. The ID is a hash of the addresses, so nodes
     * that were given different lists do not accept each other as peers.
     */
    public long firstClusterId() {
        String addresses = cluster.stream().map(Address::toString).collect(Collectors.joining(","));
        return Hashing.sha256().hashString(addresses, StandardCharsets.UTF_8).asLong();
    }
}
