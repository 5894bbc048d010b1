package programs;

import static programs.Cases.tell;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Exchanger;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Phaser;
import java.util.concurrent.RecursiveTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.StampedLock;
import java.util.stream.IntStream;

/** Prints the outcomes of thread operations that behave the same on every JVM. */
public final class ThreadCases {
    private static final ThreadLocal<String> LOCAL = ThreadLocal.withInitial(() -> "fresh");
    private static final InheritableThreadLocal<String> INHERITED = new InheritableThreadLocal<>();
    private static final Executor NEW_THREAD = task -> new Thread(task).start();

    private ThreadCases() {}

    public static void main(String[] arguments) throws Exception {
        states();
        handlers();
        LOCAL.set("main's");
        INHERITED.set("main's");
        tell("locals", CompletableFuture.supplyAsync(LOCAL::get, NEW_THREAD)::get);
        tell("inherited", CompletableFuture.supplyAsync(INHERITED::get, NEW_THREAD)::get);
        together();
        tell(
                "timeout",
                () -> new CompletableFuture<String>()
                        .orTimeout(50, TimeUnit.MILLISECONDS)
                        .get());
        tell(
                "on timeout",
                () -> new CompletableFuture<String>()
                        .completeOnTimeout("late", 50, TimeUnit.MILLISECONDS)
                        .get());
        tell(
                "delayed",
                () -> CompletableFuture.supplyAsync(
                                () -> "later", CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS))
                        .get());
        tell("fork and join", () -> new ForkJoinPool(3).invoke(new Fibonacci(12)));
        tell("parallel", () -> IntStream.range(0, 10_000).parallel().sum());
        tell("rate", ThreadCases::rate);
        tell("beans", () -> ManagementFactory.getPlatformMBeanServer().getDefaultDomain());
        tell("published", ThreadCases::publish);
        ConcurrentSkipListMap<Integer, Integer> map = new ConcurrentSkipListMap<>();
        IntStream.range(0, 100).parallel().forEach(i -> map.put(i, i));
        tell("skip list", () -> map.firstKey() + " to " + map.lastKey());
    }

    private static void states() throws InterruptedException {
        Thread parked = daemon("parked", LockSupport::park);
        Thread sleeping = daemon("sleeping", () -> sleep(60_000));
        tell("before", parked::getState);
        parked.start();
        sleeping.start();
        Object lock = new Object();
        Thread blocked = daemon("blocked", () -> {
            synchronized (lock) {
                sleep(1);
            }
        });
        synchronized (lock) {
            blocked.start();
            sleep(300);
            tell("states", () -> List.of(parked.getState(), sleeping.getState(), blocked.getState()));
            tell("places", () -> List.of(place(parked), place(sleeping)));
            tell("mine", () -> place(Thread.currentThread()));
        }
        blocked.join();
        tell("after", blocked::getState);
        tell("there", () -> Thread.getAllStackTraces().keySet().containsAll(List.of(parked, sleeping)));
        sleeping.interrupt();
        sleeping.join(10_000);
        tell("interrupted", sleeping::isAlive);
    }

    private static Thread daemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /** Returns the method of this program that a thread is executing. */
    private static String place(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .filter(frame -> frame.getClassName().equals(ThreadCases.class.getName()))
                .map(StackTraceElement::getMethodName)
                .filter(method -> !method.equals("place"))
                .findFirst()
                .orElse("");
    }

    private static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void handlers() throws InterruptedException {
        Thread failing = new Thread(() -> {
            throw new IllegalStateException("its own");
        });
        failing.setUncaughtExceptionHandler((thread, thrown) -> System.out.println("handler: " + thrown));
        failing.start();
        failing.join();
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> System.out.println("default: " + thrown));
        Thread other = new Thread(() -> {
            throw new IllegalStateException("any");
        });
        other.start();
        other.join();
    }

    private static void together() throws Exception {
        Phaser phaser = new Phaser(2);
        new Thread(phaser::arriveAndAwaitAdvance).start();
        tell("phase", phaser::arriveAndAwaitAdvance);
        Exchanger<String> exchanger = new Exchanger<>();
        CompletableFuture<String> other = CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return exchanger.exchange("b");
                    } catch (InterruptedException e) {
                        return "";
                    }
                },
                NEW_THREAD);
        tell("exchanged", () -> exchanger.exchange("a") + other.get());
        StampedLock lock = new StampedLock();
        long stamp = lock.writeLock();
        CompletableFuture<Boolean> reader = CompletableFuture.supplyAsync(
                () -> {
                    lock.unlockRead(lock.readLock());
                    return true;
                },
                NEW_THREAD);
        lock.unlockWrite(stamp);
        tell("read", reader::get);
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private static boolean rate() throws InterruptedException {
        ScheduledExecutorService executor = new ScheduledThreadPoolExecutor(1);
        CountDownLatch runs = new CountDownLatch(3);
        executor.scheduleAtFixedRate(runs::countDown, 0, 100, TimeUnit.MILLISECONDS);
        runs.await();
        executor.shutdown();
        return executor.awaitTermination(1, TimeUnit.MINUTES);
    }

    private static int publish() throws Exception {
        AtomicInteger sum = new AtomicInteger();
        CompletableFuture<Void> consumed;
        try (SubmissionPublisher<Integer> publisher = new SubmissionPublisher<>()) {
            consumed = publisher.consume(sum::addAndGet);
            IntStream.range(0, 10).forEach(publisher::submit);
        }
        consumed.get();
        return sum.get();
    }

    private static final class Fibonacci extends RecursiveTask<Integer> {
        private static final long serialVersionUID = 1;

        private final int number;

        Fibonacci(int number) {
            this.number = number;
        }

        @Override
        protected Integer compute() {
            if (number < 2) {
                return number;
            }
            Fibonacci first = new Fibonacci(number - 1);
            first.fork();
            return new Fibonacci(number - 2).compute() + first.join();
        }
    }
}
