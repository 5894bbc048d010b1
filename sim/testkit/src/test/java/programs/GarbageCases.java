package programs;

import static programs.Cases.tell;

import java.lang.ref.Cleaner;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Timer;
import java.util.WeakHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Prints how references, queues, cleaners and finalizers behave. */
public final class GarbageCases {
    static @Nullable Object sink;

    private GarbageCases() {}

    public static void main(String[] arguments) {
        tell("explicit", GarbageCases::explicit);
        tell("order", GarbageCases::order);
        tell("enqueue", GarbageCases::enqueue);
        tell("cleaner", GarbageCases::cleaner);
        tell("finalizer", GarbageCases::finalizer);
        tell("timer", GarbageCases::timer);
        tell("ended thread", GarbageCases::endedThread);
        tell("compiled local", GarbageCases::compiledLocal);
        tell("polling", GarbageCases::polling);
        tell("weak map", GarbageCases::weakMap);
        tell("allocation", GarbageCases::allocation);
    }

    private static String explicit() {
        Object held = new Object();
        Reference<Object> live = new WeakReference<>(held);
        Reference<Object> dead = new WeakReference<>(new Object());
        Reference<Object> soft = new SoftReference<>(new Object());
        System.gc();
        return live.refersTo(held) + " " + dead.refersTo(null) + " " + !soft.refersTo(null);
    }

    private static List<Integer> order() {
        ReferenceQueue<Object> queue = new ReferenceQueue<>();
        List<Reference<?>> all = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            all.add(
                    i % 2 == 0
                            ? new WeakReference<>(new Object(), queue)
                            : new PhantomReference<>(new Object(), queue));
        }
        all.get(2).clear();
        System.gc();
        List<Integer> order = new ArrayList<>();
        for (Reference<?> next = queue.poll(); next != null; next = queue.poll()) {
            order.add(all.indexOf(next));
        }
        return order;
    }

    private static String enqueue() throws InterruptedException {
        ReferenceQueue<Object> queue = new ReferenceQueue<>();
        Reference<Object> reference = new WeakReference<>(queue, queue);
        Cases.later(reference::enqueue);
        return queue.remove(10) + " " + reference.equals(queue.remove()) + " " + reference.enqueue();
    }

    private static String cleaner() throws InterruptedException {
        String[] thread = {"none"};
        Cleaner.create()
                .register(
                        new Object(),
                        () -> thread[0] = Thread.currentThread().getName().replaceAll("\\d", ""));
        System.gc();
        Thread.sleep(10);
        return thread[0];
    }

    private static final class Finalizable {
        private final CountDownLatch finalized;

        Finalizable(CountDownLatch finalized) {
            this.finalized = finalized;
        }

        @Override
        @SuppressWarnings({"deprecation", "removal", "Finalize"})
        protected void finalize() {
            finalized.countDown();
        }
    }

    private static boolean finalizer() throws InterruptedException {
        CountDownLatch finalized = new CountDownLatch(1);
        sink = new Finalizable(finalized);
        System.gc();
        boolean wasEarly = finalized.await(1, TimeUnit.SECONDS);
        sink = null;
        System.gc();
        return !wasEarly && finalized.await(1, TimeUnit.SECONDS);
    }

    private static boolean timer() throws InterruptedException {
        sink = new Timer("abandoned");
        sink = null;
        System.gc();
        Thread.sleep(10);
        return Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals("abandoned"));
    }

    private static boolean endedThread() throws InterruptedException {
        Reference<Object> reference = capturedByThread();
        System.gc();
        return reference.refersTo(null);
    }

    @SuppressWarnings("ReachabilityFenceUsage") // the call only makes the thread capture the object
    private static Reference<Object> capturedByThread() throws InterruptedException {
        Object captured = new Object();
        Thread thread = new Thread(() -> Reference.reachabilityFence(captured));
        thread.start();
        thread.join();
        return new WeakReference<>(captured);
    }

    /** Compiled code would drop the local variable after its last use. */
    private static boolean compiledLocal() {
        Object local = new Object();
        Reference<Object> reference = new WeakReference<>(local);
        long sum = 0;
        for (int i = 0; i < 50_000_000; i++) {
            sum += i;
        }
        System.gc();
        return sum > 0 && !reference.refersTo(null);
    }

    private static int polling() {
        Reference<Object> reference = new WeakReference<>(new Object());
        int turns = 0;
        while (reference.get() != null && turns < 1_000_000) {
            turns++;
        }
        return turns;
    }

    private static int weakMap() {
        Map<Object, Integer> map = new WeakHashMap<>();
        for (int i = 0; i < 100; i++) {
            map.put(new byte[1 << 20], i);
        }
        return map.size();
    }

    private static boolean allocation() {
        Reference<Object> soft = new SoftReference<>(new Object());
        for (int i = 0; i < 300; i++) {
            sink = new byte[1 << 20];
        }
        return soft.refersTo(null);
    }
}
