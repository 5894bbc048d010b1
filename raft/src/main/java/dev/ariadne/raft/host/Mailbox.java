package dev.ariadne.raft.host;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A FIFO queue for many producers and one consumer, which takes all queued items at once.
 *
 * <p>Adding an item costs one compare-and-set. The consumer is unparked only if it is sleeping, and only once. Busy
 * threads therefore never wait for a lock and rarely need a wake-up.
 */
final class Mailbox<T> {
    /**
     * How long the consumer keeps yielding and polling an empty queue before it sleeps. This is about the cost of
     * parking and unparking, so busy threads rarely sleep and an idle thread wastes almost nothing.
     */
    private static final long YIELD_NANOS = 20_000;

    /**
     * An element of the linked stack of queued items.
     *
     * @param height the number of items in the stack up to and including this one
     */
    private record Item<T>(T content, @Nullable Item<T> below, int height) {}

    private final AtomicReference<@Nullable Item<T>> newest = new AtomicReference<>();

    /**
     * The consumer's thread while it is sleeping or about to sleep. The consumer sets this just before its last check
     * of the queue, and the thread that wakes it clears it.
     */
    private final AtomicReference<@Nullable Thread> sleeper = new AtomicReference<>();

    /** Adds an item regardless of the queue length. */
    void add(T content) {
        offer(content, Integer.MAX_VALUE);
    }

    /** Adds an item, unless {@code most} items are already queued. */
    boolean offer(T content, int most) {
        boolean isIn = put(content, most);
        if (isIn) {
            wake();
        }
        return isIn;
    }

    /** Like {@link #offer}, but does not wake the consumer. */
    boolean put(T content, int most) {
        Item<T> below;
        int height;
        do {
            below = newest.get();
            height = below == null ? 0 : below.height();
            if (height >= most) {
                return false;
            }
        } while (!newest.compareAndSet(below, new Item<>(content, below, height + 1)));
        return true;
    }

    /** Wakes the consumer if it is sleeping. */
    void wake() {
        Thread asleep = sleeper.get();
        if (asleep != null && sleeper.compareAndSet(asleep, null)) {
            LockSupport.unpark(asleep);
        }
    }

    int size() {
        Item<T> top = newest.get();
        return top == null ? 0 : top.height();
    }

    /** Removes and returns all queued items, possibly none. Only one thread at a time may call this. */
    List<T> takeAll() {
        Item<T> top = newest.getAndSet(null);
        if (top == null) {
            return List.of();
        }
        List<T> contents = new ArrayList<>(top.height());
        for (Item<T> item = top; item != null; item = item.below()) {
            contents.add(item.content());
        }
        Collections.reverse(contents);
        return contents;
    }

    /**
     * Waits until an item is queued or the timeout expires. It may rarely return spuriously. Only the consumer may call
     * this.
     *
     * @throws InterruptedException if the consumer is interrupted, which must not happen
     */
    void await(long nanos) throws InterruptedException {
        if (!appears(Math.min(nanos, YIELD_NANOS))) {
            sleep(nanos);
        }
    }

    /** Like {@link #await}, but sleeps immediately, to leave the processor to other threads. */
    void sleep(long nanos) throws InterruptedException {
        sleeper.set(Thread.currentThread());
        if (newest.get() == null) {
            LockSupport.parkNanos(this, nanos);
        }
        sleeper.set(null);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /**
     * Yields until an item is queued or the time is up, and returns whether an item is queued. Only performance depends
     * on how the scheduler handles the yield.
     */
    @SuppressWarnings("ThreadPriorityCheck")
    private boolean appears(long nanos) {
        for (long start = System.nanoTime(); newest.get() == null; Thread.yield()) {
            if (System.nanoTime() - start >= nanos) {
                return false;
            }
        }
        return true;
    }
}
