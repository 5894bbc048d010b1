package existing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests that pass on a plain JVM. Those whose names end with "bug" have a failure that they do not notice. */
final class Unnoticed {
    private Unnoticed() {}

    private static void firstOf(List<String> list) {
        assertThat(list.get(0)).isNotEmpty();
    }

    private static void inThread(Runnable code) throws InterruptedException {
        Thread thread = new Thread(code);
        thread.start();
        thread.join();
    }

    private static void inTask(Runnable code) throws InterruptedException {
        ExecutorService pool = Executors.newSingleThreadExecutor();
        var unused = pool.submit(code);
        pool.shutdown();
        assertThat(pool.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Kinds {
        @Test
        void a_assertion_in_a_task_bug() throws InterruptedException {
            inTask(() -> assertThat(1).isZero());
        }

        @Test
        void b_dead_thread_bug() throws InterruptedException {
            inThread(() -> firstOf(new ArrayList<>()));
        }

        @Test
        void c_same_dead_thread_bug() throws InterruptedException {
            b_dead_thread_bug();
        }

        @Test
        void d_periodic_task_bug() throws InterruptedException {
            ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
            var unused = timer.scheduleAtFixedRate(() -> firstOf(new ArrayList<>()), 1, 1, TimeUnit.SECONDS);
            Thread.sleep(5_000);
        }

        @Test
        void e_expected_exception() throws InterruptedException {
            CompletableFuture<Throwable> received = new CompletableFuture<>();
            Thread thread = new Thread(() -> {
                throw new IllegalStateException("expected");
            });
            thread.setUncaughtExceptionHandler((ended, thrown) -> received.complete(thrown));
            thread.start();
            thread.join();
            assertThat(received.join()).hasMessage("expected");
        }
    }

    static class Twice {
        @Test
        void fails_in_two_threads() throws InterruptedException {
            inThread(() -> assertThat("first").isEmpty());
            inTask(() -> assertThat("second").isEmpty());
        }
    }

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class LateThread {
        @Test
        void a_earlier() {}

        @Test
        void b_leaves_a_task_bug() {
            CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS).execute(() -> firstOf(new ArrayList<>()));
        }

        @Test
        void c_short() throws InterruptedException {
            Thread.sleep(1_000);
        }

        @Test
        void d_long() throws InterruptedException {
            Thread.sleep(60_000);
        }
    }

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class SharedThread {
        private static volatile List<String> shared = List.of("first");
        private static volatile boolean isOver;

        @BeforeAll
        static void startPoller() {
            new Thread(SharedThread::poll).start();
        }

        private static void poll() {
            while (!isOver) {
                firstOf(shared);
                LockSupport.parkNanos(1_000_000_000);
            }
        }

        @AfterAll
        static void stopPoller() {
            isOver = true;
        }

        @Test
        void a_earlier() throws InterruptedException {
            Thread.sleep(5_000);
        }

        @Test
        void b_breaks_the_poller_bug() {
            shared = new ArrayList<>();
        }

        @Test
        void c_later() throws InterruptedException {
            Thread.sleep(5_000);
        }
    }
}
