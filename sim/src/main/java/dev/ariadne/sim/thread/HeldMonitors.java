package dev.ariadne.sim.thread;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The monitors that a thread holds in code of the JDK, where they are the JVM's too. Other threads can only find them taken once this one
 * gives way, and are told then: most are left before.
 */
final class HeldMonitors {
    private final SimThread thread;

    /** Innermost last. */
    private @Nullable Object[] held = new @Nullable Object[8];

    /** Which of them the JVM has entered by itself, so that it alone keeps others out. */
    private boolean[] byJvm = new boolean[8];

    private int enteredByJvm;

    private int size;

    /** So many of them, from the outermost on, others know of. */
    private int told;

    HeldMonitors(SimThread thread) {
        this.thread = thread;
    }

    /**
     * Enters the monitor of an object in the simulation, as against the program's own code and other machines.
     *
     * @param isByJvm whether the JVM has entered it already, and asked nobody
     */
    void enter(Object object, boolean isByJvm) {
        boolean isUnwanted =
                thread.threads.monitors.isUnwanted(thread, object) && thread.threads.shared.isUnwanted(thread, object);
        if (!isUnwanted) {
            tell();
            tell(object);
        }
        if (size == held.length) {
            held = Arrays.copyOf(held, 2 * size);
            byJvm = Arrays.copyOf(byJvm, 2 * size);
        }
        byJvm[size] = isByJvm;
        enteredByJvm += isByJvm ? 1 : 0;
        held[size++] = object;
        if (!isUnwanted) {
            told = size;
        }
    }

    void leave(Object object) {
        int at = size - 1;
        while (at >= 0 && held[at] != object) {
            at--;
        }
        if (at < 0) {
            return; // it was entered by code that has nothing to do with the simulation
        }
        enteredByJvm -= byJvm[at] ? 1 : 0;
        System.arraycopy(byJvm, at + 1, byJvm, at, size - at - 1);
        System.arraycopy(held, at + 1, held, at, --size - at);
        held[size] = null;
        if (at < told) {
            told--;
            thread.leave(object);
            thread.threads.shared.leave(thread, object); // dead or not, since others may wait for it
        }
    }

    /** Lets others know, before the thread gives way. */
    void tell() {
        while (told < size) {
            tell(Objects.requireNonNull(held[told++]));
        }
    }

    private void tell(Object object) {
        thread.threads.monitors.enter(thread, object);
        thread.threads.shared.enter(thread, object);
    }

    /** Whether the JVM keeps others out of one that it has entered by itself. */
    boolean isAnyByJvm() {
        return enteredByJvm > 0;
    }

    /** Appends the objects that the list does not contain yet. */
    void addTo(List<Object> objects) {
        for (int i = 0; i < size; i++) {
            Object object = Objects.requireNonNull(held[i]);
            if (objects.stream().noneMatch(other -> other == object)) {
                objects.add(object);
            }
        }
    }

    boolean holds(Object object) {
        for (int i = 0; i < size; i++) {
            if (held[i] == object) {
                return true;
            }
        }
        return false;
    }
}
