package dev.ariadne.sim.hook.process;

import dev.ariadne.sim.hook.Guest;
import java.util.Locale;
import java.util.logging.Level;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the static fields of the JDK that each simulated process has its own copy of. Threads that are not simulated use the real
 * field. The {@code int} methods also serve the smaller primitive types.
 */
public class StaticHooks {
    protected StaticHooks() {}

    public static @Nullable Object get(@Nullable Object real, int slot) {
        Guest guest = Guest.current();
        return guest == null ? real : StaticValues.of(guest, slot).references[StaticGroup.index(slot)];
    }

    public static long get(long real, int slot) {
        Guest guest = Guest.current();
        return guest == null ? real : StaticValues.of(guest, slot).primitives[StaticGroup.index(slot)];
    }

    public static int get(int real, int slot) {
        return (int) get((long) real, slot);
    }

    public static float get(float real, int slot) {
        return Float.intBitsToFloat(get(Float.floatToRawIntBits(real), slot));
    }

    public static double get(double real, int slot) {
        return Double.longBitsToDouble(get(Double.doubleToRawLongBits(real), slot));
    }

    public static void put(@Nullable Object value, int slot) {
        Guest guest = Guest.current();
        if (guest == null) {
            StaticGroup.of(slot).putReal(StaticGroup.index(slot), value);
        } else {
            StaticValues.of(guest, slot).references[StaticGroup.index(slot)] = value;
        }
    }

    public static void put(long value, int slot) {
        Guest guest = Guest.current();
        if (guest == null) {
            StaticGroup.of(slot).putReal(StaticGroup.index(slot), value);
        } else {
            StaticValues.of(guest, slot).primitives[StaticGroup.index(slot)] = value;
        }
    }

    public static void put(int value, int slot) {
        put((long) value, slot);
    }

    public static void put(float value, int slot) {
        put(Float.floatToRawIntBits(value), slot);
    }

    public static void put(double value, int slot) {
        put(Double.doubleToRawLongBits(value), slot);
    }

    /**
     * Hides a process's class loader from the JDK's static initializers. Their results are shared by the whole JVM, so they must not depend on
     * the process that happened to trigger them.
     */
    public static @Nullable ClassLoader contextLoader(@Nullable ClassLoader loader, Thread thread) {
        Guest guest = Guest.of(thread);
        boolean isHidden = guest != null && thread == Thread.currentThread() && guest.isOutside();
        return isHidden ? ClassLoader.getSystemClassLoader() : loader;
    }

    /** Reads the real clock, for the JVM's performance counters. */
    public static long realNanoTime() {
        return System.nanoTime();
    }

    /** Returns whether a log level takes its localized name from the JDK's own resource bundle. */
    public static boolean isStandardLevel(Level level, Locale locale) {
        return level.getClass() == Level.class
                && Level.INFO.getResourceBundleName().equals(level.getResourceBundleName());
    }

    /**
     * Returns the current process's value of a per-process field, which is written as {@code java/net/URL.factory}. If there is no such value,
     * returns the real one.
     */
    public static @Nullable Object read(@Nullable Object real, String field) {
        int slot = StaticGroup.slot(field);
        return slot < 0 ? real : get(real, slot);
    }

    /** Does the same as {@link #read}. */
    public static @Nullable Object readNew(@Nullable Object real, String field) {
        return read(real, field);
    }

    /** Sets the process's value of a per-process field, and returns the value that the real field must have. */
    public static @Nullable Object write(@Nullable Object value, @Nullable Object real, String field) {
        int slot = StaticGroup.slot(field);
        if (slot < 0 || !Guest.isHere()) {
            return value;
        }
        put(value, slot);
        return real;
    }
}
