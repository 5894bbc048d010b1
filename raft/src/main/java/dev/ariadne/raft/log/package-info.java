/** The replicated log (§5.3): entries, the unstable suffix that is not durable yet, and access to the durable part. */
@NullMarked
package dev.ariadne.raft.log;

import org.jspecify.annotations.NullMarked;
