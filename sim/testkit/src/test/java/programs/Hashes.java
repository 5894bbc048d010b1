package programs;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Prints the hash table order of objects whose identity hashes other code may already have requested. */
public final class Hashes {
    private static final AtomicInteger COUNT = new AtomicInteger();

    private Hashes() {}

    public static void main(String[] arguments) throws InterruptedException {
        order("untouched", Object::new);
        order("locked", () -> {
            Object lock = new Object();
            synchronized (lock) {
                COUNT.incrementAndGet();
            }
            return lock;
        });
        order("notified", () -> {
            Object lock = new Object();
            synchronized (lock) {
                lock.notifyAll();
            }
            return lock;
        });
        order("started", () -> {
            Thread thread = new Thread(COUNT::incrementAndGet);
            thread.start();
            return thread;
        });
        order("hooks", () -> {
            Thread thread = new Thread(COUNT::incrementAndGet);
            Runtime.getRuntime().addShutdownHook(thread);
            return thread;
        });
        int digest = 0;
        for (int i = 0; i < 300; i++) { // the JVM locks the object of a real thread that is ending
            Thread thread = new Thread(COUNT::incrementAndGet);
            thread.start();
            thread.join();
            digest = 31 * digest + thread.hashCode();
        }
        System.out.println("ended " + digest);
    }

    private static void order(String name, Supplier<Object> objects) {
        Map<Object, Integer> places = new HashMap<>();
        for (int i = 0; i < 12; i++) {
            places.put(objects.get(), i);
        }
        System.out.println(name + " " + places.values());
    }
}
