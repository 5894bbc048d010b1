package races;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** Tests that fail because of a race. {@link RacesTest} runs them and reads their reports. */
@EnabledIf(Launches.IS_LAUNCHED)
@SuppressWarnings({"NonAtomicVolatileUpdate", "WaitNotInLoop"})
class RaceSamples {
    private volatile int count;
    private volatile int version;
    private boolean isReady;

    private static void concurrently(Runnable... tasks) throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (Runnable task : tasks) {
            Thread thread = new Thread(task, "worker-" + (threads.size() + 1));
            threads.add(thread);
            thread.start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
    }

    @SimTest(seeds = 50)
    void register_after_send(Sim sim) {
        sim.server("server", RpcClient.Server.class).readyOnPort(7000);
        sim.client("caller", () -> new RpcClient("server", false).call(1));
        sim.run();
    }

    @SimTest(seeds = 50)
    void volatile_increment(Sim sim) {
        sim.client("app", () -> {
            Runnable increment = () -> count++; // cause: increment
            concurrently(increment, increment);
            assertThat(count).isEqualTo(2);
        });
        sim.run();
    }

    @SimTest(seeds = 50)
    void check_then_act_on_a_synchronized_list(Sim sim) {
        sim.client("app", () -> {
            List<String> names = Collections.synchronizedList(new ArrayList<>());
            Runnable addOnce = () -> {
                if (!names.contains("a")) {
                    names.add("a"); // cause: add once
                }
            };
            concurrently(addOnce, addOnce);
            assertThat(names).hasSize(1);
        });
        sim.run();
    }

    @SimTest(seeds = 50)
    void initialization_after_start(Sim sim) {
        sim.client("app", () -> {
            Thread worker = new Thread(() -> assertThat(isReady).isTrue(), "worker"); // cause: early read
            worker.start();
            isReady = true; // cause: late write
            worker.join();
        });
        sim.run();
    }

    private static final class Account {
        volatile long balance;
    }

    @SimTest(seeds = 50)
    void same_field_of_another_object(Sim sim) {
        sim.client("app", () -> {
            Account shared = new Account();
            Account unrelated = new Account();
            Runnable first = () -> shared.balance++; // cause: first deposit
            concurrently(first, () -> {
                unrelated.balance++;
                shared.balance++; // cause: second deposit
                unrelated.balance++;
            });
            assertThat(shared.balance).isEqualTo(2);
        });
        sim.run();
    }

    @SimTest(seeds = 50)
    void registration_after_the_check(Sim sim) {
        sim.client("app", () -> {
            AtomicBoolean isClosed = new AtomicBoolean();
            Queue<String> open = new ConcurrentLinkedQueue<>();
            Runnable register = () -> {
                if (!isClosed.get()) {
                    isReady = !isClosed.get();
                    open.add("connection"); // cause: register
                }
            };
            concurrently(register, () -> {
                if (!isClosed.get()) {
                    isClosed.set(true);
                    open.clear(); // cause: close all
                }
            });
            assertThat(open).isEmpty();
        });
        sim.run();
    }

    private static final class Key {
        private final int value;

        Key(int value) {
            this.value = value;
        }

        @Override
        public int hashCode() {
            return Objects.hash(value);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && key.value == value;
        }
    }

    @SimTest(seeds = 50)
    void removal_of_a_key_with_its_own_hash_code(Sim sim) {
        sim.client("app", () -> {
            Key key = new Key(1);
            Map<Key, String> running = new ConcurrentHashMap<>(Map.of(key, "task"));
            Runnable finish = () -> {
                count = 1;
                running.remove(key); // cause: remove
            };
            concurrently(
                    finish, () -> assertThat(count == 0 || running.isEmpty()).isTrue());
        });
        sim.run();
    }

    @SimTest(seeds = 50)
    void exact_duration(Sim sim) {
        sim.client("app", () -> {
            long[] nanos = {0};
            Runnable timed = () -> {
                long start = System.nanoTime();
                count = 1;
                nanos[0] = System.nanoTime() - start;
            };
            concurrently(timed, () -> count = 2);
            assertThat(nanos[0]).isLessThan(1_000_000);
        });
        sim.run();
    }

    @SimTest(seeds = 200)
    void one_reader_among_many_writers(Sim sim) {
        sim.client("app", () -> {
            List<Runnable> tasks = new ArrayList<>(Collections.nCopies(20, () -> {
                version = 1;
                count = 1; // cause: second write
            }));
            tasks.add(() -> assertThat(version).isLessThanOrEqualTo(count));
            concurrently(tasks.toArray(Runnable[]::new));
        });
        sim.run();
    }

    @SimTest(seeds = 50)
    void wait_without_a_loop(Sim sim) {
        sim.client("app", () -> {
            Object lock = new Object();
            synchronized (lock) {
                long start = System.nanoTime();
                lock.wait(1_000); // cause: wait
                assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(1_000_000_000);
            }
        });
        sim.run();
    }

    @SimTest(seeds = 50)
    void await_without_a_loop(Sim sim) {
        sim.client("app", () -> {
            ReentrantLock lock = new ReentrantLock();
            Condition never = lock.newCondition();
            lock.lock();
            try {
                assertThat(never.awaitNanos(1_000_000_000)).isNotPositive(); // cause: await
            } finally {
                lock.unlock();
            }
        });
        sim.run();
    }

    @SimTest(seeds = 50)
    void park_without_a_loop(Sim sim) {
        sim.client("app", () -> {
            long start = System.nanoTime();
            LockSupport.parkNanos(1_000_000_000); // cause: park
            assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(1_000_000_000);
        });
        sim.run();
    }

    @SimTest(seeds = 50)
    void locks_in_opposite_order(Sim sim) {
        sim.client("app", () -> {
            Object first = new Object();
            Object second = new Object();
            concurrently(() -> lockBoth(first, second), () -> lockBoth(second, first));
        });
        sim.run();
    }

    private void lockBoth(Object outer, Object inner) {
        synchronized (outer) {
            synchronized (inner) { // cause: inner lock
                isReady = true;
            }
        }
    }

    @SimTest(seeds = 50, interleaveFields = true)
    void array_increment(Sim sim) {
        sim.client("app", () -> {
            int[] counts = {0};
            Runnable increment = () -> counts[0]++; // cause: array
            concurrently(increment, increment);
            assertThat(counts[0]).isEqualTo(2);
        });
        sim.run();
    }

    @SimTest(seeds = 50)
    void shared_format(Sim sim) {
        sim.client("app", () -> {
            SimpleDateFormat format = new SimpleDateFormat("yyyy", Locale.ROOT);
            String[] years = new String[2];
            IntConsumer task = index -> years[index] = format.format(index * 40_000_000_000L); // cause: format
            concurrently(() -> task.accept(0), () -> task.accept(1));
            assertThat(years).containsExactly("1970", "1971");
        });
        sim.run();
    }

    @SimTest(seeds = 100, interleaveFields = true)
    void unsynchronized_set(Sim sim) {
        sim.client("app", () -> {
            Set<Integer> ids = new HashSet<>();
            concurrently(() -> ids.add(1), () -> ids.add(2)); // cause: set
            assertThat(ids).containsExactlyInAnyOrder(1, 2);
        });
        sim.run();
    }
}
