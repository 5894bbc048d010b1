package dev.ariadne.sim.hook.memory;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.RaceHooks;
import dev.ariadne.sim.hook.Reflect;
import dev.ariadne.sim.hook.classes.ProgramLoaders;
import dev.ariadne.sim.hook.thread.ThreadHooks;
import java.lang.ref.Cleaner;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Connects references, queues, cleaners, finalizers and the memory methods of {@link Runtime} to the {@link Heap} of a process. */
public class GarbageHooks {
    private static final long IMPLEMENTATION = Guest.UNSAFE.objectFieldOffset(Cleaner.class, "impl");
    private static final long CLEANER_QUEUE =
            Guest.UNSAFE.objectFieldOffset(Reflect.type("jdk.internal.ref.CleanerImpl"), "queue");
    private static final Class<?> FINAL_REFERENCE = Reflect.type("java.lang.ref.FinalReference");

    /** Shorter arrays are not counted, which keeps their allocation fast. */
    private static final int COUNTED_LENGTH = 1_024;

    protected GarbageHooks() {}

    /** Releases everything that a process has pinned. */
    public static void processEnded(Map<String, @Nullable Object> statics) {
        Heap.release(statics);
    }

    // Runtime.

    public static void gc(Runtime runtime) {
        Guest guest = Guest.current();
        if (guest == null) {
            runtime.gc();
        } else {
            Heap.of(guest).collectOnRequest(guest);
        }
    }

    public static void runFinalization(Runtime runtime) {
        Heap.of(Guest.required()).finalizers.await();
    }

    public static long freeMemory(Runtime runtime) {
        Guest guest = Guest.current();
        return guest == null
                ? runtime.freeMemory()
                : Heap.MAX_BYTES - Heap.of(guest).usedBytes();
    }

    public static long totalMemory(Runtime runtime) {
        return Guest.isHere() ? Heap.MAX_BYTES : runtime.totalMemory();
    }

    public static long maxMemory(Runtime runtime) {
        return Guest.isHere() ? Heap.MAX_BYTES : runtime.maxMemory();
    }

    // Calls that are inserted into the program.

    public static void allocates(int length, int elementBytes) {
        Guest guest = length < COUNTED_LENGTH ? null : Guest.current();
        if (guest != null) {
            Heap.of(guest).allocated(guest, (long) length * elementBytes);
        }
    }

    public static void polls(@Nullable Object object) {
        if (object instanceof Reference<?> reference && Pins.isOfProgram(reference)) {
            Guest guest = Guest.current();
            if (guest != null) {
                Heap.of(guest).polled(guest, reference);
            }
        }
    }

    public static void createsThreadLocal() {
        Guest guest = Guest.current();
        if (guest != null) {
            Heap.of(guest).threadLocalCreated(guest);
        }
    }

    /** Announces a reference of the program, which saves {@link ReferenceOrigin} a walk of the stack. */
    public static void createsReference() {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.createsReference = true;
        }
    }

    // References and queues.

    /** Pins the referent at the end of the constructor of {@link Reference}. */
    public static void created(Reference<?> reference, @Nullable Object referent, @Nullable ReferenceQueue<?> queue) {
        Guest guest = Guest.current();
        if (guest == null || reference.getClass().getSuperclass() == FINAL_REFERENCE) {
            return;
        }
        boolean isAnnounced = guest.createsReference;
        guest.createsReference = false;
        Heap heap = Heap.of(guest);
        boolean isOfProgram;
        guest.inside = true;
        try {
            isOfProgram = isAnnounced || ReferenceOrigin.isProgram(reference, queue);
            if (isOfProgram && queue != null) {
                ReferenceQueues.markOfProgram(queue);
            }
            // The JDK's own phantom references free native memory, which remains the job of the real collector.
            if (referent != null && (isOfProgram || !(reference instanceof PhantomReference))) {
                heap.pins.add(reference, referent, isOfProgram && Pins.isCollectable(referent));
            }
        } finally {
            guest.inside = false;
        }
        if (isOfProgram && referent != null && Pins.isCollectable(referent)) {
            heap.watches(guest, referent);
        }
    }

    public static void created(ReferenceQueue<?> queue) {
        Guest guest = Guest.current();
        if (guest != null) {
            Heap.of(guest).queues.created(queue);
        }
    }

    public static boolean enqueue(Reference<?> reference) {
        Guest guest = Guest.required();
        Pins.setReferent(reference, null);
        Pins.unpin(reference);
        RaceHooks.release(reference, RaceHooks.ANY);
        boolean wasAdded;
        guest.inside = true;
        try {
            wasAdded = ReferenceQueues.add(reference);
        } finally {
            guest.inside = false;
        }
        Heap.of(guest).queues.wakeWaiters(guest);
        return wasAdded;
    }

    public static @Nullable Reference<?> poll(ReferenceQueue<?> queue) {
        if (ReferenceQueues.isEmpty(queue) && !ReferenceQueues.isOfProgram(queue)) {
            return null;
        }
        Guest guest = Guest.required();
        Heap heap = Heap.of(guest);
        if (ReferenceQueues.isEmpty(queue)) {
            heap.polled(guest);
        }
        return received(heap.queues.poll(queue));
    }

    public static @Nullable Reference<?> remove(ReferenceQueue<?> queue) throws InterruptedException {
        return remove(queue, 0);
    }

    public static @Nullable Reference<?> remove(ReferenceQueue<?> queue, long millis) throws InterruptedException {
        Guest guest = Guest.required();
        return received(Heap.of(guest).queues.remove(guest, queue, ThreadHooks.nanos(millis, 0)));
    }

    /** Orders the current thread after the thread that has enqueued a reference. */
    private static @Nullable Reference<?> received(@Nullable Reference<?> reference) {
        if (reference != null) {
            RaceHooks.acquire(reference, RaceHooks.ANY);
        }
        return reference;
    }

    // Cleaners and finalizers.

    private static ReferenceQueue<?> queueOf(Object cleanerImplementation) {
        return (ReferenceQueue<?>) Guest.UNSAFE.getReference(cleanerImplementation, CLEANER_QUEUE);
    }

    public static void startsCleaner(Object implementation) {
        if (Guest.isHere()) {
            ReferenceQueues.markOfProgram(queueOf(implementation));
        }
    }

    /** Filters the exit condition of a cleaner's thread. The thread's loop ignores all errors, so the thread would otherwise outlive its process. */
    public static boolean endsCleaner(boolean isIdle) {
        Guest guest = Guest.current();
        return isIdle || (guest != null && guest.isKilled());
    }

    public static int cleanerNumber(AtomicInteger counter) {
        Guest guest = Guest.current();
        return guest == null ? counter.getAndIncrement() : Heap.of(guest).cleaners++;
    }

    /** Returns whether a simulated thread uses a cleaner whose thread does not belong to its process. */
    public static boolean isForeign(Cleaner cleaner) {
        Guest guest = Guest.current();
        return guest != null
                && !Heap.of(guest).queues.wasCreatedHere(queueOf(Guest.UNSAFE.getReference(cleaner, IMPLEMENTATION)));
    }

    public static Cleaner.Cleanable register(Cleaner cleaner, Object object, Runnable action) {
        Objects.requireNonNull(object, "obj");
        Objects.requireNonNull(action, "action");
        Guest guest = Guest.current();
        if (guest == null) {
            return cleaner.register(object, action);
        }
        if (actsOnSimulation(action.getClass())) {
            return Heap.of(guest).finalizers.register(object, action);
        }
        guest.inside = true;
        try {
            return cleaner.register(object, action);
        } finally {
            guest.inside = false;
        }
    }

    /** The JDK's other actions free real resources or erase secrets, which must also happen after the process has ended. */
    private static boolean actsOnSimulation(Class<?> action) {
        return switch (action.getPackageName()) {
            case "java.util", "java.util.concurrent", "jdk.internal.net.http", "com.sun.jndi.dns" -> true;
            default ->
                action.getClassLoader() != null && action.getClassLoader() != ClassLoader.getPlatformClassLoader();
        };
    }

    /** Prevents the JVM's finalizer thread from finalizing a new object, because that thread must never run program code. */
    public static boolean takesFinalizer(Object object) {
        Guest guest = Guest.current();
        if (guest == null) {
            return ProgramLoaders.reuser(object.getClass().getClassLoader()) != null;
        }
        Heap heap = Heap.of(guest);
        heap.finalizers.add(object);
        heap.watches(guest, object);
        return true;
    }
}
