package dev.ariadne.scenarios.live;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * One direction of the link between two nodes. Data that arrives while the link is cut is held back, as TCP
 * retransmission would do. It is delivered late and in order after the link heals. Thread-safe.
 */
final class ProxyLink {
    /**
     * The condition of a link.
     *
     * @param cut whether the link blocks all traffic
     * @param delayNanos the added latency
     * @param bytesPerSecond the bandwidth limit, or 0 for no limit
     */
    record Quality(boolean cut, long delayNanos, long bytesPerSecond) {
        static final Quality GOOD = new Quality(false, 0, 0);
        static final Quality CUT = new Quality(true, 0, 0);
    }

    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    private volatile Quality quality = Quality.GOOD;

    /** The time at which a bandwidth-limited link finishes transmitting the data accepted so far. */
    private long busyUntil = System.nanoTime();

    Quality quality() {
        return quality;
    }

    void set(Quality next) {
        lock.lock();
        try {
            quality = next;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Blocks until bytes that arrived at the given time have crossed the link. Waits longer if the link degrades. */
    void pass(long cameNanos, int bytes) throws InterruptedException {
        lock.lock();
        try {
            for (long left = latency(cameNanos); left > 0; left = latency(cameNanos)) {
                changed.awaitNanos(left);
            }
            if (quality.bytesPerSecond() > 0) {
                long begin = Math.max(System.nanoTime(), busyUntil);
                busyUntil = begin + TimeUnit.SECONDS.toNanos(bytes) / quality.bytesPerSecond();
                long end = busyUntil;
                while (quality.bytesPerSecond() > 0 && end - System.nanoTime() > 0) {
                    changed.awaitNanos(end - System.nanoTime());
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns the time to wait before checking the link again. */
    private long latency(long cameNanos) {
        return quality.cut() ? AGAIN_NANOS : cameNanos + quality.delayNanos() - System.nanoTime();
    }
}
