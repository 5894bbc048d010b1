package dev.ariadne.sim.disk;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.ref.WeakReference;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Notices that the files of one disk are about to exhaust the JVM's heap. An {@code OutOfMemoryError} would name no file, and leave no memory for a report. */
final class HeapGuard {
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /** The guard looks at the heap after this many written bytes. The interval must be much smaller than the reserve. */
    private static final long INTERVAL_BYTES = HEAP_BYTES / 100;

    private static final long RESERVE_BYTES = HEAP_BYTES / 10;

    /** A disk with less data is not blamed for a full heap. */
    private static final long BLAMED_BYTES = HEAP_BYTES / 16;

    private final DiskCalls calls;
    private long written;

    /** Receives a description of the disk's files, at most once. */
    @Nullable
    Consumer<String> listener;

    HeapGuard(DiskCalls calls) {
        this.calls = calls;
    }

    void afterWrite(int count) {
        written += count;
        Consumer<String> notified = listener;
        if (notified != null
                && written / INTERVAL_BYTES != (written - count) / INTERVAL_BYTES
                && isHeapFull()
                && Math.min(written, calls.used()) >= BLAMED_BYTES) {
            WeakReference<Object> garbage = new WeakReference<>(new Object());
            System.gc(); // an option of the JVM can turn this call off
            if (garbage.refersTo(null) && isHeapFull()) {
                listener = null;
                notified.accept(describe());
            }
        }
    }

    private static boolean isHeapFull() {
        Runtime runtime = Runtime.getRuntime();
        long used = runtime.totalMemory() - runtime.freeMemory();
        return used > HEAP_BYTES / 2 && used > Math.min(HEAP_BYTES - RESERVE_BYTES, oldGenerationBytes());
    }

    /** Some collectors keep a third of the heap for new objects. Only the pool of the old objects supports a threshold. */
    private static long oldGenerationBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
                .mapToLong(pool -> pool.getUsage().getMax())
                .max()
                .orElse(HEAP_BYTES);
    }

    private String describe() {
        Map.Entry<String, SimFile> largest = calls.names.byPath(false).entrySet().stream()
                .max(Comparator.comparingLong(entry -> entry.getValue().allocated()))
                .orElseThrow();
        return "its disk holds " + (calls.used() >> 20) + " MiB, and the JVM's heap of " + (HEAP_BYTES >> 20)
                + " MiB is almost full. The largest file is " + largest.getKey() + ", with "
                + (largest.getValue().allocated() >> 20) + " MiB.";
    }
}
