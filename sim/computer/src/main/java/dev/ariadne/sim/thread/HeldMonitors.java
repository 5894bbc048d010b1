package dev.ariadne.sim.thread;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The monitors that a thread holds in JDK code, where they are also real JVM monitors. Other threads can contend for them only after this thread
 * yields, so this class publishes them to the scheduler only at that point. Most monitors are released before the thread yields.
 */
final class HeldMonitors {
    private final SimThread thread;

    /** Innermost last. */
    private @Nullable Object[] held = new @Nullable Object[8];

    /** For each monitor, whether the JVM entered it directly. In that case, only the JVM keeps other threads out. */
    private boolean[] byJvm = new boolean[8];

    private int enteredByJvm;

    private int size;

    /** The number of monitors, counted from the outermost, that have been published. */
    private int told;

    HeldMonitors(SimThread thread) {
        this.thread = thread;
    }

    /**
     * Enters an object's simulated monitor, which excludes the program's own code and other machines.
     *
     * @param isByJvm whether the JVM has already entered the real monitor without consulting the simulation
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
            return; // code outside the simulation entered this monitor
        }
        enteredByJvm -= byJvm[at] ? 1 : 0;
        System.arraycopy(byJvm, at + 1, byJvm, at, size - at - 1);
        System.arraycopy(held, at + 1, held, at, --size - at);
        held[size] = null;
        if (at < told) {
            told--;
            thread.leave(object);
            // Even a killed thread must release the monitor, since other threads may be waiting for it.
            thread.threads.shared.leave(thread, object);
        }
    }

    /** Publishes the held monitors before the thread yields. */
    void tell() {
        while (told < size) {
            tell(Objects.requireNonNull(held[told++]));
        }
    }

    private void tell(Object object) {
        thread.threads.monitors.enter(thread, object);
        thread.threads.shared.enter(thread, object);
    }

    /** Returns whether the thread holds a monitor that the JVM entered directly. */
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
