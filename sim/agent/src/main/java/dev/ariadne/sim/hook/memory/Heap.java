package dev.ariadne.sim.hook.memory;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.RaceHooks;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The simulated heap of one process, which decides when garbage is collected. Only the program's own actions count towards a collection,
 * because the work of the JDK depends on how warm its caches are. A collection takes no simulated time.
 */
public final class Heap {
    public static final long MAX_BYTES = 1L << 30;

    /** The reported size of the live objects, which are not measured. */
    public static final long LIVE_BYTES = 64L << 20;

    /** Each time the program has allocated this many bytes, a minor collection is counted. Only the management beans show it. */
    public static final long EDEN_BYTES = 256L << 20;

    static final String KEY = "heap";
    private static final long REFERENT_BYTES = 64L << 20;
    private static final long REFERENCES = 100_000;
    private static final long POLLS = 200_000;

    /** A few thread locals are normal. More than this many suggests that the program relies on their collection. */
    private static final int THREAD_LOCALS = 1_000;

    /** After this many consecutive calls of {@code System.gc()} have changed nothing, only one in this many calls collects garbage. */
    private static final int FUTILE_CALLS = 64;

    private static final int BACKOFF_MAX = 20;

    final Pins pins = new Pins();
    final CollectionFields collections = new CollectionFields();
    final ReferenceQueues queues = new ReferenceQueues();
    public final Finalizers finalizers = new Finalizers(queues);

    public long minorCollections;
    public long fullCollections;
    public long edenBytes;
    public long peakEdenBytes;
    public long totalBytes;
    int cleaners;

    // Counted since the last collection.
    private long allocatedBytes;
    private long referentBytes;
    private long references;
    private long threadLocals;
    private long polls;

    /** The program's references and finalizable objects that survived the last collection. */
    private long survivors;

    // The thresholds for a collection grow while collections find no garbage, so a program without garbage is rarely
    // slowed down by one.
    private int backoff;
    private int pollBackoff;
    private long futileCalls;

    private Heap() {}

    public static Heap of(Guest guest) {
        if (guest.statics().get(KEY) instanceof Heap heap) {
            return heap;
        }
        boolean wasInside = guest.inside;
        guest.inside = true;
        try {
            RealCollector.keepLocals();
            Heap heap = new Heap();
            guest.statics().put(KEY, heap);
            return heap;
        } finally {
            guest.inside = wasInside;
        }
    }

    static void release(Map<String, @Nullable Object> statics) {
        if (statics.remove(KEY) instanceof Heap heap) {
            heap.pins.releaseAll();
        }
    }

    public long usedBytes() {
        return LIVE_BYTES + edenBytes;
    }

    void allocated(Guest guest, long bytes) {
        totalBytes += bytes;
        edenBytes += bytes;
        peakEdenBytes = Math.min(EDEN_BYTES, Math.max(peakEdenBytes, edenBytes));
        minorCollections += edenBytes / EDEN_BYTES;
        edenBytes %= EDEN_BYTES;
        allocatedBytes += bytes;
        checkBudgets(guest);
    }

    /** Counts an object whose collection the program can observe. */
    void watches(Guest guest, Object referent) {
        futileCalls = 0;
        polls = 0; // a cache polls its queue at every access, but it does not wait for a collection
        references++;
        referentBytes += estimatedBytes(referent);
        checkBudgets(guest);
    }

    void threadLocalCreated(Guest guest) {
        threadLocals++;
        checkBudgets(guest);
    }

    private static long estimatedBytes(Object object) {
        if (object.getClass().isArray()) {
            return (long) java.lang.reflect.Array.getLength(object) * (object instanceof byte[] ? 1 : 4);
        }
        return object instanceof String text
                ? text.length()
                : object instanceof ByteBuffer buffer ? buffer.capacity() : 0;
    }

    private void checkBudgets(Guest guest) {
        boolean isDue = allocatedBytes >= EDEN_BYTES << backoff
                || referentBytes >= REFERENT_BYTES << backoff
                || references + threadLocals >= Math.max(REFERENCES << backoff, survivors);
        if (isDue && isObservable()) {
            boolean hadThreadLocals = threadLocals > THREAD_LOCALS;
            backoff = collect(guest, true) || hadThreadLocals ? 0 : Math.min(backoff + 1, BACKOFF_MAX);
        }
    }

    void polled(Guest guest, Reference<?> reference) {
        if (!(reference instanceof SoftReference)) {
            polled(guest);
        }
    }

    /** Counts a poll of a reference or a queue, because the program may be waiting in a loop for a collection. */
    void polled(Guest guest) {
        if (++polls >= POLLS << pollBackoff && isObservable()) {
            pollBackoff = collect(guest, false) ? pollBackoff : Math.min(pollBackoff + 3, BACKOFF_MAX);
        }
    }

    void collectOnRequest(Guest guest) {
        if (isObservable() && (++futileCalls <= FUTILE_CALLS || futileCalls % FUTILE_CALLS == 0)) {
            futileCalls = collect(guest, false) ? 0 : futileCalls;
        } else {
            fullCollections++;
            edenBytes = 0;
        }
    }

    private boolean isObservable() {
        return references + survivors > 0 || threadLocals > THREAD_LOCALS;
    }

    /** Collects garbage, and returns whether the program can notice a change. */
    private boolean collect(Guest guest, boolean clearsSoft) {
        boolean hasRun;
        boolean hasFound;
        guest.beforeCollection();
        guest.inside = true;
        try {
            if (!RealCollector.keepLocals()) {
                guest.notChecked(
                        "on this JVM, compilation can change when a weak reference is cleared, so a seed may not repeat");
            }
            RealCollector.awaitEndedThreads(guest);
            pins.beginCollection(clearsSoft);
            finalizers.beginCollection();
            collections.beginCollection();
            hasRun = RealCollector.collect();
            collections.endCollection();
            hasFound = pins.endCollection();
            hasFound |= finalizers.endCollection();
        } finally {
            guest.inside = false;
        }
        if (!hasRun) {
            throw guest.refuse(
                    "a garbage collection in a JVM that ignores System.gc()",
                    "Run the test without -XX:+DisableExplicitGC and -XX:+UseEpsilonGC.");
        }
        fullCollections++;
        survivors = (long) pins.survivors + finalizers.size();
        edenBytes = 0;
        allocatedBytes = 0;
        referentBytes = 0;
        references = 0;
        threadLocals = 0;
        polls = 0;
        RaceHooks.report(RaceHooks.Event.BARRIER, null); // a cleaner follows the last use of its object
        queues.wakeWaiters(guest);
        finalizers.startIfNeeded();
        return hasFound;
    }
}
