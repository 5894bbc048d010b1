package programs;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Busy loops. The argument selects one, and the program prints the number of its iterations and the milliseconds that it took. */
public final class Spinners {
    private static final AtomicBoolean STOP = new AtomicBoolean();
    private static final Queue<String> MESSAGES = new ConcurrentLinkedQueue<>();
    private static final AtomicLong COUNTER = new AtomicLong();
    private static volatile boolean isStopped;
    private static long iterations;

    private Spinners() {}

    public static void main(String[] arguments) throws InterruptedException {
        long start = System.nanoTime();
        Thread sleeper = new Thread(Spinners::stopAfterASecond);
        switch (arguments[0]) {
            case "counting" -> count();
            case "draining" -> drain();
            case "contending" -> contend(sleeper);
            default -> {
                sleeper.start();
                spin(arguments[0], sleeper);
            }
        }
        System.out.println(iterations);
        System.out.println((System.nanoTime() - start) / 1_000_000);
    }

    private static void stopAfterASecond() {
        try {
            Thread.sleep(1_000);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        STOP.set(true);
        MESSAGES.add("stop");
        synchronized (Spinners.class) {
            isStopped = true;
        }
    }

    private static void spin(String kind, Thread sleeper) {
        switch (kind) {
            case "volatile" -> {
                while (!isStopped) {
                    iterations++;
                }
            }
            case "index" -> {
                for (int i = 0; !STOP.get(); i++) {
                    iterations = i;
                }
            }
            case "break" -> {
                while (true) {
                    iterations++;
                    if (MESSAGES.poll() != null) {
                        break;
                    }
                }
            }
            case "thread" -> {
                while (sleeper.isAlive()) {
                    iterations++;
                }
            }
            case "long body" -> {
                while (!STOP.get()) {
                    for (int i = 0; i < 255; i++) {
                        COUNTER.incrementAndGet();
                    }
                    iterations++;
                }
            }
            default -> throw new IllegalArgumentException(kind);
        }
    }

    /** Two busy threads that often wait for each other's monitor. */
    private static void contend(Thread sleeper) throws InterruptedException {
        Runnable loop = () -> {
            while (!STOP.get()) {
                synchronized (STOP) {
                    iterations = COUNTER.incrementAndGet();
                }
            }
        };
        Thread other = new Thread(loop);
        sleeper.start();
        other.start();
        loop.run();
        other.join();
    }

    private static void count() {
        for (int i = 0; i < 1_000_000; i++) {
            iterations = COUNTER.get() + 1;
            COUNTER.set(iterations);
        }
    }

    private static void drain() {
        Queue<Integer> work =
                new ArrayDeque<>(IntStream.range(0, 1_000_000).boxed().toList());
        while (work.poll() != null) {
            iterations++;
        }
    }
}
