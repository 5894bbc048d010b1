package dev.ariadne.raft.replica;

import dev.ariadne.raft.log.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Converts the results of commands to bytes, so that the cluster can return a result again when a request is retried.
 * The bytes are part of the replicated state, so equal results must produce equal bytes on all nodes.
 */
public interface ResultCodec<R extends @Nullable Object> {
    /** Returns the bytes of a result, or null if the cluster should not keep this result. */
    @Nullable
    Bytes encode(R result);

    /** Returns the result from which {@link #encode} produced the bytes. */
    R decode(Bytes bytes);
}
