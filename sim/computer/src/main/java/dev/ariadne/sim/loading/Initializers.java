package dev.ariadne.sim.loading;

import com.google.common.base.Throwables;
import dev.ariadne.sim.hook.Gone;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Inspection;
import dev.ariadne.sim.hook.RaceHooks;
import dev.ariadne.sim.hook.classes.InitHooks;
import dev.ariadne.sim.hook.classes.StaticFields;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.WaitingThreads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Initializes the classes of a {@link ProgramSpace} as the JVM would (JVMS 5.5): once, on one thread, while other threads wait.
 *
 * <p>The classes of a test run in several processes at once. Each process then has its own copy of a class's static fields, which is swapped in when
 * the process uses the class. Enums, and classes that the test itself initializes, have one copy that all processes share, because their objects pass
 * between the test and its machines.
 */
final class Initializers {
    /** The owner of a copy that exists only because an {@link Inspection} has used a class before the program did. */
    private static final Object INSPECTION = new Object();

    /** The static state of one class in one process. */
    private static final class Copy {
        /** The process that owns this copy, or {@link InitHooks#READY} if all processes share it. */
        final Object owner;

        /** The saved field values of this copy, while the class's fields hold another copy. */
        @Nullable
        Object[] saved = {};

        boolean hasFailed;

        Copy(Object owner) {
            this.owner = owner;
        }
    }

    private static final class Entry {
        final StaticFields fields;
        final List<Copy> copies = new ArrayList<>(1);
        final WaitingThreads waiting = new WaitingThreads();

        /** The copy whose values are in the fields. */
        @Nullable
        Copy current;

        /** The copy that was current before an inspection initialized a copy of its own. */
        @Nullable
        Copy displaced;

        boolean isRunning;

        @Nullable
        SimThread runner;

        Entry(Class<?> type) {
            fields = new StaticFields(type);
        }

        @Nullable
        Copy find(Object owner) {
            for (int i = 0; i < copies.size(); i++) {
                Copy copy = copies.get(i);
                if (copy.owner == owner || copy.owner == InitHooks.READY) {
                    return copy;
                }
            }
            return null;
        }

        void swapIn(Copy copy) {
            swapOut();
            fields.restore(copy.saved);
            fields.mark(copy.owner);
            current = copy;
        }

        /** Discards the copy of an inspection. */
        void endInspection() {
            swapOut();
            copies.removeIf(copy -> copy.owner == INSPECTION);
            if (displaced != null) {
                swapIn(displaced);
                displaced = null;
            }
        }

        void swapOut() {
            if (current != null) {
                current.saved = fields.save();
                current = null;
                fields.clear();
            }
        }
    }

    private final Map<Class<?>, Entry> entries = new HashMap<>();
    private final Set<String> sharedEnums = new TreeSet<>();
    private boolean isPerProcess;

    /** Gives each process its own static state, until the next {@link #reset}. */
    void separateProcesses() {
        isPerProcess = true;
    }

    /** Returns the names of the initialized enums that all processes share. */
    List<String> sharedEnums() {
        return List.copyOf(sharedEnums);
    }

    /** Returns the number of classes that any process has initialized. */
    synchronized int classes() {
        return entries.size();
    }

    StaticFields fields(Class<?> type) {
        return entry(type).fields;
    }

    private synchronized Entry entry(Class<?> type) {
        Entry entry = entries.get(type);
        if (entry == null) {
            entry = new Entry(type);
            entries.put(type, entry);
        }
        return entry;
    }

    /** See {@link dev.ariadne.sim.hook.classes.ProgramLoader#begins}. */
    boolean begins(Class<?> type) {
        boolean isInspected = Inspection.isActive();
        SimThread thread =
                (isInspected ? Inspection.inspected() : Guest.current()) instanceof SimThread current ? current : null;
        Entry entry = entry(type);
        while (entry.isRunning && entry.runner != thread && thread != null && !isInspected) {
            if (entry.runner != null && entry.runner.process() == thread.process()) {
                entry.waiting.awaitInitializer(thread, type, entry.runner);
            } else {
                entry.waiting.await(thread);
            }
        }
        if (entry.isRunning) {
            return false;
        }
        boolean isOwn = isPerProcess && thread != null && !Enum.class.isAssignableFrom(type);
        Object owner = isOwn ? Objects.requireNonNull(thread).process() : InitHooks.READY;
        if (entry.current != null && entry.current.owner == INSPECTION && !isInspected) {
            entry.endInspection();
        }
        // The test sees the values of the process that used the class last.
        Copy copy = thread == null ? entry.current : entry.find(owner);
        if (copy == null && isInspected) {
            // The program must still run the initializer itself, at the same point as in an undisturbed run.
            if (entry.current != null && entry.current.owner == INSPECTION) {
                return false;
            }
            entry.displaced = entry.current;
            owner = INSPECTION;
        }
        if (copy == null) {
            entry.swapOut();
            if (isPerProcess && type.isEnum()) {
                sharedEnums.add(type.getName());
            }
            entry.current = new Copy(owner);
            entry.copies.add(entry.current);
            entry.isRunning = true;
            entry.runner = thread;
            if (thread != null) {
                thread.countInitializer();
                RaceHooks.report(RaceHooks.Event.BEGIN_INITIALIZER, type);
                if (!isInspected) {
                    passSwitchPoint(thread, type);
                }
            }
            return true;
        }
        if (copy.hasFailed) {
            throw new NoClassDefFoundError("Could not initialize class " + type.getName());
        }
        if (copy != entry.current) {
            entry.swapIn(copy);
        }
        return false;
    }

    private void passSwitchPoint(SimThread thread, Class<?> type) {
        try {
            thread.beforeInitializer(type);
        } catch (Gone killed) {
            ended(type, killed); // releases the class, and rethrows the error
        }
    }

    /** See {@link dev.ariadne.sim.hook.classes.ProgramLoader#ended}. */
    void ended(Class<?> type, @Nullable Throwable thrown) {
        Entry entry = entry(type);
        Copy copy = Objects.requireNonNull(entry.current, "the initializer has not begun");
        entry.isRunning = false;
        entry.runner = null;
        entry.waiting.wakeAll();
        RaceHooks.report(RaceHooks.Event.END_INITIALIZER, type);
        if (thrown == null) {
            entry.fields.mark(copy.owner);
            return;
        }
        copy.hasFailed = true;
        if (thrown instanceof Gone) { // the process died, so the next user of a shared copy must start again
            entry.swapOut();
            entry.copies.remove(copy);
        }
        Throwables.throwIfInstanceOf(thrown, Error.class);
        throw new ExceptionInInitializerError(thrown);
    }

    /** Returns all classes to their uninitialized state. */
    synchronized void reset() {
        isPerProcess = false;
        sharedEnums.clear();
        for (Entry entry : entries.values()) {
            entry.fields.clear();
            entry.copies.clear();
            entry.current = null;
            entry.displaced = null;
            entry.isRunning = false;
            entry.runner = null;
        }
    }
}
