package existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ordinary tests, which {@link ExistingTestsTest} runs with {@code sim.all}. Most of them fail or take very long on the real JVM. */
final class Examples {
    private Examples() {}

    static boolean isOnMachine() {
        return "Ariadne".equals(System.getProperty("java.vendor"));
    }

    static class Passing {
        @Test
        @Tag("slow")
        void waits_for_ten_minutes() throws InterruptedException {
            assertThat(isOnMachine()).isTrue();
            assertThat(new CountDownLatch(1).await(10, TimeUnit.MINUTES)).isFalse();
        }

        @Test
        void retrieves_the_failure_of_a_task() {
            Runnable failing = () -> assertThat(1).isZero();
            assertThat(CompletableFuture.runAsync(failing)
                            .handle((value, thrown) -> 1)
                            .join())
                    .isOne();
        }

        @ParameterizedTest
        @ValueSource(ints = {1, 2})
        void skips_an_argument(int number) {
            assumeTrue(number == 1, "only the first");
        }

        @Test
        @Disabled("an example of a disabled test")
        void disabled() {}

        @SimTest(seeds = 1)
        void simulated_already(Sim sim) {
            assertThat(sim.call(Examples::isOnMachine)).isTrue();
        }
    }

    static class Properties {
        @Property(tries = 10)
        void runs_on_a_machine(@ForAll int any) {
            assertThat(isOnMachine()).isTrue();
        }
    }

    static class Surroundings {
        @Test
        void sees_the_build() {
            assertThat(System.getProperty("existing.flavor")).isEqualTo("mint");
            assertThat(System.getenv("PATH")).isEqualTo(System.getProperty("existing.path"));
            assertThat(Runtime.getRuntime().availableProcessors()).isEqualTo(7);
        }

        @Test
        void changes_the_project() throws Exception {
            Path folder = Path.of(System.getProperty("existing.folder"));
            assertThat(folder).isRelative();
            Files.writeString(folder.resolve("kept.txt"), " and more", StandardOpenOption.APPEND);
            Files.delete(folder.resolve("deleted.txt"));
            Files.writeString(folder.resolve("created.txt"), "new");
            assertThat(folder.resolve("nested").toFile().mkdir()).isFalse();
            assertThat(folder.resolve("nested").toFile().renameTo(new File(folder + "/moved")))
                    .isTrue();

            assertThat(Files.readString(folder.resolve("kept.txt"))).isEqualTo("real and more");
            assertThat(Files.readString(folder.resolve("moved/inner.txt"))).isEqualTo("real");
            assertThat(folder.resolve("nested/inner.txt")).doesNotExist();
            assertThat(folder.toFile().list()).containsExactly("created.txt", "kept.txt", "moved");
        }
    }

    static class Racy {
        private final AtomicInteger total = new AtomicInteger();

        @Test
        void counts_both_threads() throws InterruptedException {
            Thread other = new Thread(this::increment);
            other.start();
            increment();
            other.join();
            assertThat(total).hasValue(2);
        }

        private void increment() {
            int seen = total.get();
            total.set(seen + 1);
        }
    }

    static class Impatient {
        @Test
        void expects_an_answer_in_100_ms() throws InterruptedException {
            CountDownLatch answered = new CountDownLatch(1);
            new Thread(answered::countDown).start();
            assertThat(answered.await(100, TimeUnit.MILLISECONDS)).isTrue();
        }
    }

    static class Polling {
        private final AtomicInteger errors = new AtomicInteger();
        private final AtomicInteger workers = new AtomicInteger(1);

        @Test
        void expects_the_worker_to_stop_with_its_error() throws InterruptedException {
            Thread worker = new Thread(this::work, "worker");
            worker.start();
            while (errors.get() == 0) {
                Thread.sleep(100);
            }
            assertThat(workers.get()).isZero();
        }

        private void work() {
            Uninterruptibles.sleepUninterruptibly(50, TimeUnit.MILLISECONDS);
            errors.incrementAndGet();
            workers.decrementAndGet();
        }
    }

    static class Unguarded {
        private final Object lock = new Object();
        private boolean isDone;

        @Test
        @SuppressWarnings("WaitNotInLoop") // the bug of this example
        void waits_without_a_loop() throws InterruptedException {
            synchronized (lock) {
                new Thread(this::finish).start();
                lock.wait();
                assertThat(isDone).isTrue();
            }
        }

        private void finish() {
            Uninterruptibles.sleepUninterruptibly(10, TimeUnit.SECONDS);
            synchronized (lock) {
                isDone = true;
                lock.notifyAll();
            }
        }
    }

    static class EarlyClient {
        @Test
        void connects_to_a_new_server() throws InterruptedException {
            new Thread(EarlyClient::serve, "server").start();
            Thread.sleep(1);
            AtomicInteger connections = new AtomicInteger();
            Thread client = new Thread(() -> connect(connections), "client");
            client.start();
            client.join();
            assertThat(connections).hasValue(1);
        }

        private static void serve() {
            try (ServerSocket server = new ServerSocket(7000)) {
                server.accept().close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static void connect(AtomicInteger connections) {
            try {
                new Socket("localhost", 7000).close();
                connections.incrementAndGet();
            } catch (IOException e) {
                throw new AssertionError("no server", e);
            }
        }
    }

    static class LateWorker {
        private volatile boolean isDone;

        @Test
        @SuppressWarnings("ThreadPriorityCheck") // the bug of this example
        void expects_the_worker_to_have_run() {
            new Thread(() -> isDone = true).start();
            Thread.yield();
            assertThat(isDone).isTrue();
        }
    }
}
