package debugging;

import com.google.common.base.Stopwatch;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicLong;

/** A program that writes its fields in many ways. Its output, and therefore its hash, has identity hashes and the message of an exception. */
public final class Stock {
    private static final AtomicIntegerFieldUpdater<Stock> VERSION =
            AtomicIntegerFieldUpdater.newUpdater(Stock.class, "version");
    private static final AtomicLong ORDERS = new AtomicLong(7); // the initializer

    private final Map<String, Integer> items = new HashMap<>();
    private volatile int version;
    private long total;
    private Stock backup;

    private Stock() {}

    public static void main(String[] arguments) throws Exception {
        Stopwatch watch = Stopwatch.createStarted();
        Stock first = new Stock();
        Stock second = new Stock();
        first.add("nails", 3);
        Thread supplier = new Thread(() -> second.add("bolts", 4), "supplier");
        supplier.start();
        supplier.join();
        first.add("bolts", 5);
        first.items.keySet().removeIf(item -> item.startsWith("b")); // the removal
        Map.class.getMethod("remove", Object.class).invoke(first.items, "nails");
        System.out.println(first.items + " " + first.hashCode() + " " + ORDERS.hashCode() + " " + first.version);
        try {
            first.backup.total = first.total;
        } catch (NullPointerException e) {
            System.out.println(e.getMessage());
        }
        watch.stop();
        Thread.sleep(Long.MAX_VALUE);
    }

    private void add(String item, int count) {
        items.merge(item, count, Integer::sum); // the merge
        total += count; // the sum
        ORDERS.incrementAndGet();
        VERSION.incrementAndGet(this);
    }
}
