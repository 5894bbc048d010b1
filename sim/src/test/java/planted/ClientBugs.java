package planted;

import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/** Tests of clients that mishandle a failed call. Every test fails, and {@link ReportsTest} has its report. */
class ClientBugs {
    private static final Faults RESETS = Faults.of(RESET).during(ofSeconds(3));

    private static void echoServer(Sim sim) {
        sim.server("echo", () -> Lines.serve(request -> request)).readyOnPort(Lines.PORT);
    }

    @SimTest(seeds = 20)
    @SuppressWarnings("LockNotBeforeTry") // the bug of this example
    void exception_leaves_a_lock_held(Sim sim) {
        echoServer(sim);
        sim.workload("app", () -> {
                    ReentrantLock lock = new ReentrantLock();
                    return id -> {
                        lock.lock();
                        Lines.call("echo", id);
                        lock.unlock();
                    };
                })
                .threads(2);
        sim.run(RESETS);
    }

    /** Sends messages on a thread of its own, which ends at the first failure. */
    private static final class Sender {
        private final BlockingQueue<Map.Entry<String, CompletableFuture<String>>> queue = new ArrayBlockingQueue<>(999);

        Sender() {
            new Thread(this::drain, "sender").start();
        }

        String send(String message) throws Exception {
            CompletableFuture<String> response = new CompletableFuture<>();
            queue.put(Map.entry(message, response));
            return response.get(5, TimeUnit.SECONDS);
        }

        private void drain() {
            try {
                while (true) {
                    Map.Entry<String, CompletableFuture<String>> next = queue.take();
                    next.getValue().complete(Lines.call("echo", next.getKey()));
                }
            } catch (IOException | InterruptedException e) {
                System.out.println("WARN sending failed");
            }
        }
    }

    @SimTest(seeds = 20)
    void sender_ends_at_its_first_failure(Sim sim) {
        echoServer(sim);
        sim.workload("app", () -> new Sender()::send).threads(1);
        sim.run(RESETS);
    }

    /** Caches responses, but caches null after a failure. */
    private static final class Cache {
        private final Map<String, String> responses = new HashMap<>();

        int lengthOf(String key) {
            if (!responses.containsKey(key)) {
                responses.put(key, load(key));
            }
            return responses.get(key).length();
        }

        private static String load(String key) {
            try {
                return Lines.call("echo", key);
            } catch (IOException e) {
                return null;
            }
        }
    }

    @SimTest(seeds = 20)
    void failed_load_is_cached(Sim sim) {
        echoServer(sim);
        sim.workload("app", () -> new Cache()::lengthOf).threads(1);
        sim.run(RESETS);
    }

    /** The client repeats a request whose response was lost, which is harmless. Its bug is that it also counts the failed attempt. */
    @SimTest(seeds = 20)
    void harmless_retry_beside_a_wrong_count(Sim sim) {
        echoServer(sim);
        sim.client("app", client -> {
            for (int i = 0; i < 5; i++) {
                String key = "key-" + i;
                int[] stored = {0};
                client.retry(() -> {
                    stored[0]++;
                    Lines.call("echo", key);
                });
                assertThat(stored[0]).as("copies of " + key).isEqualTo(1);
            }
        });
        sim.run(RESETS);
    }
}
