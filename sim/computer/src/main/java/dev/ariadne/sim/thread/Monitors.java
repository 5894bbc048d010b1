package dev.ariadne.sim.thread;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.hook.classes.HashHooks;
import dev.ariadne.sim.hook.thread.OwnedLocks;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A table of the monitors that are currently held or awaited. Each process has one table, and all processes share another for the JDK's monitors. */
public final class Monitors {
    private final Draws choice;

    /** Whether threads of several processes may use these monitors. */
    private final boolean areShared;

    /**
     * The objects of the monitors, which are searched linearly. Assigning identity hashes would make the program's own hashes depend on which
     * objects the JDK's caches happen to lock. The list is short, since it has only monitors that are held or awaited.
     */
    private @Nullable Object[] objects = {};

    /** The monitor of each object. The entries from {@link #size} on are unused, and are kept to avoid allocations. */
    private Monitor[] table = {};

    private int size;
    private long acquisitions;

    private final class Monitor {
        /** The position in the table. */
        int index;

        @Nullable
        SimThread owner;

        int entered;

        /** Orders the monitors of one owner by the time of their acquisition. */
        long acquisition;

        /** The place where the owner entered the monitor. It is null unless the run is traced. */
        @Nullable
        Acquisition place;

        /** The threads that wait to enter, in order. */
        final ArrayDeque<SimThread> entering = new ArrayDeque<>(0);

        /** The threads that wait to be notified. */
        final List<SimThread> waiting = new ArrayList<>(0);

        Monitor(int index) {
            this.index = index;
        }

        Object object() {
            return Objects.requireNonNull(objects[index]);
        }

        boolean isUnused() {
            return owner == null && entering.isEmpty() && waiting.isEmpty();
        }

        /** Is called when a thread leaves the entry queue. */
        void leave(SimThread thread) {
            if (entering.remove(thread) && isUnused()) {
                Monitors.this.remove(this);
            }
        }
    }

    /**
     * @param choice chooses the thread to notify
     * @param areShared whether threads of several processes may use these monitors
     */
    public Monitors(Draws choice, boolean areShared) {
        this.choice = choice;
        this.areShared = areShared;
    }

    void enter(SimThread thread, Object object) {
        enter(thread, object, CodeSite.UNKNOWN);
    }

    /** @param site the site of the program's {@code synchronized} block or method */
    void enter(SimThread thread, Object object, CodeSite site) {
        Monitor monitor = monitor(object);
        if (monitor.owner == thread) {
            monitor.entered++;
        } else {
            acquire(thread, monitor, 1, site);
        }
    }

    private void acquire(SimThread thread, Monitor wanted, int times, CodeSite site) {
        Monitor monitor = wanted;
        Object object = wanted.object();
        while (monitor.owner != null) {
            queue(thread, monitor);
            waitFor(thread, Long.MAX_VALUE, false);
            unqueue(thread);
            // An unused monitor may have been removed in the meantime, so look it up again.
            monitor = monitor(object);
        }
        monitor.owner = thread;
        monitor.entered = times;
        monitor.acquisition = ++acquisitions;
        if (thread.observer != null && !thread.observer.isOutline) {
            monitor.place = SimThread.simulate(() -> Acquisition.at(site));
        }
    }

    /** Queues a thread for a monitor that another thread holds. */
    private void queue(SimThread thread, Monitor monitor) {
        monitor.entering.add(thread);
        thread.waitsFor = monitor;
        WaitCycle.check(thread);
    }

    /** Removes a thread from its entry queue, if it is in one. */
    static void unqueue(SimThread thread) {
        if (thread.waitsFor instanceof Monitor monitor) {
            thread.waitsFor = null;
            monitor.leave(thread);
        }
    }

    /** Queues a thread if another thread holds the object's monitor. Returns whether it was queued. */
    boolean queueIfTaken(SimThread thread, Object object) {
        Monitor monitor = find(object);
        if (monitor == null || monitor.owner == null || monitor.owner == thread) {
            return false;
        }
        queue(thread, monitor);
        return true;
    }

    /** Returns whether a thread other than the given one holds the object's JVM monitor. */
    boolean isHeldInJvm(SimThread thread, Object object) {
        Monitor monitor = find(object);
        return monitor != null
                && monitor.owner != null
                && monitor.owner != thread
                && monitor.owner.monitors.holdsInJvm(object);
    }

    /** Returns whether no other thread wants the object's monitor, so that the given thread can acquire it without publishing the acquisition. */
    boolean isUnwanted(SimThread thread, Object object) {
        if (size == 0) {
            return true;
        }
        Monitor monitor = find(object);
        return monitor == null || monitor.owner == thread || (monitor.owner == null && monitor.entering.isEmpty());
    }

    /**
     * Returns the object with the given hash and class whose JVM monitor another thread holds. The driver calls this method while the given thread
     * may be changing the table, so it reads each field only once.
     */
    @Nullable
    Object heldInJvm(SimThread thread, int hash, String className) {
        @Nullable Object[] all = objects;
        for (Monitor monitor : table) {
            SimThread owner = monitor == null ? null : monitor.owner;
            if (owner == null || owner == thread) {
                continue;
            }
            for (Object object : all) {
                if (object != null
                        && owner.monitors.holdsInJvm(object)
                        && object.getClass().getName().equals(className)
                        && HashHooks.existingHash(object) == hash) {
                    return object;
                }
            }
        }
        return null;
    }

    private void waitFor(SimThread thread, long nanos, boolean isInterruptible) {
        if (areShared) {
            thread.waits.waitFor(nanos, isInterruptible);
        } else {
            thread.waits.waitForThreads(nanos, isInterruptible);
        }
    }

    void leave(SimThread thread, Object object) {
        Monitor monitor = owned(thread, object);
        if (--monitor.entered == 0) {
            release(monitor);
        }
    }

    private void release(Monitor monitor) {
        monitor.owner = null;
        SimThread next = monitor.entering.peek();
        if (next != null) {
            next.wake();
        } else if (monitor.isUnused()) {
            remove(monitor);
        }
    }

    boolean holds(SimThread thread, Object object) {
        Monitor monitor = find(object);
        return monitor != null && monitor.owner == thread;
    }

    /** Notifies all threads that wait on a thread object, as the JVM does when that thread ends. */
    void notifyEnded(Thread ended) {
        Monitor monitor = find(ended);
        while (monitor != null && !monitor.waiting.isEmpty()) {
            monitor.waiting.remove(0).wake();
        }
    }

    /** Returns the object whose monitor a thread waits to enter, or null. */
    static @Nullable Object wantedBy(SimThread thread) {
        return thread.waitsFor instanceof Monitor monitor ? monitor.object() : null;
    }

    /** Returns a new list of the objects whose monitors a thread holds, outermost first. */
    List<Object> heldBy(SimThread thread) {
        TreeMap<Long, Object> held = new TreeMap<>();
        for (Monitor monitor : table) {
            if (monitor.owner == thread) {
                held.put(monitor.acquisition, monitor.object());
            }
        }
        return new ArrayList<>(held.values());
    }

    void await(SimThread thread, Object object, long nanos) throws InterruptedException {
        Monitor monitor = owned(thread, object);
        thread.waits.checkInterrupt();
        int entered = monitor.entered;
        monitor.waiting.add(thread);
        release(monitor);
        waitFor(thread, nanos, true);
        boolean wasNotified = !monitor.waiting.remove(thread);
        acquire(thread, monitor(object), entered, CodeSite.UNKNOWN);
        if (!wasNotified) {
            thread.waits.checkInterrupt();
        }
    }

    /** Releases a monitor completely. Returns the hold count, which is 0 if the thread does not own the monitor. */
    int leaveAll(SimThread thread, Object object) {
        Monitor monitor = find(object);
        if (monitor == null || monitor.owner != thread) {
            return 0;
        }
        int entered = monitor.entered;
        release(monitor);
        return entered;
    }

    /** Enters a monitor again and restores its hold count. */
    void enterAgain(SimThread thread, Object object, int times) {
        if (times > 0) {
            acquire(thread, monitor(object), times, CodeSite.UNKNOWN);
        }
    }

    void notify(SimThread thread, Object object, boolean all) {
        List<SimThread> waiting = owned(thread, object).waiting;
        while (!waiting.isEmpty()) {
            waiting.remove(waiting.size() == 1 ? 0 : choice.nextInt(waiting.size()))
                    .wake();
            if (!all) {
                return;
            }
        }
    }

    private Monitor owned(SimThread thread, Object object) {
        Monitor monitor = find(object);
        if (monitor == null || monitor.owner != thread) {
            throw new IllegalMonitorStateException("current thread is not owner");
        }
        return monitor;
    }

    // Deadlocks.

    /** Adds the dependency of a thread on the owner of a monitor that it must enter. A thread in {@code Object.wait} must enter its monitor again. */
    static void addDependency(SimThread thread, List<Dependency> all) {
        Object object = thread.monitors.awaited();
        if (object == null) {
            return;
        }
        Monitor monitor = thread.waitsFor instanceof Monitor wanted ? wanted : thread.threads.monitors.find(object);
        if (monitor != null && monitor.owner != null && monitor.owner != thread) {
            String name = object instanceof Class<?> type
                    ? Dependency.shortName(type) + ".class"
                    : Dependency.shortName(object.getClass());
            all.add(new Dependency(
                    thread, Dependency.Kind.UNINTERRUPTIBLE, name + " monitor", monitor.owner, monitor.place));
        }
    }

    /**
     * Returns whether a thread is about to wait for a lock that a thread outside its run holds, such as a global lock
     * of the JDK. Such a wait takes no simulated time.
     */
    boolean isLockedOutside(SimThread thread) {
        if (LockSupport.getBlocker(thread.thread()) instanceof AbstractOwnableSynchronizer lock) {
            Thread owner = OwnedLocks.owner(lock);
            return owner != null && !thread.isOfSameRun(owner);
        }
        return false;
    }

    // The table.

    /** Drops all monitors, after the last thread of a process has ended. Killed threads do not release their monitors. */
    void clear() {
        objects = new Object[0];
        table = new Monitor[0];
        size = 0;
    }

    /** Searches from the end, because a thread usually leaves the monitor that was added last. */
    private @Nullable Monitor find(Object object) {
        @Nullable Object[] all = objects;
        for (int at = size - 1; at >= 0; at--) {
            if (all[at] == object) {
                return table[at];
            }
        }
        return null;
    }

    private Monitor monitor(Object object) {
        Monitor found = find(Objects.requireNonNull(object));
        if (found != null) {
            return found;
        }
        if (size == table.length) {
            objects = Arrays.copyOf(objects, 2 * size + 8);
            table = Arrays.copyOf(table, objects.length);
            for (int at = size; at < table.length; at++) {
                table[at] = new Monitor(at);
            }
        }
        objects[size] = object;
        return table[size++];
    }

    /** Removes an unused monitor by exchanging it with the last one. */
    private void remove(Monitor monitor) {
        Monitor last = table[--size];
        if (last != monitor) {
            last.index = monitor.index;
            table[last.index] = last;
            objects[last.index] = objects[size];
            monitor.index = size;
            table[size] = monitor;
        }
        objects[size] = null;
        monitor.place = null;
    }
}
