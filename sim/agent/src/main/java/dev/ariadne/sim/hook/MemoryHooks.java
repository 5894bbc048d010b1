package dev.ariadne.sim.hook;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Reports the instructions of observed code to the model of stale reads. While no run of the JVM permits such reads, a hook only reads one field. Each
 * {@code access} is the code of a {@code MemoryAccess}, and each {@code site} is the index of a {@code CodeSite}.
 */
public final class MemoryHooks {
    /** The result of {@link #calls} if the end of the call is irrelevant. */
    public static final int KNOWN_CALL = -1;

    /** The events of a thread. Each has the name and the arguments of a hook. */
    public enum Event {
        FIELD,
        ELEMENT,
        HANDLE,
        UNSAFE,
        ACCESSED,
        SWAPPED,
        FENCE,
        FREEZES,
        USES_FROZEN,
        CREATED,
        CALLS,
        CALLS_UNKNOWN,
        STAYS_UNKNOWN,
        RETURNED,
        PASSES_ARRAY,
        SYNCHRONIZES,
        CAUGHT,
    }

    /** Receives the events of one thread, with the hooks disabled. */
    public interface Listener {
        /** Returns the result of the hook, if it has one. */
        int on(Event event, @Nullable Object target, @Nullable Object detail, long position, int access, int site);
    }

    private static final ClassValue<AtomicBoolean> CALLS_UNKNOWN_CODE = new ClassValue<>() {
        @Override
        protected AtomicBoolean computeValue(Class<?> type) {
            return new AtomicBoolean();
        }
    };

    /** A run's threads start after it has been counted, so the field need not be volatile. */
    private static int runs;

    private MemoryHooks() {}

    public static synchronized void countRuns(int change) {
        runs += change;
    }

    /**
     * Precedes an access. Until {@link #accessed} or {@link #swapped} follows, the variable may hold an old value.
     *
     * @param target the object, or the class through which the instruction names a static field
     * @param field the declaring class, the name and the descriptor, as in {@code com.acme.Pool.size:I}
     */
    public static void field(@Nullable Object target, String field, int access, int site) {
        if (runs != 0) {
            report(Event.FIELD, target, field, 0, access, site);
        }
    }

    /** @param name the field from which the line has read the array, or an empty string */
    public static void element(@Nullable Object array, int index, String name, int access, int site) {
        if (runs != 0) {
            report(Event.ELEMENT, array, name, index, access, site);
        }
    }

    /** See {@code Handles.cellOf}. */
    public static void handle(@Nullable Object handle, @Nullable Object target, int index, int access, int site) {
        if (runs != 0) {
            report(Event.HANDLE, target, handle, index, access, site);
        }
    }

    /** @param type the descriptor of the value */
    public static void unsafe(@Nullable Object target, long offset, String type, int access, int site) {
        if (runs != 0) {
            report(Event.UNSAFE, target, type, offset, access, site);
        }
    }

    public static void accessed() {
        report(Event.ACCESSED, null);
    }

    /** Follows a compare-and-set, and returns its result. That result is false if a weak one fails spuriously. */
    public static boolean swapped(boolean succeeded) {
        return (runs == 0 || report(Event.SWAPPED, null, null, succeeded ? 1 : 0, 0, 0) != 0) && succeeded;
    }

    /** A full fence has the volatile mode. */
    public static void fence(int access) {
        if (runs != 0) {
            report(Event.FENCE, null, null, 0, access, 0);
        }
    }

    /** Follows the creation of an object with final fields. The target is null if the constructor has lost its object. */
    public static void freezes(@Nullable Object target) {
        report(Event.FREEZES, target);
    }

    /** Precedes a read of an object's final field, or a use of a class that has an initializer. */
    public static void usesFrozen(@Nullable Object target) {
        report(Event.USES_FROZEN, target);
    }

    /** Follows a constructor of one of the JDK's collections. */
    public static void created(Object collection, int site) {
        if (runs != 0) {
            report(Event.CREATED, collection, null, 0, 0, site);
        }
    }

    /**
     * Precedes a call whose receiver decides which code runs. The result must be passed to {@link #returned}.
     *
     * @param function an argument that the receiver may call
     * @param access a read if the method would leave a collection unchanged, and an update if it would add an element
     */
    public static int calls(@Nullable Object receiver, @Nullable Object function, int access, int site) {
        return runs == 0 ? KNOWN_CALL : report(Event.CALLS, receiver, function, 0, access, site);
    }

    /** Like {@link #calls}, for code whose synchronization is unknown. */
    public static int callsUnknown() {
        return runs == 0 ? KNOWN_CALL : report(Event.CALLS_UNKNOWN, null, null, 0, 0, 0);
    }

    /** Is called at the start of a method that is too large for the other hooks. Its end is not reported. */
    public static void staysUnknown() {
        report(Event.STAYS_UNKNOWN, null);
    }

    public static void returned(int call) {
        if (call != KNOWN_CALL) {
            report(Event.RETURNED, null, null, call, 0, 0);
        }
    }

    /** Precedes a call in which the JDK reads or writes an array of the program. */
    public static void passesArray() {
        report(Event.PASSES_ARRAY, null);
    }

    /** Precedes a single instruction whose synchronization is unknown. */
    public static void synchronizes() {
        report(Event.SYNCHRONIZES, null);
    }

    /** Is called at the start of each exception handler. */
    public static void caught() {
        report(Event.CAUGHT, null);
    }

    /** Follows the creation of a method reference whose method is unknown. */
    public static void refersToUnknown(Object function) {
        Guest.beginOutside();
        try {
            CALLS_UNKNOWN_CODE.get(function.getClass()).set(true);
        } finally {
            Guest.endOutside();
        }
    }

    /** Returns whether a class is that of such a method reference. The hooks must be disabled. */
    public static boolean isReferenceToUnknown(Class<?> type) {
        return CALLS_UNKNOWN_CODE.get(type).get();
    }

    private static void report(Event event, @Nullable Object target) {
        if (runs != 0) {
            report(event, target, null, 0, 0, 0);
        }
    }

    private static int report(
            Event event, @Nullable Object target, @Nullable Object detail, long position, int access, int site) {
        Guest guest = Guest.current();
        Listener listener = guest == null ? null : guest.memoryListener;
        if (guest == null || listener == null || guest.isKilled()) {
            return KNOWN_CALL;
        }
        guest.inside = true;
        try {
            return listener.on(event, target, detail, position, access, site);
        } finally {
            guest.inside = false;
        }
    }
}
