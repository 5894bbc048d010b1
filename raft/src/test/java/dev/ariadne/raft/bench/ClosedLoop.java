package dev.ariadne.raft.bench;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A closed-loop load with a fixed number of outstanding proposals. Each commit immediately triggers the next proposal,
 * on the thread that reported the commit.
 */
final class ClosedLoop {
    /** The number of commits that one benchmark invocation waits for. */
    static final int CHUNK = 1 << 10;

    /** A replicated log under load. */
    interface Cluster extends AutoCloseable {
        /**
         * Proposes an entry to the leader, from any thread. The {@link ClosedLoop} is notified when the leader has
         * applied the entry.
         */
        void propose();

        @Override
        void close();
    }

    private final Semaphore chunks = new Semaphore(0);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    /** Accessed only by the leader's thread. */
    private int committed;

    private volatile boolean open = true;

    void start(Cluster cluster, int proposals) {
        for (int i = 0; i < proposals; i++) {
            cluster.propose();
        }
    }

    /** The leader has applied a proposal. */
    void committed(Cluster cluster) {
        if (++committed % CHUNK == 0) {
            chunks.release();
        }
        if (open) {
            cluster.propose();
        }
    }

    /** Reports a lost proposal, which must not happen in a benchmark. */
    void failed(Throwable why) {
        failure.compareAndSet(null, why);
    }

    /** Discards the commits that happened between measurements. */
    void forget() {
        chunks.drainPermits();
    }

    void awaitChunk() throws InterruptedException {
        if (!chunks.tryAcquire(30, TimeUnit.SECONDS) || failure.get() != null) {
            throw new IllegalStateException("no progress", failure.get());
        }
    }

    void stop() {
        open = false;
    }
}
