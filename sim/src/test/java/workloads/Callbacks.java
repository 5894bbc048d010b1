package workloads;

import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** A library that catches the assertions of its callbacks. */
public final class Callbacks {
    private Callbacks() {}

    public static void insist(Runnable action) {
        for (int i = 0; i < 2; i++) {
            if (holds(action)) {
                return;
            }
        }
        action.run();
    }

    public static void retrySlowly(Runnable action) throws InterruptedException {
        while (!holds(action)) {
            Thread.sleep(1_000_000);
        }
    }

    public static Thread retryInBackground(Runnable action) {
        Thread thread = new Thread(() -> insist(action));
        thread.start();
        return thread;
    }

    public static void retryWithNumber(IntConsumer action) {
        int[] attempts = {0};
        insist(() -> action.accept(attempts[0]++));
    }

    public static void tick(int times, Runnable action) {
        IntStream.range(0, times).forEach(any -> holds(action));
    }

    public static void dispatch(int events, IntConsumer listener) {
        IntStream.range(0, events).forEach(event -> holds(() -> listener.accept(event)));
    }

    private static boolean holds(Runnable action) {
        try {
            action.run();
            return true;
        } catch (AssertionError e) {
            return false;
        }
    }
}
