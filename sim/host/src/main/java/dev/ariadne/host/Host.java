package dev.ariadne.host;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * A program's only access to its surroundings. The boot, the messages, the timers and the results of actors all run on one event loop. Each
 * incarnation of a process has its own host, whose calls have no effect once that incarnation has ended.
 */
public interface Host {
    /** The maximum length of a message, 16 MiB. */
    int MESSAGE_BYTES_MAX = 16 << 20;

    /** The bound of the messages that wait for one destination, and of the jobs that wait for the actors of a process, 16 MiB each. */
    int BACKLOG_BYTES_MAX = 16 << 20;

    /** Returns the ID of the process, to which other processes send their messages. */
    int id();

    /**
     * Returns a number that is 1 in the first boot on a disk, and is greater in each later boot on that disk. It starts at 1 again if the process
     * returns with an empty disk, so use {@link #draws} for a number that must differ between all boots.
     */
    int incarnation();

    /** Returns the local monotonic time, in nanoseconds since an arbitrary origin. The times of different incarnations are not comparable. */
    long now();

    /** Runs an action once the local clock has advanced by a delay. */
    Timer after(long delayNanos, Runnable action);

    /**
     * Sends a message, which the network may delay, lose, duplicate or reorder.
     *
     * @param label names the kind of the message in traces
     */
    void send(int to, byte[] message, String label);

    /** Returns the disk of the process. Disk calls block, so use the disk only during the boot and in {@linkplain #startActor actors}. */
    Disk disk();

    /** Returns a new random generator. Its numbers depend on the label and on the incarnation, and are not suitable for secrets. */
    RandomGenerator draws(String label);

    /**
     * Returns whether the program should now take a rare but legal path. Each simulated run enables a random subset of these points, and an
     * enabled point fires at random calls until the faults end. In production, the result is always false.
     *
     * @param point a stable name for the place of the call
     */
    boolean buggify(String point);

    /** Declares that the condition should hold at least once in some simulated run. This method has no effect in production. */
    default void sometimes(String name, boolean condition) {}

    /**
     * Starts an actor, a worker that runs alongside the event loop. The actor takes all queued jobs as one batch. It must share only immutable
     * jobs and results with the loop, and must not send messages or set timers.
     *
     * @param name must be unique within the incarnation
     * @param batch receives the jobs, in order, and a consumer for the results
     * @param onResult handles the results on the loop, one at a time and in order
     * @return a consumer that submits jobs and never blocks
     */
    <J, R> Consumer<J> startActor(String name, BiConsumer<List<J>, Consumer<R>> batch, Consumer<R> onResult);

    /** Stops this process deliberately, for example after a disk error. This method always throws, so callers can write {@code throw host.halt(…)}. */
    Error halt(String reason);
}
