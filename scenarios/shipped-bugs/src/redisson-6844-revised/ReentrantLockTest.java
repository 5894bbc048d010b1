package org.redisson;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.redis.Redis;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisException;
import org.redisson.config.Config;

class ReentrantLockTest {
    private static final int WATCHDOG_MILLIS = 900;
    private static final long OWNER = 1_000_001;
    private static final long WAITER = 1_000_002;
    private static final long IMPATIENT = 1_000_003;

    /** The long timeouts keep a stall from failing a command, and keep the lock's expiry from hiding a lost notification. */
    @SimTest(strict = true)
    void unlock_wakes_a_waiter(Sim sim) {
        String url = Redis.on(sim, "redis").url();
        sim.workload("app", () -> {
                    RedissonClient client = connect(url, 600_000, 600_000);
                    return id -> {
                        SplittableRandom random = new SplittableRandom(id.hashCode());
                        RLock lock = client.getLock(id);
                        lock.lockAsync(OWNER).get();
                        boolean timed = random.nextBoolean();
                        CompletableFuture<?> rival = lock.tryLockAsync(
                                        timed ? 1 + random.nextInt(5) : 500_000, -1, MILLISECONDS, IMPATIENT)
                                .thenCompose(held ->
                                        held ? lock.unlockAsync(IMPATIENT) : CompletableFuture.completedFuture(null))
                                .toCompletableFuture();
                        Thread.sleep(random.nextInt(3));
                        CompletableFuture<?> waiter = lock.lockAsync(WAITER)
                                .thenCompose(held -> lock.unlockAsync(WAITER))
                                .toCompletableFuture();
                        Thread.sleep(random.nextInt(4));
                        if (random.nextInt(4) == 0) lock.forceUnlock();
                        else lock.unlockAsync(OWNER).get();
                        CompletableFuture<Void> both = CompletableFuture.allOf(rival, waiter);
                        if (timed)
                            assertThat(both)
                                    .as("handover while another waiter times out")
                                    .succeedsWithin(100, SECONDS);
                        else assertThat(both).as("handover to both waiters").succeedsWithin(100, SECONDS);
                    };
                })
                .threads(1);
        sim.run();
    }

    @SimTest(strict = true)
    void only_held_locks_are_renewed(Sim sim) {
        Redis redis = Redis.on(sim, "redis");
        sim.workload("app", () -> {
                    RedissonClient client = connect(redis.url(), WATCHDOG_MILLIS, 1000);
                    return id -> {
                        SplittableRandom random = new SplittableRandom(id.hashCode());
                        RLock first = client.getLock("lock-" + id);
                        RLock second = random.nextBoolean() ? first : client.getLock("lock-next-" + id);
                        first.lockAsync(OWNER).get();
                        if (random.nextBoolean()) Thread.sleep(WATCHDOG_MILLIS / 3 + random.nextInt(100));
                        Future<Void> release = first.unlockAsync(OWNER);
                        second.lock();
                        Thread.sleep(WATCHDOG_MILLIS + 100);
                        if (!unlock(second)) throw new IOException("The lock expired although its owner held it.");
                        release.get();
                    };
                })
                .threads(1)
                .expecting(IllegalMonitorStateException.class);
        sim.run(Faults.usual().during(ofSeconds(10)));
        sim.runFor(ofSeconds(10));
        assertThat((Object) redis.command("KEYS", "lock-*"))
                .asString()
                .as("locks after the last unlock")
                .doesNotContain("lock-");
    }

    @SimTest(strict = true)
    void abandoned_attempts_leave_the_lock_available(Sim sim) {
        Redis redis = Redis.on(sim, "redis");
        boolean cancels = sim.pick("cancels", 0, 1) == 1;
        sim.workload("app", () -> {
                    RedissonClient client = connect(redis.url(), WATCHDOG_MILLIS, 600_000);
                    return id -> {
                        SplittableRandom random = new SplittableRandom(id.hashCode());
                        RLock lock = client.getLock(id);
                        if (random.nextBoolean())
                            lock.lockAsync(3, MILLISECONDS, OWNER).get();
                        if (cancels) {
                            Future<?> attempt =
                                    random.nextBoolean() ? lock.lockAsync() : lock.tryLockAsync(500, SECONDS);
                            Thread.sleep(random.nextInt(5));
                            if (!attempt.cancel(true)) unlock(lock);
                            assertThat(lock.tryLockAsync(100, 1, SECONDS, WAITER)
                                            .get())
                                    .as("acquisition after a cancellation")
                                    .isTrue();
                        } else {
                            interruptAttempt(lock, random.nextInt(5));
                            assertThat(lock.tryLock(100, 1, SECONDS))
                                    .as("acquisition after an interrupt")
                                    .isTrue();
                        }
                    };
                })
                .threads(1)
                .expecting(IllegalMonitorStateException.class);
        sim.run();
    }

    private static void interruptAttempt(RLock lock, int delayMillis) throws Exception {
        FutureTask<Boolean> attempt = new FutureTask<>(() -> {
            try {
                lock.lockInterruptibly();
                return true;
            } catch (InterruptedException | RedisException e) {
                return false;
            }
        });
        Thread thread = new Thread(attempt);
        thread.start();
        Thread.sleep(delayMillis);
        thread.interrupt();
        if (attempt.get()) lock.unlockAsync(thread.getId()).get();
    }

    /** Returns false if the lock has expired, which an outage or a stall can cause. */
    private static boolean unlock(RLock lock) {
        try {
            lock.unlock();
            return true;
        } catch (IllegalMonitorStateException e) {
            return false;
        }
    }

    private static RedissonClient connect(String url, int watchdogMillis, int timeoutMillis) {
        Config config = new Config()
                .setLockWatchdogTimeout(watchdogMillis)
                .setThreads(2)
                .setNettyThreads(3);
        config.useSingleServer()
                .setAddress(url)
                .setConnectionMinimumIdleSize(2)
                .setConnectionPoolSize(2)
                .setTimeout(timeoutMillis)
                .setConnectTimeout(timeoutMillis)
                .setSubscriptionTimeout(5 * timeoutMillis)
                .setRetryAttempts(timeoutMillis / 1000)
                .setPingConnectionInterval(5 * timeoutMillis);
        return Redisson.create(config);
    }
}
