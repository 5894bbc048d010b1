package dev.ariadne.sim.thread;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.classes.Names;
import dev.ariadne.sim.hook.thread.OwnedLocks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import org.jspecify.annotations.Nullable;

/**
 * States that a waiting thread cannot continue before another thread does.
 *
 * @param name describes the monitor, lock or task, without packages
 * @param acquisition the place where the holder acquired the lock; null unless the run is traced
 */
record Dependency(
        SimThread waiter,
        Kind kind,
        String name,
        SimThread holder,
        @Nullable Acquisition acquisition) {
    enum Kind {
        /** A monitor, a class that is being initialized, or the lock that a thread must regain after it has awaited a condition. */
        UNINTERRUPTIBLE,
        /** A reentrant lock of the JDK. The called method decides whether an interrupt ends the wait. */
        LOCK,
        /** Like {@link #LOCK}, for a reader. The other thread does not hold the lock, but is ahead in its queue. */
        QUEUED_WRITER,
        /** Any other synchronizer that records an owner. Its own code decides which threads may release it. */
        OTHER_LOCK,
        /** The end of a thread or of its task. */
        COMPLETION,
    }

    /** A static initializer that is running. */
    record Initializer(Class<?> type, SimThread runner) {}

    /** Returns the dependencies of a thread. A wait with a timeout has none, unless the thread must regain a monitor. The hooks must be disabled. */
    static List<Dependency> of(SimThread thread) {
        List<Dependency> all = new ArrayList<>();
        if (thread.isKilled()) {
            return all;
        }
        Monitors.addDependency(thread, all);
        Object blocker = thread.waits.blocker;
        if (blocker instanceof Initializer running) {
            if (!thread.isWaiting() && thread != Guest.of(Thread.currentThread())) {
                return all; // the initializer has ended, and this thread has yet to notice that
            }
            String name = shortName(running.type) + " initialization lock";
            all.add(new Dependency(thread, Kind.UNINTERRUPTIBLE, name, running.runner, null));
        } else if (blocker instanceof SimThread joined) {
            if (joined != thread) { // a thread joins itself in order to wait forever
                all.add(new Dependency(thread, Kind.COMPLETION, "end", joined, null));
            }
        } else if (blocker instanceof FutureTask<?> task) {
            if (simulated(OwnedLocks.runner(task)) instanceof SimThread runner) {
                all.add(new Dependency(thread, Kind.COMPLETION, "task", runner, null));
            }
        } else if (blocker instanceof AbstractOwnableSynchronizer lock) {
            addHolders(thread, lock, Kind.LOCK, all);
        } else if (blocker != null && OwnedLocks.ofCondition(blocker) instanceof AbstractOwnableSynchronizer lock) {
            addHolders(thread, lock, Kind.UNINTERRUPTIBLE, all);
        }
        return all;
    }

    private static void addHolders(
            SimThread thread, AbstractOwnableSynchronizer lock, Kind ifReentrant, List<Dependency> all) {
        Kind kind = OwnedLocks.isReentrant(lock) ? ifReentrant : Kind.OTHER_LOCK;
        if (simulated(OwnedLocks.owner(lock)) instanceof SimThread owner) {
            all.add(ofLock(thread, kind, lock, owner));
        } else if (OwnedLocks.isReadWrite(lock)) {
            Collection<Thread> readers = OwnedLocks.queuedReaders(lock);
            if (readers.contains(thread.thread())) {
                addQueuedWriter(thread, lock, readers, all);
                return;
            }
            for (SimThread reader : thread.threads.alive()) {
                if (OwnedLocks.reads(reader, lock) && !awaitsConditionOf(reader, lock)) {
                    all.add(ofLock(thread, kind, lock, reader));
                }
            }
        }
    }

    /** A thread that awaits a condition of the write lock has released its read locks too. */
    private static boolean awaitsConditionOf(SimThread thread, AbstractOwnableSynchronizer lock) {
        Object blocker = thread.waits.blocker;
        return blocker != null && lock.equals(OwnedLocks.ofCondition(blocker));
    }

    /** Adds the first writer without a timeout that is ahead of a reader. The later writers wait for the same threads. */
    private static void addQueuedWriter(
            SimThread reader, AbstractOwnableSynchronizer lock, Collection<Thread> readers, List<Dependency> all) {
        for (Thread queued : OwnedLocks.queuedBefore(reader.thread(), lock)) {
            if (simulated(queued) instanceof SimThread writer
                    && writer.waits.blocker == lock
                    && !readers.contains(queued)) {
                all.add(new Dependency(reader, Kind.QUEUED_WRITER, nameOf(lock), writer, null));
                return;
            }
        }
    }

    private static Dependency ofLock(SimThread waiter, Kind kind, AbstractOwnableSynchronizer lock, SimThread holder) {
        Acquisition place = holder.observer == null ? null : holder.observer.acquisitionOf(lock);
        return new Dependency(waiter, kind, nameOf(lock), holder, place);
    }

    private static @Nullable Guest simulated(@Nullable Thread thread) {
        return thread == null ? null : Guest.of(thread);
    }

    private static String nameOf(AbstractOwnableSynchronizer lock) {
        return shortName(lock.getClass()).replace("$NonfairSync", "").replace("$FairSync", "");
    }

    static String shortName(Class<?> type) {
        return Names.withoutAliases(type.getName().substring(type.getName().lastIndexOf('.') + 1));
    }

    /** Returns whether the other thread holds a monitor or lock that the waiter needs. */
    boolean isHeld() {
        return kind != Kind.QUEUED_WRITER && kind != Kind.COMPLETION;
    }

    /** Returns false if another thread can certainly end the wait. Unlike {@link #isPermanent}, this method reads no stack. */
    boolean mayBePermanent() {
        return kind != Kind.OTHER_LOCK && kind != Kind.COMPLETION;
    }

    /** Returns whether no interrupt or cancellation can end the wait. */
    boolean isPermanent() {
        return kind == Kind.UNINTERRUPTIBLE
                || (mayBePermanent()
                        && Arrays.stream(Stacks.of(waiter.thread()))
                                .takeWhile(frame -> !Stacks.isOfProgram(frame))
                                .noneMatch(frame -> frame.getMethodName().equals("lockInterruptibly")));
    }

    String describe() {
        String relation = isHeld() ? " held by " : kind == Kind.COMPLETION ? " of " : " behind the writer ";
        return waiter + " at " + Stacks.line(waiter.thread()) + " waits for the " + name + relation + holder;
    }
}
