package dev.ariadne.sim.hook.classes;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.RaceHooks;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates the static initializers that the JVM runs itself: those of generated classes and of classes from a program's own loaders. The JVM
 * would block a second thread where the scheduler cannot see it, so that thread first waits on a simulated monitor.
 */
public final class JvmInitializers {
    private static final String KEY = "initializers";

    /** Number of running initializers in the whole JVM. It is almost always zero, which keeps {@link #await} cheap. */
    private static final AtomicInteger RUNNING = new AtomicInteger();

    /** A running initializer, whose thread holds the monitor of this object. */
    private static final class Initializer {
        final Class<?> type;

        Initializer(Class<?> type) {
            this.type = type;
        }
    }

    private JvmInitializers() {}

    @SuppressWarnings("unchecked")
    private static List<Initializer> of(Guest guest) {
        List<Initializer> running = (List<Initializer>) guest.statics().get(KEY);
        if (running == null) {
            running = new ArrayList<>();
            guest.statics().put(KEY, running);
        }
        return running;
    }

    /** Called at the start of a static initializer. */
    public static void enter(Class<?> type) {
        Guest guest = Guest.current();
        if (guest != null) {
            Initializer initializer = new Initializer(type);
            guest.enter(initializer);
            of(guest).add(initializer);
            RUNNING.incrementAndGet();
            RaceHooks.report(RaceHooks.Event.BEGIN_INITIALIZER, type);
        }
    }

    /** Called when a static initializer returns or throws. */
    public static void leave(Class<?> type) {
        Guest guest = Guest.current();
        if (guest == null) {
            return;
        }
        for (Initializer initializer : of(guest)) {
            if (initializer.type == type) {
                RUNNING.decrementAndGet();
                RaceHooks.report(RaceHooks.Event.END_INITIALIZER, type);
                of(guest).remove(initializer);
                guest.leave(initializer);
                return;
            }
        }
    }

    /** Waits while another thread initializes the class or one of its superclasses. */
    public static void await(Class<?> type) {
        Guest guest = RUNNING.get() == 0 ? null : Guest.current();
        if (guest == null) {
            return;
        }
        for (Initializer other = blocking(guest, type); other != null; other = blocking(guest, type)) {
            guest.enter(other);
            guest.leave(other);
        }
    }

    private static @Nullable Initializer blocking(Guest guest, Class<?> type) {
        for (Initializer initializer : of(guest)) {
            boolean isNeeded = initializer.type == type
                    || (!initializer.type.isInterface() && initializer.type.isAssignableFrom(type));
            if (isNeeded && !guest.holds(initializer) && Guest.UNSAFE.shouldBeInitialized(type)) {
                return initializer;
            }
        }
        return null;
    }

    public static void await(Object unsafe, @Nullable Class<?> type) {
        if (type != null) {
            await(type);
        }
    }

    public static void await(@Nullable String className) {
        Guest guest = RUNNING.get() == 0 ? null : Guest.current();
        if (guest != null) {
            for (Initializer initializer : new ArrayList<>(of(guest))) {
                if (initializer.type.getName().equals(className)) {
                    await(initializer.type);
                }
            }
        }
    }

    public static void await(@Nullable String className, boolean initializes, ClassLoader loader) {
        if (initializes) {
            await(className);
        }
    }
}
