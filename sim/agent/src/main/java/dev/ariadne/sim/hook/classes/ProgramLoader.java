package dev.ariadne.sim.hook.classes;

import dev.ariadne.sim.hook.Guest;
import org.jspecify.annotations.Nullable;

/** The class loader of a machine. It initializes its classes in place of the JVM, so that it can initialize them again for another process. */
public interface ProgramLoader {
    /** The reason why the JVM receives a class file. */
    enum Definition {
        NEW,
        HIDDEN,
        /** Another agent changes a class that is already loaded. */
        REDEFINED
    }

    /**
     * Returns whether the current thread must now run the static initializer of a class and then call {@link #ended}. If another thread is
     * running the initializer, this method waits for it.
     */
    boolean begins(Class<?> type);

    /** Returns the object to store in a static final field, given the one that the running initializer has created. */
    default Object constant(Class<?> type, String field, Object fresh) {
        return fresh;
    }

    /** Records the result of the initializer, and throws what the JVM would throw if the initializer failed. */
    void ended(Class<?> type, @Nullable Throwable thrown);

    /** Initializes one of this loader's classes if necessary. */
    void initialize(Class<?> type);

    /** Returns the class that stores the static fields of one of this loader's classes. It differs from that class only for interfaces. */
    default Class<?> storage(Class<?> type) {
        return type;
    }

    /** Reports that a process defines a class in this loader, and returns the class file with {@linkplain AliasHooks aliases} applied. */
    default byte[] generates(byte[] file) {
        return file;
    }

    /** Returns the binary name by which the JVM knows a class or an array class. It differs only for a generated class. */
    default String jvmName(String name) {
        return name;
    }

    /**
     * Reports that one of this loader's classes is linking a call site whose bootstrap method may return a result that retains objects of the
     * process.
     */
    default void links(String bootstrapClass) {}

    /**
     * Returns the loader that a process must use in place of one that it has just constructed. If the result is {@linkplain LauncherHooks reusable},
     * this object initializes its classes, as it does its own.
     */
    default ClassLoader reuse(ClassLoader fresh, Guest guest) {
        return fresh;
    }

    /** Loads a class on behalf of a reusable result of {@link #reuse}. */
    default Class<?> load(ClassLoader reused, String name) throws ClassNotFoundException {
        throw new ClassNotFoundException(name);
    }

    /** Rewrites a class that this loader, or a loader created by its program, is about to define. */
    default byte[] rewrite(ClassLoader definer, byte[] file, Definition definition) {
        return file;
    }
}
