/** A ready-made Raft node. Start at {@link dev.ariadne.raft.replica.Replica}. */
@NullMarked
package dev.ariadne.raft.replica;

import org.jspecify.annotations.NullMarked;
