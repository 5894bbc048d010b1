package programs;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;

/** Deadlocks or stalls in one of several ways. */
final class Standstill {
    private static long turns;

    private Standstill() {}

    public static void main(String... arguments) throws InterruptedException {
        switch (arguments[0]) {
            case "queues" -> waitForEachOther();
            case "loop" -> turn();
            case "class" -> begin(() -> System.out.println(First.VALUE), () -> System.out.println(Second.VALUE));
            default -> throw new IllegalStateException("how?", new IllegalArgumentException(arguments[0]));
        }
    }

    private static void waitForEachOther() throws InterruptedException {
        BlockingQueue<String> questions = new LinkedBlockingQueue<>();
        BlockingQueue<String> answers = new LinkedBlockingQueue<>();
        Thread other = new Thread(
                () -> {
                    try {
                        questions.take();
                        answers.put("42");
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                },
                "other");
        other.start();
        answers.take();
    }

    private static void turn() {
        while (turns >= 0) {
            turns++;
        }
    }

    private static void begin(Runnable one, Runnable two) throws InterruptedException {
        Thread other = new Thread(two, "other");
        other.start();
        one.run();
        other.join();
    }

    /** Its static initializer needs that of {@code Second}, which in turn needs this class. */
    private static final class First {
        static final Integer VALUE = after(() -> Second.VALUE);
    }

    private static final class Second {
        static final Integer VALUE = after(() -> First.VALUE);
    }

    private interface Source {
        Integer get();
    }

    private static Integer after(Source source) {
        try {
            new CountDownLatch(1).await(10, java.util.concurrent.TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return source.get();
    }
}
