/**
 * Cluster membership, quorums and membership changes (§5.2 and §6 of the paper, chapter 4 of the dissertation).
 *
 * <p>The rules and terms follow etcd, including its additions to the paper: learners, {@code learnersNext}, and leaving
 * a joint configuration automatically. The differences from etcd are:
 *
 * <ul>
 *   <li>In addition to the configuration, an {@link dev.ariadne.raft.membership.AddressBook} records the address and
 *       incarnation of each member. It is built from the contexts of the same membership changes.
 *   <li>A {@link dev.ariadne.raft.membership.Configuration} validates itself on construction, so a stored configuration
 *       is used directly. etcd rebuilds it by replaying changes.
 *   <li>A {@link dev.ariadne.raft.membership.Changer} does not track replication. It only reports which members were
 *       added or removed.
 *   <li>IDs are positive {@code long} values. Where etcd uses ID 0 for a cancelled change, the node is null.
 * </ul>
 */
@NullMarked
package dev.ariadne.raft.membership;

import org.jspecify.annotations.NullMarked;
