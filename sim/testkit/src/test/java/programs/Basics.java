package programs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.TimerTask;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;

/** An ordinary multithreaded program that prints its observations. */
public final class Basics {
    private static final List<String> ORDER = new ArrayList<>();
    private static int counter;

    private Basics() {}

    public static void main(String[] arguments) throws Exception {
        long begun = System.nanoTime();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            int id = i;
            Thread thread = new Thread(() -> count(id));
            thread.start();
            threads.add(thread);
        }
        for (Thread thread : threads) {
            thread.join();
        }
        System.out.println(counter + " " + ORDER);
        Thread.sleep(1_000);
        System.out.println(
                "slept " + (System.nanoTime() - begun) / 1_000_000 + " ms, it is " + java.time.Instant.now());
        ArrayBlockingQueue<Integer> queue = new ArrayBlockingQueue<>(2);
        ExecutorService pool = Executors.newFixedThreadPool(3);
        pool.execute(() -> IntStream.range(0, 5).forEach(i -> put(queue, i)));
        int sum = 0;
        for (int i = 0; i < 5; i++) {
            sum += queue.take();
        }
        pool.shutdown();
        System.out.println("sum " + sum + ", ended " + pool.awaitTermination(1, TimeUnit.SECONDS));
        CountDownLatch rang = new CountDownLatch(2);
        Timer timer = new Timer(true);
        timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        rang.countDown();
                    }
                },
                10,
                10);
        rang.await();
        System.out.println("future "
                + CompletableFuture.supplyAsync(() -> 6)
                        .thenCombineAsync(CompletableFuture.supplyAsync(() -> 7), (a, b) -> a * b)
                        .get()
                + " parallel "
                + IntStream.range(0, 10_000)
                        .parallel()
                        .mapToObj(i -> Thread.currentThread().getName())
                        .distinct()
                        .sorted()
                        .toList());
        System.out.println(new Random().nextInt() + " " + UUID.randomUUID() + " " + Math.random() + " "
                + java.util.concurrent.ThreadLocalRandom.current().nextInt() + " " + new SplittableRandom().nextInt());
        List<Integer> shuffled = new ArrayList<>(List.of(1, 2, 3, 4, 5, 6, 7, 8, 9));
        Collections.shuffle(shuffled);
        System.out.println(shuffled);
        Map<Object, Integer> byIdentity = new HashMap<>();
        for (int i = 0; i < 10; i++) {
            byIdentity.put(new Object(), i);
        }
        System.out.println(byIdentity.values() + " " + Set.of("a", "b", "c", "d") + " " + new Object().hashCode());
        Map<String, Integer> map = new ConcurrentHashMap<>();
        ORDER.add("" + map.computeIfAbsent("x", k -> 1));
        new Thread(() -> map.put("y", 2)).start();
        ReentrantLock lock = new ReentrantLock();
        lock.lock();
        Thread blocked = new Thread(() -> {
            try {
                lock.lockInterruptibly();
            } catch (InterruptedException e) {
                System.out.println("interrupted " + Thread.currentThread());
            }
        });
        blocked.start();
        Thread.sleep(1);
        blocked.interrupt();
        blocked.join();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("hook")));
    }

    private static void put(ArrayBlockingQueue<Integer> queue, int value) {
        try {
            queue.put(value);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void count(int id) {
        for (int i = 0; i < 100; i++) {
            synchronized (ORDER) {
                counter++;
                if (i % 50 == 0) {
                    ORDER.add(id + "." + i);
                }
            }
        }
    }
}
