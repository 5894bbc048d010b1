package org.redisson;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.redis.Redis;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/** An outage or a stall can let a lock expire. A lost lock is therefore an ordinary failure, which a fault must explain. */
class ReentrantLockTest {
    private static final int WATCHDOG_MILLIS = 900;

    @SimTest(strict = true)
    void contended_locks_are_exclusive_reentrant_and_renewed(Sim sim) {
        String url = Redis.on(sim, "redis").url();
        int locks = (int) sim.pick("locks", 1, 2);
        sim.workload("app", () -> {
                    RedissonClient client = connect(url);
                    return id -> {
                        Random random = new Random(id.hashCode());
                        String name = "lock-" + random.nextInt(99) % locks;
                        use(client.getLock(name), random);
                    };
                })
                .threads(3);
        sim.run();
    }

    @SimTest(strict = true)
    void locking_and_renewal_recover_from_faults(Sim sim) {
        String url = Redis.on(sim, "redis").url();
        sim.workload("app", () -> {
                    RedissonClient client = connect(url);
                    return id -> {
                        // A retried command can acquire a lock twice, so each operation uses a new lock.
                        Random random = new Random(id.hashCode());
                        Callable<?> user = () -> use(client.getLock(id), random);
                        concurrently(user, user);
                        require(!client.getLock(id).isLocked(), "The lock must be free after the last unlock.");
                    };
                })
                .threads(2);
        sim.run(Faults.usual());
    }

    private static Void use(RLock lock, Random random) throws Exception {
        int mode = random.nextInt(7);
        switch (mode) {
            case 0 -> {
                if (!lock.tryLock(random.nextInt(5), MILLISECONDS)) return null;
            }
            case 1 -> require(lock.tryLock(30, 5, SECONDS), "A waiter must acquire the lease.");
            default -> require(lock.tryLock(30, SECONDS), "A waiter must acquire the lock.");
        }
        try {
            if (mode == 2 || mode == 3) {
                require(lock.tryLock(), "The owner must be able to reenter.");
                unlock(lock);
            }
            Thread.sleep(random.nextInt(4) == 0 ? WATCHDOG_MILLIS + 200 : random.nextInt(3));
            require(lock.getHoldCount() == 1, "The owner must hold the lock until it unlocks.");
        } finally {
            unlock(lock);
        }
        return null;
    }

    private static void unlock(RLock lock) throws IOException {
        try {
            lock.unlock();
        } catch (IllegalMonitorStateException e) {
            throw new IOException("The owner lost the lock before it unlocked.");
        }
    }

    private static void require(boolean condition, String guarantee) throws IOException {
        if (!condition) throw new IOException(guarantee);
    }

    private static RedissonClient connect(String url) {
        Config config = new Config()
                .setLockWatchdogTimeout(WATCHDOG_MILLIS)
                .setThreads(2)
                .setNettyThreads(2);
        config.useSingleServer()
                .setAddress(url)
                .setConnectionMinimumIdleSize(2)
                .setConnectionPoolSize(4)
                .setTimeout(1000)
                .setConnectTimeout(1000)
                .setRetryAttempts(1)
                .setPingConnectionInterval(5000);
        return Redisson.create(config);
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
