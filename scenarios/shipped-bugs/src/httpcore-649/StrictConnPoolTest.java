package org.apache.hc.core5;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.io.ModalCloseable;
import org.apache.hc.core5.pool.PoolEntry;
import org.apache.hc.core5.pool.PoolReusePolicy;
import org.apache.hc.core5.pool.StrictConnPool;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/** Three threads compete for a new, small pool with timeouts, cancellations and evictions. */
class StrictConnPoolTest {
    @SimTest(strict = true)
    void leases_are_exclusive_and_never_leak(Sim sim) {
        sim.workload("app", id -> {
                    Random random = new Random(id.hashCode());
                    Queue<Connection> opened = new ConcurrentLinkedQueue<>();
                    TimeValue timeToLive = TimeValue.ofMilliseconds(random.nextInt(3) == 0 ? 2 : 60_000);
                    try (var pool = new StrictConnPool<String, Connection>(
                            1 + random.nextInt(2),
                            1 + random.nextInt(2),
                            timeToLive,
                            random.nextBoolean() ? PoolReusePolicy.LIFO : PoolReusePolicy.FIFO,
                            null)) {
                        Callable<?> user = () -> {
                            for (int i = 0; i < 3; i++) {
                                PoolEntry<String, Connection> entry = lease(pool, random);
                                if (entry != null) use(pool, entry, opened, random);
                                switch (random.nextInt(8)) {
                                    case 0 -> pool.closeExpired();
                                    case 1 -> pool.closeIdle(TimeValue.ZERO_MILLISECONDS);
                                    case 2 -> pool.validatePendingRequests();
                                    default -> {}
                                }
                            }
                            return null;
                        };
                        concurrently(user, user, user);
                        pool.validatePendingRequests();
                        assertThat(pool.getTotalStats().getLeased())
                                .as("leased entries after all releases")
                                .isZero();
                        assertThat(pool.getTotalStats().getPending())
                                .as("pending requests after all releases")
                                .isZero();
                        concurrently(Executors.callable(() -> pool.close()), Executors.callable(pool::closeExpired));
                    }
                    assertThat(opened).as("connections of a closed pool").allMatch(connection -> connection.closed);
                })
                .threads(1);
        sim.run();
    }

    /** Returns null if the request was cancelled or exceeded a deliberately short timeout. */
    private static PoolEntry<String, Connection> lease(StrictConnPool<String, Connection> pool, Random random)
            throws Exception {
        String route = random.nextInt(3) == 0 ? "a" : "b";
        boolean expires = random.nextInt(3) == 0;
        var future = pool.lease(
                route,
                random.nextInt(4) == 0 ? "user" : null,
                expires ? Timeout.ofMilliseconds(1 + random.nextInt(2)) : Timeout.DISABLED,
                null);
        try {
            if (random.nextBoolean()) {
                try {
                    if (random.nextBoolean()) return future.get(1 + random.nextInt(2), MILLISECONDS);
                    Thread.sleep(random.nextInt(2));
                } catch (TimeoutException expected) {
                    // The caller cancels the request below, and must release the entry if the cancellation is too late.
                }
                if (future.cancel(true) || future.isCancelled()) return null;
            }
            PoolEntry<String, Connection> entry = future.get(5, SECONDS);
            assertThat(entry.getRoute()).as("route of the leased entry").isEqualTo(route);
            return entry;
        } catch (ExecutionException e) {
            if (expires && e.getCause() instanceof TimeoutException) return null;
            throw e;
        }
    }

    private static void use(
            StrictConnPool<String, Connection> pool,
            PoolEntry<String, Connection> entry,
            Queue<Connection> opened,
            Random random)
            throws InterruptedException {
        if (!entry.hasConnection()) {
            entry.assignConnection(new Connection());
            opened.add(entry.getConnection());
        }
        Connection connection = entry.getConnection();
        assertThat(connection.users.incrementAndGet())
                .as("users of one connection")
                .isOne();
        assertThat(pool.getTotalStats().getLeased()).as("leases in total").isBetween(1, pool.getMaxTotal());
        assertThat(pool.getStats(entry.getRoute()).getLeased())
                .as("leases of the route")
                .isBetween(1, pool.getDefaultMaxPerRoute());
        Thread.sleep(random.nextInt(3));
        assertThat(connection.closed).as("a leased connection is closed").isFalse();
        connection.users.decrementAndGet();
        entry.updateState(random.nextInt(4) == 0 ? "user" : null);
        entry.updateExpiry(TimeValue.ofMilliseconds(1 + random.nextInt(5)));
        pool.release(entry, random.nextInt(4) != 0);
    }

    private static final class Connection implements ModalCloseable {
        final AtomicInteger users = new AtomicInteger();
        volatile boolean closed;

        @Override
        public void close() {
            closed = true;
        }

        @Override
        public void close(CloseMode mode) {
            close();
        }
    }

    private static void concurrently(Callable<?>... calls) throws Exception {
        List<FutureTask<?>> tasks = new ArrayList<>();
        for (Callable<?> call : calls) tasks.add(new FutureTask<>(call));
        List<Thread> threads = tasks.stream().map(Thread::new).toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) thread.join();
        for (FutureTask<?> task : tasks) {
            try {
                task.get();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) throw error;
                throw e;
            }
        }
    }
}
