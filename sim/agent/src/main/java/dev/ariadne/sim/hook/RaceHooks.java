package dev.ariadne.sim.hook;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

/** Reports synchronization to the vector clocks of a run, and accesses to its detector of data races. While no run of the JVM has such clocks, a hook only reads one field. */
public final class RaceHooks {
    /** The key of an operation that may concern any field or element of its object. The keys of volatile fields are not negative. */
    public static final int ANY = -1;

    public static final int MONITOR = -2;

    /** The key for the end of a constructor that has written final fields, or of a static initializer. */
    public static final int INITIALIZED = -3;

    /** The events of a thread. */
    public enum Event {
        ACQUIRE,
        RELEASE,
        ACCESS,
        /** A call that was reported as an access has returned normally. */
        RETURN,
        /** The call that was just reported as an access concerns an entry of a map. The target is the entry's key. */
        ENTRY,
        /** The key of these two events identifies a direction of a connection, or is {@link RaceHooks#ANY}. */
        SEND,
        RECEIVE,
        BEGIN_INITIALIZER,
        END_INITIALIZER,
        /** Everything that any thread has done so far precedes everything that follows. */
        BARRIER,
    }

    /** Receives the events of one thread, with the hooks disabled. */
    public interface Listener {
        /**
         * @param target null for a static field
         * @param key the part of the target, such as the index of an array element
         * @param site the index of an {@code CheckedSite}, if the event is an access or a return
         */
        void on(Event event, @Nullable Object target, int key, int site);
    }

    /** These objects stand for the means of communication that have no object of their own. */
    public static final Object FILES = new Object();

    public static final Object FENCES = new Object();
    public static final Object MOCKS = new Object();

    /** A run's threads start after it has been counted, so the field need not be volatile. */
    private static int detectors;

    private RaceHooks() {}

    public static synchronized void countDetectors(int change) {
        detectors += change;
    }

    public static void acquire(@Nullable Object target, int key) {
        if (detectors != 0) {
            report(Event.ACQUIRE, target, key, 0);
        }
    }

    public static void release(@Nullable Object target, int key) {
        if (detectors != 0) {
            report(Event.RELEASE, target, key, 0);
        }
    }

    public static void exchange(@Nullable Object target, int key) {
        if (detectors != 0) {
            acquire(target, key);
            release(target, key);
        }
    }

    /** Precedes a reflective read or write, which synchronizes if the field is volatile. The write of a final field freezes it (JLS 17.5.3). */
    public static void reflects(@Nullable Field field, @Nullable Object target, boolean writes) {
        if (detectors != 0 && field != null && Modifier.isVolatile(field.getModifiers())) {
            Object holder = Modifier.isStatic(field.getModifiers()) ? null : target;
            report(writes ? Event.RELEASE : Event.ACQUIRE, holder, ANY, 0);
        } else if (detectors != 0 && field != null && writes && Modifier.isFinal(field.getModifiers())) {
            report(Event.RELEASE, target, INITIALIZED, 0);
        }
    }

    public static void access(@Nullable Object target, int index, int site) {
        if (detectors != 0) {
            report(Event.ACCESS, target, index, site);
        }
    }

    public static void entry(@Nullable Object key) {
        report(Event.ENTRY, key);
    }

    public static void returned(int site) {
        if (detectors != 0) {
            report(Event.RETURN, null, 0, site);
        }
    }

    public static void report(Event event, @Nullable Object target) {
        if (detectors != 0) {
            report(event, target, 0, 0);
        }
    }

    private static void report(Event event, @Nullable Object target, int key, int site) {
        Guest guest = Guest.current();
        Listener listener = guest == null ? null : guest.races;
        if (guest != null && listener != null && !guest.isKilled()) {
            guest.inside = true;
            try {
                listener.on(event, target, key, site);
            } finally {
                guest.inside = false;
            }
        }
    }
}
