package dev.ariadne.sim.hook.thread;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Privileged;
import dev.ariadne.sim.hook.Reflect;
import dev.ariadne.sim.hook.TraceHooks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.AbstractQueuedLongSynchronizer;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.ReentrantReadWriteLock.ReadLock;
import org.jspecify.annotations.Nullable;

/** The locks of {@code java.util.concurrent} that one simulated thread holds, and the state that the JDK keeps about their owners. */
public final class OwnedLocks {
    private static final long OWNER =
            Guest.UNSAFE.objectFieldOffset(AbstractOwnableSynchronizer.class, "exclusiveOwnerThread");

    private static final long SYNCHRONIZER = Guest.UNSAFE.objectFieldOffset(ReadLock.class, "sync");
    private static final long CONDITION_LOCK =
            Guest.UNSAFE.objectFieldOffset(AbstractQueuedSynchronizer.ConditionObject.class, "this$0");
    private static final long LONG_CONDITION_LOCK =
            Guest.UNSAFE.objectFieldOffset(AbstractQueuedLongSynchronizer.ConditionObject.class, "this$0");

    private static final Class<?> REENTRANT = Reflect.type("java.util.concurrent.locks.ReentrantLock$Sync");
    static final Class<?> READ_WRITE = Reflect.type("java.util.concurrent.locks.ReentrantReadWriteLock$Sync");

    /** Bounds the list of a thread that never releases its locks. */
    private static final int SIZE_MAX = 1_024;

    private final ArrayList<AbstractOwnableSynchronizer> locks = new ArrayList<>();

    /** Has an entry for each acquisition of a read lock, because the lock itself does not list its readers. */
    private final ArrayList<AbstractOwnableSynchronizer> readLocks = new ArrayList<>();

    private OwnedLocks() {}

    private static OwnedLocks ofGuest(Guest guest) {
        if (guest.ownedLocks == null) {
            guest.ownedLocks = new OwnedLocks();
        }
        return (OwnedLocks) guest.ownedLocks;
    }

    public static @Nullable Thread owner(AbstractOwnableSynchronizer lock) {
        return (Thread) Guest.UNSAFE.getReference(lock, OWNER);
    }

    public static List<AbstractOwnableSynchronizer> of(@Nullable Thread thread) {
        Guest guest = thread == null ? null : Guest.of(thread);
        return guest != null && guest.ownedLocks instanceof OwnedLocks owned ? owned.locks : List.of();
    }

    /** Moves a lock from its present owner to the next. */
    public static void move(AbstractOwnableSynchronizer lock, @Nullable Thread next) {
        Thread owner = owner(lock);
        Guest releasing = owner == null ? null : Guest.of(owner);
        if (releasing != null && releasing.ownedLocks instanceof OwnedLocks owned) {
            remove(owned.locks, lock);
        }
        Guest acquiring = next == null ? null : Guest.of(next);
        if (acquiring != null) {
            add(ofGuest(acquiring).locks, lock);
        }
    }

    // Read locks.

    public static void readLocked(ReadLock lock) {
        Guest guest = Guest.current();
        if (guest != null) {
            AbstractOwnableSynchronizer sync = synchronizerOf(lock);
            add(ofGuest(guest).readLocks, sync);
            TraceHooks.ownerSet(sync, Thread.currentThread());
        }
    }

    public static boolean readLocked(boolean isLocked, ReadLock lock) {
        if (isLocked) {
            readLocked(lock);
        }
        return isLocked;
    }

    public static boolean readLocked(boolean isLocked, ReadLock lock, long timeout, TimeUnit unit) {
        return readLocked(isLocked, lock);
    }

    public static void readUnlocked(ReadLock lock) {
        Guest guest = Guest.current();
        if (guest != null) {
            AbstractOwnableSynchronizer sync = synchronizerOf(lock);
            remove(ofGuest(guest).readLocks, sync);
            if (!reads(guest, sync) && owner(sync) != Thread.currentThread()) {
                TraceHooks.ownerSet(sync, null);
            }
        }
    }

    private static AbstractOwnableSynchronizer synchronizerOf(ReadLock lock) {
        return (AbstractOwnableSynchronizer) Guest.UNSAFE.getReference(lock, SYNCHRONIZER);
    }

    public static boolean reads(Guest guest, AbstractOwnableSynchronizer lock) {
        return guest.ownedLocks instanceof OwnedLocks owned && owned.readLocks.contains(lock);
    }

    // The state of the JDK's objects.

    public static boolean isReentrant(AbstractOwnableSynchronizer lock) {
        return REENTRANT.isInstance(lock) || isReadWrite(lock);
    }

    public static boolean isReadWrite(AbstractOwnableSynchronizer lock) {
        return READ_WRITE.isInstance(lock);
    }

    /** Returns the threads that wait for a read lock. Since JDK 25, such a lock has a 64-bit state. */
    public static Collection<Thread> queuedReaders(AbstractOwnableSynchronizer lock) {
        return lock instanceof AbstractQueuedSynchronizer narrow
                ? narrow.getSharedQueuedThreads()
                : ((AbstractQueuedLongSynchronizer) lock).getSharedQueuedThreads();
    }

    /** Returns the threads that are ahead of a queued thread, the first one first. */
    public static List<Thread> queuedBefore(Thread thread, AbstractOwnableSynchronizer lock) {
        List<Thread> queue = new ArrayList<>(
                lock instanceof AbstractQueuedSynchronizer narrow
                        ? narrow.getQueuedThreads()
                        : ((AbstractQueuedLongSynchronizer) lock).getQueuedThreads());
        Collections.reverse(queue);
        return queue.subList(0, Math.max(0, queue.indexOf(thread)));
    }

    /** Returns the synchronizer of a condition, or null if the object is not a condition of the JDK. */
    public static @Nullable Object ofCondition(Object object) {
        if (object instanceof AbstractQueuedSynchronizer.ConditionObject) {
            return Guest.UNSAFE.getReference(object, CONDITION_LOCK);
        }
        return object instanceof AbstractQueuedLongSynchronizer.ConditionObject
                ? Guest.UNSAFE.getReference(object, LONG_CONDITION_LOCK)
                : null;
    }

    public static @Nullable Thread runner(FutureTask<?> task) {
        return (Thread) Privileged.field(task, FutureTask.class, "runner");
    }

    private static void add(List<AbstractOwnableSynchronizer> locks, AbstractOwnableSynchronizer lock) {
        if (locks.size() < SIZE_MAX) {
            locks.add(lock);
        }
    }

    private static void remove(List<AbstractOwnableSynchronizer> locks, AbstractOwnableSynchronizer lock) {
        for (int i = locks.size() - 1; i >= 0; i--) {
            if (locks.get(i) == lock) {
                locks.remove(i);
                return;
            }
        }
    }
}
