package planted;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Queues;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Failing runs in which threads deadlock or die. {@link CausesTest} checks their explanations. */
@SuppressWarnings("LockNotBeforeTry") // the locks are never released
class ThreadBugs {
    void locks_on_an_executor(Sim sim) {
        sim.server("app", () -> {
            Lock cache = new ReentrantLock();
            Lock index = new ReentrantReadWriteLock().writeLock();
            Callable<Void> one = () -> {
                cache.lock(); // cause: cache held
                Thread.sleep(10);
                index.lock(); // cause: index wanted
                return null;
            };
            Callable<Void> other = () -> {
                index.lock(); // cause: index held
                Thread.sleep(10);
                cache.lock(); // cause: cache wanted
                return null;
            };
            Executors.newFixedThreadPool(2).invokeAll(List.of(one, other));
        });
        sim.runFor(ofSeconds(1));
    }

    void monitors_of_a_library(Sim sim) {
        sim.server("app", () -> {
            Queue<String> first = Queues.synchronizedQueue(new ArrayDeque<>(List.of("a")));
            Queue<String> second = Queues.synchronizedQueue(new ArrayDeque<>(List.of("b")));
            Callable<Boolean> one = () -> first.removeIf(each -> isInLater(second, each)); // cause: first held
            Callable<Boolean> other = () -> second.removeIf(each -> isInLater(first, each)); // cause: second held
            Executors.newFixedThreadPool(2).invokeAll(List.of(one, other));
        });
        sim.runFor(ofSeconds(1));
    }

    private static boolean isInLater(Queue<String> queue, String element) {
        Uninterruptibles.sleepUninterruptibly(ofSeconds(1).dividedBy(10));
        return queue.contains(element); // cause: queue wanted
    }

    void lock_of_an_ended_thread(Sim sim) {
        sim.server("app", () -> {
            Lock lock = new ReentrantLock();
            Thread loader = new Thread(() -> lock.lock(), "loader"); // cause: leaked
            loader.start();
            loader.join();
            lock.lock(); // cause: blocked
        });
        sim.runFor(ofSeconds(1));
    }

    void task_waits_for_its_own_executor(Sim sim) {
        sim.server("app", () -> {
            ExecutorService pool = Executors.newSingleThreadExecutor();
            Callable<Integer> outer = () -> pool.submit(() -> 1).get(); // cause: nested
            pool.submit(outer).get();
        });
        sim.runFor(ofSeconds(1));
    }

    void exit_after_a_logged_error(Sim sim) {
        sim.server("app", Exits.class);
        sim.awaitReady();
    }

    /** Needs a file that does not exist. */
    public static final class Exits {
        private Exits() {}

        @SuppressWarnings("CatchAndPrintStackTrace") // as many programs do
        public static void main(String[] arguments) {
            try {
                System.out.println(Files.readString(Path.of("license.key")));
            } catch (IOException e) {
                e.printStackTrace();
                System.exit(3); // cause: exit
            }
        }
    }

    void background_thread_dies(Sim sim) {
        Machine app = sim.server("app", Indexer.class);
        sim.runFor(ofSeconds(1));
        assertThat(app.list("/")).contains("index");
    }

    /** Builds an index in the background. */
    public static final class Indexer {
        private Indexer() {}

        public static void main(String[] arguments) throws InterruptedException {
            Executors.newCachedThreadPool().execute(() -> System.out.println(arguments[0])); // cause: thread
            Thread.sleep(10_000);
        }
    }
}
