package dev.ariadne.sim.hook.process;

import dev.ariadne.sim.hook.Guest;
import java.util.Properties;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Initializes a process's copy of the properties that the JDK records at startup, such as {@code user.home} and {@code jdk.serialFilter}. Each
 * overload is called at the start of a {@link System} method that lets the process change its properties.
 */
public final class StartupProperties {
    private static volatile int slot = -1;

    private static volatile @Nullable BiConsumer<String, String> listener;

    private StartupProperties() {}

    /** Passes each property that any thread sets from now on to a listener. */
    public static void listen(BiConsumer<String, String> onSet) {
        listener = onSet;
    }

    public static void record() {
        Guest guest = Guest.current();
        if (guest != null) {
            if (slot < 0) {
                slot = StaticGroup.slot("jdk/internal/util/StaticProperty.JAVA_HOME");
            }
            StaticValues.of(guest, slot);
        }
    }

    public static void record(@Nullable Properties replacement) {
        record();
    }

    public static void record(@Nullable String name) {
        record();
    }

    public static void record(@Nullable String name, @Nullable String value) {
        record();
        BiConsumer<String, String> onSet = listener;
        if (onSet != null && name != null && value != null) {
            onSet.accept(name, value);
        }
    }
}
