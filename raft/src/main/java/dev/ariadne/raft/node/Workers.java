package dev.ariadne.raft.node;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Starts actors that run concurrently with the node's loop. Jobs and results are immutable, and an actor shares nothing
 * else with the loop, except for gauges.
 */
public interface Workers {
    /**
     * Starts an actor.
     *
     * @param name the name used for threads, traces and errors
     * @param batch the body of the actor; receives all queued jobs in order, and a sink for results
     * @param onAnswer receives the results on the loop, one at a time and in order
     * @return a sink for jobs, which never blocks
     */
    <J, A> Consumer<J> start(String name, BiConsumer<List<J>, Consumer<A>> batch, Consumer<A> onAnswer);

    /** Reports, on the loop, that an exception from the state machine has stopped the node. */
    default void failed(String reason, Throwable cause) {}

    /**
     * Creates a gauge. The default suits actors that run on threads. A host whose actors run ahead of its clock, such
     * as a simulator, must hide each value until the time at which the actor set it.
     */
    default Gauge gauge() {
        return new Gauge() {
            private volatile long value;

            @Override
            public void set(long newValue) {
                value = newValue;
            }

            @Override
            public long get() {
                return value;
            }
        };
    }

    /** A number, initially zero, that one actor sets and the loop reads. Unlike a result, it does not wake the loop. */
    interface Gauge {
        void set(long value);

        long get();
    }
}
