package dev.ariadne.sim.hook.thread;

import dev.ariadne.sim.hook.Baton;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Inspection;
import dev.ariadne.sim.hook.Privileged;
import dev.ariadne.sim.hook.Reflect;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.AbstractQueuedLongSynchronizer;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;

/**
 * Acquires a {@code ReentrantLock} or {@code ReentrantReadWriteLock} that a thread outside the run holds, such as a global lock of the JDK. The wait
 * takes no simulated time.
 *
 * <p>The thread polls the lock. In the lock's queue, it would spin and park, and the scheduler would treat both as steps of the program. The methods
 * return false if the caller must acquire the lock as usual.
 */
public final class GlobalLocks {
    private static final Class<?> NONFAIR = Reflect.type("java.util.concurrent.locks.ReentrantLock$NonfairSync");

    private static final MethodHandle TRY_ACQUIRE =
            Privileged.method(AbstractQueuedSynchronizer.class, "tryAcquire", boolean.class, int.class);
    private static final MethodHandle TRY_SHARE =
            Privileged.method(AbstractQueuedSynchronizer.class, "tryAcquireShared", int.class, int.class);
    private static final MethodHandle TRY_ACQUIRE_LONG =
            Privileged.method(AbstractQueuedLongSynchronizer.class, "tryAcquire", boolean.class, long.class);
    private static final MethodHandle TRY_SHARE_LONG =
            Privileged.method(AbstractQueuedLongSynchronizer.class, "tryAcquireShared", long.class, long.class);
    private static final MethodHandle READERS = Privileged.method(OwnedLocks.READ_WRITE, "getReadLockCount", int.class)
            .asType(MethodType.methodType(int.class, AbstractOwnableSynchronizer.class));

    /** After this much real time, an attempt with a timeout assumes that the owner keeps the lock, and lets its timeout expire in simulated time. */
    private static final long PATIENCE_NANOS = 1_000_000_000;

    private GlobalLocks() {}

    public static boolean acquire(AbstractQueuedSynchronizer lock, int count) {
        return poll(lock, count, false, Long.MAX_VALUE);
    }

    public static boolean acquireInterruptibly(AbstractQueuedSynchronizer lock, int count) {
        return mayWait(lock) && poll(lock, count, false, Long.MAX_VALUE);
    }

    public static boolean tryAcquireNanos(AbstractQueuedSynchronizer lock, int count, long nanos) {
        return mayWait(lock) && poll(lock, count, false, PATIENCE_NANOS);
    }

    public static boolean acquireShared(AbstractQueuedSynchronizer lock, int count) {
        return poll(lock, count, true, Long.MAX_VALUE);
    }

    public static boolean acquireSharedInterruptibly(AbstractQueuedSynchronizer lock, int count) {
        return mayWait(lock) && poll(lock, count, true, Long.MAX_VALUE);
    }

    public static boolean tryAcquireSharedNanos(AbstractQueuedSynchronizer lock, int count, long nanos) {
        return mayWait(lock) && poll(lock, count, true, PATIENCE_NANOS);
    }

    /** The result of an attempt with a timeout that this class has completed. */
    public static boolean acquired(AbstractQueuedSynchronizer lock, int count, long nanos) {
        return true;
    }

    // Since JDK 25, a read-write lock has a 64-bit state.

    public static boolean acquire(AbstractQueuedLongSynchronizer lock, long count) {
        return poll(lock, count, false, Long.MAX_VALUE);
    }

    public static boolean acquireInterruptibly(AbstractQueuedLongSynchronizer lock, long count) {
        return mayWait(lock) && poll(lock, count, false, Long.MAX_VALUE);
    }

    public static boolean tryAcquireNanos(AbstractQueuedLongSynchronizer lock, long count, long nanos) {
        return mayWait(lock) && poll(lock, count, false, PATIENCE_NANOS);
    }

    public static boolean acquireShared(AbstractQueuedLongSynchronizer lock, long count) {
        return poll(lock, count, true, Long.MAX_VALUE);
    }

    public static boolean acquireSharedInterruptibly(AbstractQueuedLongSynchronizer lock, long count) {
        return mayWait(lock) && poll(lock, count, true, Long.MAX_VALUE);
    }

    public static boolean tryAcquireSharedNanos(AbstractQueuedLongSynchronizer lock, long count, long nanos) {
        return mayWait(lock) && poll(lock, count, true, PATIENCE_NANOS);
    }

    public static boolean acquired(AbstractQueuedLongSynchronizer lock, long count, long nanos) {
        return true;
    }

    private static boolean mayWait(AbstractOwnableSynchronizer lock) {
        Guest guest = Guest.current();
        return guest == null ? Inspection.isActive() : OwnedLocks.isReentrant(lock) && !guest.isInterrupted();
    }

    private static boolean poll(AbstractOwnableSynchronizer lock, long count, boolean isShared, long patienceNanos) {
        Guest guest = Guest.current();
        if (guest == null || !OwnedLocks.isReentrant(lock)) {
            return Inspection.isActive() && acquireForInspection(lock, count, isShared);
        }
        try {
            // No other thread of this run can release the lock during this turn, so only outside threads change it.
            for (long start = System.nanoTime(); System.nanoTime() - start < patienceNanos; Baton.rest()) {
                Thread rival = OwnedLocks.owner(lock);
                if (rival == null && lock.getClass() != NONFAIR) {
                    rival = lock instanceof AbstractQueuedSynchronizer narrow
                            ? narrow.getFirstQueuedThread()
                            : ((AbstractQueuedLongSynchronizer) lock).getFirstQueuedThread();
                }
                if (guest.isOfSameRun(rival)) {
                    return false;
                } else if (tryOnce(lock, count, isShared)) {
                    return true;
                } else if (!isShared && OwnedLocks.isReadWrite(lock) && (int) READERS.invokeExact(lock) > 0) {
                    return false; // a lock does not know its readers, and they may belong to this run
                }
            }
            return false;
        } catch (Throwable e) {
            throw Privileged.rethrow(e);
        }
    }

    /** No other thread of the run can release the lock during an inspection, and waiting in its queue would change the lock. */
    private static boolean acquireForInspection(AbstractOwnableSynchronizer lock, long count, boolean isShared) {
        try {
            for (long start = System.nanoTime(); !tryOnce(lock, count, isShared); Baton.rest()) {
                Thread owner = OwnedLocks.owner(lock);
                if ((owner != null && Guest.of(owner) != null) || System.nanoTime() - start > PATIENCE_NANOS) {
                    throw new IllegalStateException("the evaluation would wait for another simulated thread");
                }
            }
            return true;
        } catch (Throwable e) {
            throw Privileged.rethrow(e);
        }
    }

    private static boolean tryOnce(AbstractOwnableSynchronizer lock, long count, boolean isShared) throws Throwable {
        if (lock instanceof AbstractQueuedLongSynchronizer wide) {
            return isShared
                    ? (long) TRY_SHARE_LONG.invokeExact(wide, count) >= 0
                    : (boolean) TRY_ACQUIRE_LONG.invokeExact(wide, count);
        }
        AbstractQueuedSynchronizer narrow = (AbstractQueuedSynchronizer) lock;
        return isShared
                ? (int) TRY_SHARE.invokeExact(narrow, (int) count) >= 0
                : (boolean) TRY_ACQUIRE.invokeExact(narrow, (int) count);
    }
}
