/**
 * Runs a node on real JDK threads and sockets. One event loop runs the node, one worker handles its disk, and each peer
 * has three threads. All input is queued for the loop, so the node itself is single-threaded.
 *
 * <p>A node that lost its disk must not return as the same member, because its votes and acknowledged entries are gone.
 * Nodes therefore exchange their incarnations in a handshake. A node accepts the incarnation that the membership
 * specifies or, if it specifies none, the first incarnation that connects. It records that incarnation on its disk
 * until the ID is removed from the membership.
 *
 * <p>Each node uses the membership as of its last applied entry, so nodes can disagree. A lagging node may not know the
 * leader yet, and a joining node knows only the peers that it was configured with. The transport therefore exchanges
 * messages with every node of the cluster, even if that node is not a known member.
 *
 * <p>In one case, the transport is stricter than {@link dev.ariadne.raft.node.RaftNode#mayReceive} requires. A node
 * with a member's ID but a different incarnation is accepted only as a leader. This exception exists for nodes that
 * were offline while a member was replaced under the same ID. If the replacement is now the leader, they can learn of
 * the change from it. Such a leader never receives a vote, because two nodes with the same ID could both count it.
 */
@NullMarked
package dev.ariadne.raft.host;

import org.jspecify.annotations.NullMarked;
