package dev.ariadne.sim.check;

import java.nio.BufferOverflowException;
import java.nio.BufferUnderflowException;
import java.util.ConcurrentModificationException;
import java.util.EmptyStackException;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/** The types of exceptions that always indicate a programming error. The generic checks and the advice for existing tests share them. */
@Internal
public final class ErrorTypes {
    private static final List<Class<? extends Throwable>> TYPES = List.of(
            ArithmeticException.class,
            ArrayStoreException.class,
            AssertionError.class,
            BufferOverflowException.class,
            BufferUnderflowException.class,
            ClassCastException.class,
            ConcurrentModificationException.class,
            EmptyStackException.class,
            IllegalMonitorStateException.class,
            IllegalThreadStateException.class,
            IndexOutOfBoundsException.class,
            NegativeArraySizeException.class,
            NullPointerException.class,
            StackOverflowError.class);

    private ErrorTypes() {}

    public static boolean include(Throwable thrown) {
        return TYPES.stream().anyMatch(listed -> listed.isInstance(thrown));
    }

    /** Decides by the class name from a log. The JDK's subclasses, such as {@code ArrayIndexOutOfBoundsException}, end with their parent's name. */
    public static boolean includeName(String className) {
        return className.startsWith("java.")
                && TYPES.stream().anyMatch(listed -> className.endsWith(listed.getSimpleName()));
    }
}
