package dev.ariadne.raft.node;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Starts actors that run concurrently with the node's loop. Jobs and results are immutable, and an actor shares nothing
 * else with the loop.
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
}
