/**
 * Runs the store on real threads, disks and sockets. This package contains the complete node, and the blocking and
 * asynchronous Java clients.
 *
 * <p>Outside {@code /v1/}, the HTTP API is that of etcd's raftexample, with three differences: a PUT returns only after
 * it is committed, a GET is linearizable, and every node forwards requests to the leader. A response is therefore valid
 * for the whole cluster, regardless of the node that sent it.
 *
 * <p>A joining node gets the cluster ID from the members, generates a random incarnation, and commits it before it
 * participates. In contrast, raftexample admits any node that is
 * started with the join flag.
 */
@NullMarked
package dev.ariadne.kvstore.host;

import org.jspecify.annotations.NullMarked;
