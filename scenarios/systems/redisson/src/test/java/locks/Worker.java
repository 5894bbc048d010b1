package locks;

import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.ariadne.sim.harness.Client;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import locks.Holders.Holder;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisException;

/** Runs random tasks on one thread. Each task acquires the lock without a lease time, so that Redisson's watchdog renews it. */
final class Worker {
    static final String LOCK = "lock";
    private static final long QUICK_MILLIS = 200;

    enum LockType {
        PLAIN,
        FAIR,
        FENCED,
        READ_WRITE
    }

    /**
     * @param tasks the number of tasks that each worker runs while no faults occur
     * @param nests whether a holder sometimes acquires the lock again
     * @param cancels whether a task is cancelled, and so interrupted, when it exceeds a random deadline
     */
    record Settings(LockType type, long watchdogMillis, int tasks, boolean nests, boolean cancels) {}

    private final String name;
    private final RedissonClient redisson;
    private final Settings settings;
    private final Holders holders;
    private final RandomGenerator random;

    Worker(String name, RedissonClient redisson, Settings settings, Holders holders, RandomGenerator random) {
        this.name = name;
        this.redisson = redisson;
        this.settings = settings;
        this.holders = holders;
        this.random = random;
    }

    void run(Client client) throws InterruptedException {
        ExecutorService thread = Executors.newSingleThreadExecutor(task -> new Thread(task, name));
        int remaining = settings.tasks();
        while (remaining > 0) {
            // Tasks are quick during the faults, so that the faults hit many calls.
            boolean isQuick = client.faultsAreActive();
            remaining -= isQuick ? 0 : 1;
            MICROSECONDS.sleep(
                    random.nextBoolean() ? 0 : randomMicros(isQuick ? QUICK_MILLIS : settings.watchdogMillis()));
            Future<?> task = thread.submit(() -> task(isQuick));
            try {
                task.get(settings.cancels() ? randomMicros(settings.watchdogMillis()) : Long.MAX_VALUE, MICROSECONDS);
            } catch (TimeoutException e) {
                log("is cancelled");
                task.cancel(true);
            } catch (ExecutionException e) {
                if (e.getCause() instanceof AssertionError failure) {
                    throw failure;
                }
                throw new IllegalStateException(e);
            }
        }
        thread.shutdown();
    }

    private void task(boolean isQuick) {
        boolean isExclusive = settings.type() != LockType.READ_WRITE || random.nextInt(3) == 0;
        RLock lock = lock(isExclusive);
        try {
            if (!acquire(lock)) {
                return;
            }
            Holder holder = new Holder(name, isExclusive);
            try {
                log(isExclusive ? "has the lock" : "has the read lock");
                holders.enter(holder);
                nest(isExclusive);
                work(isQuick);
            } finally {
                holders.leave(holder);
                log("unlocks");
                release(lock);
            }
        } catch (RedisException | InterruptedException e) {
            log("failed: " + e);
        }
    }

    private RLock lock(boolean isExclusive) {
        return switch (settings.type()) {
            case PLAIN -> redisson.getLock(LOCK);
            case FAIR -> redisson.getFairLock(LOCK);
            case FENCED -> redisson.getFencedLock(LOCK);
            case READ_WRITE ->
                isExclusive
                        ? redisson.getReadWriteLock(LOCK).writeLock()
                        : redisson.getReadWriteLock(LOCK).readLock();
        };
    }

    private boolean acquire(RLock lock) throws InterruptedException {
        switch (random.nextInt(4)) {
            case 0 -> lock.lock();
            case 1 -> lock.lockInterruptibly();
            case 2 -> {
                return lock.tryLock();
            }
            default -> {
                return lock.tryLock(random.nextLong(1, 2 * settings.watchdogMillis()), MILLISECONDS);
            }
        }
        return true;
    }

    /** A writer may acquire either lock again, and a reader only the read lock. */
    private void nest(boolean isExclusive) {
        if (settings.nests() && random.nextInt(4) == 0) {
            boolean isInnerExclusive = isExclusive && (settings.type() != LockType.READ_WRITE || random.nextBoolean());
            RLock inner = lock(isInnerExclusive);
            inner.lock();
            try {
                log(
                        isInnerExclusive
                                ? "has the lock twice, and unlocks once"
                                : "has a nested read lock, and unlocks it");
            } finally {
                inner.unlock();
            }
        }
    }

    /** Two in five tasks depend on the watchdog, because they outlast its timeout. */
    private void work(boolean isQuick) throws InterruptedException {
        if (isQuick) {
            MICROSECONDS.sleep(randomMicros(QUICK_MILLIS));
        } else if (random.nextInt(5) < 2) {
            MILLISECONDS.sleep(settings.watchdogMillis() * random.nextInt(110, 150) / 100);
        } else if (random.nextBoolean()) {
            MICROSECONDS.sleep(randomMicros(settings.watchdogMillis()));
        }
    }

    private void release(RLock lock) {
        try {
            lock.unlock();
        } catch (IllegalMonitorStateException e) {
            throw new AssertionError(name + " lost the lock before it called unlock", e);
        }
    }

    /** Returns a log-uniformly distributed time between 100 microseconds and the limit. */
    private long randomMicros(long limitMillis) {
        return (long) (100 * StrictMath.pow(10.0 * limitMillis, random.nextDouble()));
    }

    private void log(String text) {
        System.out.println(name + " " + text);
    }
}
