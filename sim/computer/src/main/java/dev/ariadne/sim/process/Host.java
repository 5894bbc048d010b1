package dev.ariadne.sim.process;

import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Timer;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A program's only access to the simulation. Each incarnation has its own host, and calls on the host of a dead incarnation have no effect.
 */
public interface Host {
    /** Returns the process id, which is also the process's network endpoint. */
    int id();

    /** Returns how many times the process has booted, including this boot. */
    int incarnation();

    /** Returns the local monotonic time, in nanoseconds since an arbitrary origin. The clock may drift or freeze. */
    long now();

    /** Runs an action once the local clock has advanced by a delay. */
    Timer after(long delayNanos, Runnable action);

    /** Sends a message; {@code label} names its kind in traces. */
    void send(int to, byte[] message, String label);

    /**
     * Returns the disk of the process. Disk calls block, so they are allowed only during the boot and in actors ({@link #startActor}). They
     * are rejected on the event loop, which handles messages and timers.
     */
    SimDisk disk();

    /** Returns the random stream with the given label. Each incarnation gets different random numbers. */
    Draws draws(String label);

    /**
     * Returns whether the buggify point with the given stable name should now take its rare but legal path. Each run enables a random
     * subset of the points, and an enabled point fires at random calls until the faults end.
     */
    boolean buggify(String point);

    /**
     * Starts an actor, a worker that runs alongside the event loop. The actor takes all queued jobs as one batch, and is busy for as long as
     * the batch's disk calls take. The loop handles each result at the simulated time at which the actor posted it. An actor must share only
     * immutable jobs and results with the loop, and must not send messages or set timers.
     *
     * @param name labels the actor's trace records and random streams; must be unique within the incarnation
     * @param batch receives the jobs, in order, and a consumer for the results
     * @param onAnswer handles the results on the loop, one at a time and in order
     * @return a consumer that submits jobs and never blocks
     */
    <J, A> Consumer<J> startActor(String name, BiConsumer<List<J>, Consumer<A>> batch, Consumer<A> onAnswer);

    /**
     * Stops this process deliberately, for example after a fatal error. This method never returns: it throws an error that only the simulation
     * may catch. The process stays down until it is restarted.
     */
    Error halt(String reason);
}
