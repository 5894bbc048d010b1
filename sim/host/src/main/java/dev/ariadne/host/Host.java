package dev.ariadne.host;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * A program's only access to its surroundings. The boot, the messages, the timers and the results of actors all run on one event loop. Each
 * incarnation of a process has its own host, whose calls have no effect once that incarnation has ended.
 *
 * <p>The simulator and the production runtime both enforce the rules of this package. Only the event loop may send, set or cancel a timer, start an
 * actor or submit a job; an actor gets an {@link IllegalStateException}. No argument may be null.
 */
public interface Host {
    /** The maximum length of a message, 16 MiB. */
    int MESSAGE_BYTES_MAX = 16 << 20;

    /** The bound of the messages that wait for one destination, and of the jobs that wait for the actors of a process, 16 MiB each. */
    int BACKLOG_BYTES_MAX = 16 << 20;

    /** The maximum number of clients that are connected to one process at a time. */
    int CLIENTS_MAX = 4096;

    /** Returns the ID of the process, to which other processes send their messages. */
    int id();

    /**
     * Returns a number that is 1 in the first boot on a disk, and is greater in each later boot on that disk. It starts at 1 again if the process
     * returns with an empty disk, so use {@link #draws} for a number that must differ between all boots.
     */
    int incarnation();

    /**
     * Returns the local monotonic time, in nanoseconds since an arbitrary origin. The times of different incarnations are not comparable.
     * The time may or may not advance while a handler runs.
     */
    long now();

    /**
     * Runs an action once the local clock has advanced by at least the given delay. Timers with the same delay run in the order of their creation.
     *
     * @throws IllegalArgumentException if the delay is negative
     */
    Timer after(long delayNanos, Runnable action);

    /**
     * Sends a copy of a message, which the network may delay, lose, duplicate or reorder. The messages of the boot leave when it has returned. Even
     * a healthy network silently drops a message in these cases:
     *
     * <ul>
     *   <li>No process has the ID.
     *   <li>{@link #BACKLOG_BYTES_MAX} bytes already wait for the destination, which may be this process. Each message counts 100 bytes more than
     *       its length. So send large data in parts, and wait for acknowledgements.
     *   <li>The backlogs for all clients together would exceed 40 MiB, and the backlog for this client would exceed 4 KiB.
     *   <li>The destination is a <em>client</em>, which is a process without an address, and its current incarnation has not sent a message to
     *       this process. Two clients never reach each other.
     *   <li>The destination is a client that has sent messages only to earlier incarnations of this process, and has not reconnected yet. A client
     *       reconnects when it sends again, and otherwise after up to about a second.
     *   <li>The message is from or to a client whose server already has {@link #CLIENTS_MAX} other clients.
     *   <li>The message is longer than 4 KiB, and has waited five seconds for the 40 MiB in which its destination receives such messages from all
     *       senders. Only production has this limit; in a simulation, network faults cause such losses.
     * </ul>
     *
     * @param label names the kind of the message in traces
     * @throws IllegalArgumentException if the message is longer than {@link #MESSAGE_BYTES_MAX}
     */
    void send(int to, byte[] message, String label);

    /** Returns the disk of the process. Disk calls block, so use the disk only during the boot and in {@linkplain #startActor actors}. */
    Disk disk();

    /**
     * Returns a new random generator, whose numbers are not suitable for secrets. Within an incarnation, the same label gives the same numbers.
     * They differ between labels, processes and boots, even if two boots have the same {@link #incarnation} number.
     */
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
     * <p>No message is delivered while {@link #BACKLOG_BYTES_MAX} bytes of jobs wait for the actors of the process, but timers and results are. A
     * job counts 100 bytes, and the first job that the handler of a message submits also counts the length of that message. A job that
     * the handler of a result submits inherits that length, so the bound also covers a pipeline of actors.
     *
     * @param name must be unique within the incarnation
     * @param batch receives the jobs, in order and in an unmodifiable list, and a consumer for the results
     * @param onResult handles the results on the loop, one at a time and in order
     * @return a consumer that submits jobs and never blocks
     */
    <J, R> Consumer<J> startActor(String name, BiConsumer<List<J>, Consumer<R>> batch, Consumer<R> onResult);

    /** Stops this process deliberately, for example after a disk error. This method always throws, so callers can write {@code throw host.halt(…)}. */
    Error halt(String reason);
}
