package existing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.lang.ref.WeakReference;
import java.security.MessageDigest;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Ordinary tests of thread safety, which {@link DataRacesTest} runs. Most of them have no switch point. */
final class Unsynchronized {
    private static final int THREADS = 4;
    private static final int STEPS = 10;

    private Unsynchronized() {}

    interface Step {
        void run(int number) throws Exception;
    }

    /** Runs the steps from 0 to {@code THREADS * STEPS} in several threads. */
    static void concurrently(Step step) throws Exception {
        List<Callable<Integer>> tasks = new ArrayList<>();
        for (int thread = 0; thread < THREADS; thread++) {
            int first = thread * STEPS;
            tasks.add(() -> {
                for (int number = first; number < first + STEPS; number++) {
                    step.run(number);
                }
                return first;
            });
        }
        ExecutorService pool = Executors.newFixedThreadPool(THREADS);
        try {
            for (Future<Integer> result : pool.invokeAll(tasks)) {
                result.get();
            }
        } finally {
            pool.shutdown();
        }
    }

    static class Counter {
        private int count;

        @Test
        void counts() throws Exception {
            concurrently(number -> count++);
            assertEquals(THREADS * STEPS, count);
        }
    }

    /** Repeats a race so often that every seed loses an update. */
    static class Repeated {
        @Test
        void counts() throws Exception {
            for (int round = 0; round < 50; round++) {
                AtomicInteger count = new AtomicInteger();
                concurrently(number -> count.set(count.get() + 1));
                assertEquals(THREADS * STEPS, count.get());
            }
        }
    }

    static class LeavesThread {
        @Test
        void starts_timer() {
            var unused = Executors.newScheduledThreadPool(1).scheduleAtFixedRate(() -> {}, 0, 5, TimeUnit.MILLISECONDS);
        }
    }

    /** Has a costly test with a single thread next to a concurrent test. */
    static class Mixed {
        private final AtomicInteger count = new AtomicInteger();

        @Test
        void computes() throws InterruptedException {
            Thread.sleep(50);
            for (int step = 0; step < 400_000; step++) {
                count.set(step);
            }
            assertEquals(399_999, count.get());
        }

        @Test
        void joins() throws InterruptedException {
            Thread thread = new Thread(count::incrementAndGet);
            thread.start();
            thread.join();
            assertEquals(1, count.get());
        }
    }

    static class OfJdk {
        @Test
        @SuppressWarnings("JavaUtilDate")
        void date_format() throws Exception {
            SimpleDateFormat format = new SimpleDateFormat("yyyy", Locale.ROOT);
            concurrently(
                    number -> assertEquals("" + (2000 + number), format.format(format.parse("" + (2000 + number)))));
        }

        @Test
        void decimal_format() throws Exception {
            DecimalFormat format = new DecimalFormat("0.0", DecimalFormatSymbols.getInstance(Locale.ROOT));
            concurrently(
                    number -> assertEquals(number, format.parse(number + ".0").intValue()));
        }

        @Test
        void digest() throws Exception {
            MessageDigest shared = MessageDigest.getInstance("SHA-256");
            concurrently(number -> {
                byte[] text = Integer.toString(number).getBytes(UTF_8);
                assertArrayEquals(MessageDigest.getInstance("SHA-256").digest(text), shared.digest(text));
            });
        }

        @Test
        void string_builder() throws Exception {
            StringBuilder text = new StringBuilder();
            concurrently(number -> text.append("x"));
            assertEquals(THREADS * STEPS, text.length());
        }

        @Test
        void list() throws Exception {
            List<Integer> list = new ArrayList<>();
            concurrently(number -> list.add(number));
            assertEquals(THREADS * STEPS, Set.copyOf(list).size());
        }

        @Test
        void tree_set() throws Exception {
            Set<Integer> set = new TreeSet<>();
            concurrently(number -> set.add(number));
            assertEquals(THREADS * STEPS, set.size());
            assertEquals(THREADS * STEPS, List.copyOf(set).size());
        }

        @Test
        void bit_set() throws Exception {
            BitSet bits = new BitSet();
            concurrently(number -> bits.set(number));
            assertEquals(THREADS * STEPS, bits.cardinality());
        }
    }

    static class Correct {
        private int count;

        @Test
        void locks() throws Exception {
            Map<Integer, Integer> map = Collections.synchronizedMap(new HashMap<>());
            DecimalFormat format = new DecimalFormat("0", DecimalFormatSymbols.getInstance(Locale.ROOT));
            concurrently(number -> {
                map.put(number, number);
                synchronized (format) {
                    count += format.parse("1").intValue();
                }
            });
            assertEquals(List.of(THREADS * STEPS, THREADS * STEPS), List.of(map.size(), count));
        }

        @Test
        void collects_a_list_that_it_has_called() throws Exception {
            concurrently(number -> {});
            WeakReference<?> reference = calledList();
            System.gc();
            assertNull(reference.get());
        }

        private static WeakReference<?> calledList() {
            List<Integer> list = new ArrayList<>();
            list.add(1);
            return new WeakReference<>(list);
        }
    }
}
