package dev.ariadne.sim.network;

import dev.ariadne.host.SendBacklog;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * A one-way link between two endpoints. Every message consumes one number from each random stream, even if no fault uses it, so the
 * n-th message on a link gets the same random numbers under any faults.
 */
final class Link {
    private static final long SECOND = 1_000_000_000;

    final int from;
    final int to;

    /** The quality override for this link; null if it uses the common quality. */
    @Nullable
    LinkQuality own;

    /** The effective quality. */
    LinkQuality quality;

    /** The latency that is added to that of any quality. */
    long permanentNanos;

    /** The number of active faults that cut this link. The link drops all messages while this number is positive. */
    int cuts;

    /**
     * The number of active faults that clog this link. The link holds arriving messages back while this number is
     * positive.
     */
    int clogs;

    /** The messages that a clog has held and that are not delivered yet, in order of arrival. */
    final ArrayDeque<Message> held = new ArrayDeque<>();

    /** Counts the messages in flight. Their receiver adds those that have arrived and wait for it. */
    final SendBacklog backlog = new SendBacklog();

    /** Whether the delivery of the first held message is scheduled. */
    boolean releasing;

    /** The number of resets of this link. A message that was sent before the latest reset is dropped. */
    int connection;

    // Counters, see NetworkCounters.
    long sent;
    long delivered;
    long duplicated;
    long corrupted;
    long lost;
    long overflowed;
    long heldBack;
    long cutOff;
    long reset;
    long unreceived;

    /** The time at which the last queued message departs, if the bandwidth is limited. */
    private long busyUntil;

    private long lastArrival;

    private final Draws delay;
    private final Draws loss;
    private final Draws duplicate;
    private final Draws duplicateDelay;
    private final Draws corrupt;
    private final Draws corruptWhere;

    Link(World world, int from, int to, LinkQuality quality) {
        this.from = from;
        this.to = to;
        this.quality = quality;
        delay = world.draws("net.delay", from, to);
        loss = world.draws("net.loss", from, to);
        duplicate = world.draws("net.duplicate", from, to);
        duplicateDelay = world.draws("net.duplicate-delay", from, to);
        corrupt = world.draws("net.corrupt", from, to);
        corruptWhere = world.draws("net.corrupt-where", from, to);
    }

    /** Decides the random delay and faults of the next message, using the current quality. */
    Fate next(World world) {
        long now = world.now();
        world.align(delay, now);
        world.align(loss, now);
        world.align(duplicate, now);
        world.align(duplicateDelay, now);
        world.align(corrupt, now);
        world.align(corruptWhere, now);
        long nanos = quality.latency().nanos(delay.nextDouble());
        boolean twice = duplicate.chance(quality.duplicate());
        long secondAfter = (long) (duplicateDelay.nextDouble() * (quality.duplicateNanos() + 1));
        boolean damaged = corrupt.chance(quality.corrupt());
        long where = corruptWhere.nextLong();
        return new Fate(nanos, loss.chance(quality.loss()), twice ? secondAfter : -1, damaged, where);
    }

    /** Queues a message for transmission. Returns its departure time, or −1 if the queue is full. */
    long depart(long now, int bytes) {
        long perSecond = quality.bytesPerSecond();
        if (perSecond == 0) {
            return now;
        }
        long waiting = Math.max(0, busyUntil - now);
        long own = bytes * SECOND / perSecond;
        if (waiting > 0 && quality.queueBytes() > 0 && waiting + own > quality.queueBytes() * SECOND / perSecond) {
            return -1;
        }
        busyUntil = now + waiting + own;
        return busyUntil;
    }

    /**
     * Returns the arrival time of a message that is due at the given time. The result can be later than that time if
     * the link must preserve the order of messages.
     */
    long arrival(long time) {
        if (!quality.inOrder()) {
            return time;
        }
        lastArrival = Math.max(lastArrival, time);
        return lastArrival;
    }

    NetworkCounters counters() {
        return new NetworkCounters(
                sent, delivered, duplicated, corrupted, lost, overflowed, heldBack, cutOff, reset, unreceived);
    }

    /**
     * A message that waits on a clogged link.
     *
     * @param cause the trace event of the message's arrival, if the run is traced
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Message(byte[] bytes, String label, int cause) {}

    /**
     * @param secondAfter the delay between the original and its duplicate; negative if there is no duplicate
     * @param where random bits that select the corrupted byte and its new value
     */
    record Fate(long delay, boolean isLost, long secondAfter, boolean isDamaged, long where) {}
}
