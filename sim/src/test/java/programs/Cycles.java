package programs;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Background threads that wait for each other in the way that the first argument names. The process stays busy meanwhile. */
@SuppressWarnings({"LockNotBeforeTry", "WaitNotInLoop"})
final class Cycles {
    private final Object monitor = new Object();
    private final Lock lock = new ReentrantLock();
    private final ReadWriteLock prices = new ReentrantReadWriteLock();

    private interface Code {
        void run() throws Exception;
    }

    private static final class Units {
        static {
            sleep(20);
            Formats.load(); // cause: units
        }

        static void load() {}
    }

    private static final class Formats {
        static {
            Units.load(); // cause: formats
        }

        static void load() {}
    }

    /** The optional second argument is the number of seconds after which a watchdog interrupts a thread. */
    public static void main(String... arguments) {
        Thread last = new Cycles().start(arguments[0]);
        if (arguments.length > 1) {
            sleep(Duration.ofSeconds(Long.parseLong(arguments[1])).toMillis());
            last.interrupt();
        }
        while (true) {
            sleep(1_000);
        }
    }

    /** Starts the threads, and returns the one that closes the cycle. */
    Thread start(String kind) {
        return switch (kind) {
            case "read lock" ->
                against(prices.readLock(), () -> prices.writeLock().lock()); // cause: read lock
            case "write lock" ->
                against(prices.writeLock(), () -> prices.readLock().lock()); // cause: write lock
            case "two readers" ->
                against(prices.readLock(), () -> prices.readLock().lock());
            case "timed lock" ->
                against(prices.readLock(), () -> prices.writeLock().tryLock(1, TimeUnit.HOURS));
            case "interruptible" -> against(lock, () -> lock.lockInterruptibly()); // cause: interruptible
            case "released read lock" -> {
                start("second", 0, () -> {
                    prices.readLock().lock();
                    sleep(3_000);
                    prices.readLock().unlock();
                });
                yield against(lock, () -> prices.writeLock().lock(), () -> {
                    prices.readLock().lock();
                    prices.readLock().unlock();
                });
            }
            case "upgrade" ->
                start("last", 0, () -> {
                    if (prices.readLock().tryLock()) {
                        prices.writeLock().lock(); // cause: upgrade
                    }
                });
            case "queued writer" -> {
                start("writer", 50, () -> prices.writeLock().lock());
                yield against(prices.readLock(), () -> prices.readLock().lock()); // cause: queued writer
            }
            case "timed queued writer" -> {
                start("writer", 50, () -> prices.writeLock().tryLock(1, TimeUnit.HOURS));
                yield against(prices.readLock(), () -> prices.readLock().lock());
            }
            case "condition" -> {
                Condition never = lock.newCondition();
                start("first", 100, () -> {
                    lock.lock();
                    enterMonitor();
                });
                yield inMonitor(0, () -> {
                    lock.lock();
                    never.await(); // cause: condition
                });
            }
            case "condition with read lock" -> {
                Condition changed = prices.writeLock().newCondition();
                start("first", 100, () -> {
                    prices.writeLock().lock();
                    changed.signal();
                    prices.writeLock().unlock();
                });
                yield start("last", 0, () -> {
                    prices.writeLock().lock();
                    prices.readLock().lock();
                    changed.await();
                });
            }
            case "wait" -> {
                start("last", 100, () -> {
                    synchronized (monitor) {
                        lock.lock(); // cause: wait
                    }
                });
                yield start("first", 0, () -> {
                    lock.lock();
                    synchronized (monitor) {
                        while (true) {
                            monitor.wait();
                        }
                    }
                });
            }
            case "join" -> {
                Thread first = start("first", 100, this::enterMonitor);
                yield inMonitor(0, () -> first.join()); // cause: join
            }
            case "timed join" -> {
                Thread first = start("first", 100, this::enterMonitor);
                yield inMonitor(0, () -> first.join(3_000_000));
            }
            case "own join" -> start("last", 0, () -> Thread.currentThread().join());
            case "future" -> {
                FutureTask<?> task = new FutureTask<>(this::enterMonitor, null);
                start("first", 100, task::run);
                yield inMonitor(0, () -> task.get()); // cause: future
            }
            case "initializers" -> {
                start("first", 0, () -> Units.load());
                yield start("last", 10, () -> Formats.load());
            }
            default -> throw new IllegalArgumentException(kind);
        };
    }

    /** Lets the first thread hold a lock and need the monitor, while the last thread waits inside that monitor. */
    private Thread against(Lock held, Code wait) {
        return against(held, wait, () -> {});
    }

    private Thread against(Lock held, Code wait, Code before) {
        start("first", 0, () -> {
            before.run();
            held.lock();
            sleep(200);
            enterMonitor();
        });
        return inMonitor(100, wait);
    }

    private Thread inMonitor(long delayMillis, Code code) {
        return start("last", delayMillis, () -> {
            synchronized (monitor) {
                code.run();
            }
        });
    }

    private void enterMonitor() {
        synchronized (monitor) { // cause: monitor
            System.out.println("entered");
        }
    }

    private static Thread start(String name, long delayMillis, Code code) {
        Thread thread = new Thread(
                () -> {
                    try {
                        sleep(delayMillis);
                        code.run();
                    } catch (Exception e) {
                        System.out.println(e);
                    }
                },
                name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
