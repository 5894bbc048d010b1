package dev.ariadne.raft.replica;

import dev.ariadne.raft.log.Bytes;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a {@link Replica}. It must be deterministic, and must start empty in every process, because the
 * replica rebuilds it from the last snapshot and the log.
 *
 * <p>The replica calls one method or query at a time, so the state needs no locks. The methods must not block. An
 * exception from them stops the replica, because the state is then unknown.
 *
 * @param <R> the result of a command
 */
public interface ReplicatedState<R extends @Nullable Object> {
    /**
     * Applies a committed command. Report an invalid command in the result: an exception would stop every replica, and
     * would recur after a restart.
     */
    R apply(Bytes command);

    /**
     * Applies a committed command with its log index. The replica calls this method, which by default calls
     * {@link #apply(Bytes)}. The index of a command is the same on all nodes. Indexes increase, with gaps, even after a
     * backup has been restored, so they can serve as fencing tokens.
     */
    default R apply(long index, Bytes command) {
        return apply(command);
    }

    /**
     * Returns an immutable copy or view of the state, which another thread reads while commands continue. Equal states
     * must produce equal bytes. A piece should not be much larger than 64 KiB.
     */
    Iterable<Bytes> snapshot();

    /** Replaces the whole state with the pieces that {@link #snapshot} returned. */
    void restore(Iterator<Bytes> pieces);

    /**
     * Returns the codec for the results that {@link Replica#execute} keeps for retries. The default codec keeps null,
     * {@code Boolean}, {@code Integer}, {@code Long}, {@code String} and {@code Bytes}, and no other results.
     */
    default ResultCodec<R> resultCodec() {
        return new SimpleResults<>();
    }
}
