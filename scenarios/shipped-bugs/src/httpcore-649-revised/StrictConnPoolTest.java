package org.apache.hc.core5;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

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
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.io.ModalCloseable;
import org.apache.hc.core5.pool.PoolEntry;
import org.apache.hc.core5.pool.StrictConnPool;
import org.apache.hc.core5.util.Timeout;

/** Each operation races a lease against other calls on a new pool whose only entry is in use. */
class StrictConnPoolTest {
    @SimTest(strict = true)
    void a_lease_that_times_out_does_not_keep_an_entry(Sim sim) {
        sim.workload("app", id -> {
                    Random random = new Random();
                    try (var pool = new StrictConnPool<String, Connection>(1, 1)) {
                        var first = connect(pool);
                        concurrently(
                                () -> {
                                    try {
                                        pool.release(pool.lease("a", null).get(2, MILLISECONDS), true);
                                    } catch (TimeoutException expected) {
                                        // The caller has no entry to release.
                                    }
                                    return null;
                                },
                                () -> {
                                    Thread.sleep(1 + random.nextInt(3));
                                    pool.release(first, random.nextBoolean());
                                    return null;
                                });
                        assertThat(pool.getTotalStats().getLeased())
                                .as("leased entries after a timeout or release")
                                .isZero();
                    }
                })
                .threads(1);
        sim.run();
    }

    @SimTest(strict = true)
    void interrupts_and_maintenance_do_not_strand_a_request(Sim sim) {
        sim.workload("app", id -> {
                    Random random = new Random();
                    try (var pool = new StrictConnPool<String, Connection>(1, 1)) {
                        var first = connect(pool);
                        Queue<Future<PoolEntry<String, Connection>>> requests = new ConcurrentLinkedQueue<>();
                        Callable<?> request = () -> {
                            if (random.nextInt(4) == 0) Thread.currentThread().interrupt();
                            Timeout timeout = random.nextBoolean() ? Timeout.ONE_MILLISECOND : Timeout.DISABLED;
                            return requests.add(pool.lease(random.nextBoolean() ? "a" : "b", null, timeout, null));
                        };
                        concurrently(request, request, Executors.callable(() -> {
                            pool.enumLeased(entry -> {});
                            pool.release(first, true);
                            pool.enumAvailable(entry -> entry.discardConnection(CloseMode.IMMEDIATE));
                        }));
                        while (!requests.isEmpty()) {
                            var done = requests.stream().filter(Future::isDone).findFirst();
                            assertThat(done)
                                    .as("a completed request when no caller holds an entry")
                                    .isPresent();
                            requests.remove(done.get());
                            try {
                                if (!done.get().isCancelled())
                                    pool.release(done.get().get(), false);
                            } catch (ExecutionException e) {
                                assertThat(e).as("failure of a request").hasCauseInstanceOf(TimeoutException.class);
                            }
                        }
                        assertThat(pool.getTotalStats().getLeased())
                                .as("leased entries after all releases")
                                .isZero();
                    }
                })
                .threads(1);
        sim.run();
    }

    @SimTest(strict = true)
    void closing_during_a_release_closes_the_connection(Sim sim) {
        sim.workload("app", id -> {
                    var pool = new StrictConnPool<String, Connection>(1, 1);
                    var first = connect(pool);
                    Connection connection = first.getConnection();
                    pool.lease("a", null);
                    concurrently(
                            Executors.callable(() -> pool.close()),
                            Executors.callable(() -> assertThatCode(() -> pool.release(first, true))
                                    .as("release during close")
                                    .doesNotThrowAnyException()));
                    assertThat(connection.closed)
                            .as("the pool has closed its connection")
                            .isTrue();
                    assertThat(pool.getTotalStats().getLeased())
                            .as("leased entries of a closed pool")
                            .isZero();
                })
                .threads(1);
        sim.run();
    }

    private static PoolEntry<String, Connection> connect(StrictConnPool<String, Connection> pool) throws Exception {
        var entry = pool.lease("a", null).get();
        entry.assignConnection(new Connection());
        return entry;
    }

    private static final class Connection implements ModalCloseable {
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
