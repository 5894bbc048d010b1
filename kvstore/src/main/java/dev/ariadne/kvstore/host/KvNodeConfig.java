package dev.ariadne.kvstore.host;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.kvstore.server.ServerConfig;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNodeConfig;
import java.nio.file.Path;
import java.util.List;

/**
 * The configuration of a {@link KvNode}.
 *
 * @param id the node's ID, starting at 1
 * @param listen the address at which the node listens for other nodes
 * @param cluster the peer addresses of the initial members, in the order of their IDs. The list must be identical on
 *     all initial members. For a joining node, it holds the addresses of some current members. Once the node has a log,
 *     the membership in the log takes precedence.
 * @param joins whether a node with an empty directory joins an existing cluster instead of being an initial member
 * @param clients the address at which the node listens for clients; port 0 selects any free port
 * @param data the data directory
 * @param security the TLS and authentication settings
 * @param http the limits for HTTP clients
 * @param pollNanos how long the node's threads busy-poll before they sleep, as long as work keeps arriving within that
 *     time; zero disables polling
 * @param holdsFormat whether the node keeps the stored format from rising, so that a downgrade stays possible
 */
public record KvNodeConfig(
        int id,
        Address listen,
        List<Address> cluster,
        boolean joins,
        Address clients,
        Path data,
        RaftNodeConfig raft,
        ServerConfig server,
        Security security,
        HttpLimits http,
        long pollNanos,
        boolean holdsFormat) {
    /**
     * Server settings for a few hundred clients. Watches end after 55 seconds, because most proxies time out after a
     * minute. The quota is about a sixth of this JVM's heap.
     */
    public static final ServerConfig SERVER = new ServerConfig(
            10_000,
            10_000,
            10_000,
            55_000_000_000L,
            1_000_000_000,
            HeapBudget.ofThisJvm().quotaBytes());

    /** The default Raft settings, with limits that make the log fit into this JVM's heap. */
    public static final RaftNodeConfig RAFT = HeapBudget.ofThisJvm().raft();

    public KvNodeConfig {
        cluster = List.copyOf(cluster);
        checkArgument(id >= 1, "the node ID must be positive, not %s", id);
        checkArgument(pollNanos >= 0, "the polling time must not be negative, but is %s ns", pollNanos);
        checkArgument(!cluster.isEmpty(), "the cluster must have at least one address");
        checkArgument(
                cluster.stream().distinct().count() == cluster.size(),
                "the cluster contains a duplicate address: %s",
                cluster);
    }

    /** Creates a configuration that lets the format rise. */
    public KvNodeConfig(
            int id,
            Address listen,
            List<Address> cluster,
            boolean joins,
            Address clients,
            Path data,
            RaftNodeConfig raft,
            ServerConfig server,
            Security security,
            HttpLimits http,
            long pollNanos) {
        this(id, listen, cluster, joins, clients, data, raft, server, security, http, pollNanos, false);
    }

    /** Creates a configuration without polling. */
    public KvNodeConfig(
            int id,
            Address listen,
            List<Address> cluster,
            boolean joins,
            Address clients,
            Path data,
            RaftNodeConfig raft,
            ServerConfig server,
            Security security,
            HttpLimits http) {
        this(id, listen, cluster, joins, clients, data, raft, server, security, http, 0);
    }

    /** Creates a configuration without polling, TLS or authentication, and with the default HTTP limits. */
    public KvNodeConfig(
            int id,
            Address listen,
            List<Address> cluster,
            boolean joins,
            Address clients,
            Path data,
            RaftNodeConfig raft,
            ServerConfig server) {
        this(id, listen, cluster, joins, clients, data, raft, server, Security.NONE, HttpLimits.DEFAULT);
    }

    public NodeId nodeId() {
        return NodeId.of(id);
    }
}
