package dev.ariadne.sim.hook;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Receives the calls of the probes that follow the fields and collections of a program. A place is text such as {@code Ledger.java:21}. */
public final class VariableHooks {
    private static volatile Listener[] listeners = {};

    /** Observes one run. Each report is enclosed in calls of {@link #begin} and {@link #end}. */
    public interface Listener {
        /** If the current thread belongs to the observed run, takes the thread out of the simulation and returns true. */
        boolean begin();

        void end();

        /** Reports an object whose constructor has called the constructor of its superclass. */
        default void created(Object object) {}

        /** Reports that a local variable has been initialized with an object of {@code java.util}. */
        default void declared(Object value, String method, String name) {}

        /**
         * Reports that the thread is about to read a field.
         *
         * @param owner null for a static field
         * @param type the class that declares or inherits the field
         */
        void reads(@Nullable Object owner, Class<?> type, String field, String place);

        /** Reports that the thread has written a field. See {@link #reads} for the parameters. */
        void wrote(@Nullable Object owner, Class<?> type, String field, String place);

        /** Reports that the thread is about to call a method, whose receiver may be a collection or an atomic. */
        void calls(Object receiver, String method, @Nullable Object[] arguments, String place);

        /** @param result {@code Void.class} if the method has no result */
        default void returned(@Nullable Object result, Object receiver, String method, @Nullable Object[] arguments) {}
    }

    private VariableHooks() {}

    public static synchronized void add(Listener listener) {
        Listener[] more = Arrays.copyOf(listeners, listeners.length + 1);
        more[more.length - 1] = listener;
        listeners = more;
    }

    public static synchronized void remove(Listener listener) {
        listeners = Arrays.stream(listeners)
                .filter(other -> !other.equals(listener))
                .toArray(Listener[]::new);
    }

    private static @Nullable Listener begin() {
        for (Listener listener : listeners) {
            if (listener.begin()) {
                return listener;
            }
        }
        return null;
    }

    public static void created(Object object) {
        Listener listener = begin();
        if (listener != null) {
            try {
                listener.created(object);
            } finally {
                listener.end();
            }
        }
    }

    public static void declared(@Nullable Object value, String method, String name) {
        if (value == null) {
            return;
        }
        Listener listener = begin();
        if (listener != null) {
            try {
                listener.declared(value, method, name);
            } finally {
                listener.end();
            }
        }
    }

    public static void reads(@Nullable Object owner, Class<?> type, String field, String place) {
        Listener listener = begin();
        if (listener != null) {
            try {
                listener.reads(owner, type, field, place);
            } finally {
                listener.end();
            }
        }
    }

    public static void wrote(@Nullable Object owner, Class<?> type, String field, String place) {
        Listener listener = begin();
        if (listener != null) {
            try {
                listener.wrote(owner, type, field, place);
            } finally {
                listener.end();
            }
        }
    }

    public static void calls(@Nullable Object receiver, String method, @Nullable Object[] arguments, String place) {
        if (receiver == null) {
            return;
        }
        Listener listener = begin();
        if (listener != null) {
            try {
                listener.calls(receiver, method, arguments, place);
            } finally {
                listener.end();
            }
        }
    }

    public static void returned(@Nullable Object result, Object receiver, String method, @Nullable Object[] arguments) {
        Listener listener = begin();
        if (listener != null) {
            try {
                listener.returned(result, receiver, method, arguments);
            } finally {
                listener.end();
            }
        }
    }
}
