package dev.ariadne.sim.check;

import dev.ariadne.sim.hook.Privileged;
import dev.ariadne.sim.hook.TraceHooks;
import dev.ariadne.sim.thread.Stacks;
import java.util.Collection;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an {@link IllegalStateException} or a {@link NoSuchElementException} reports that its caller has misused data in memory. Any other
 * class may use these types for an outage, as {@code Scanner} does for a broken connection.
 */
final class Misuse {
    /** These types hold their data themselves. A plain iterator is not among them, because it can read from a connection. */
    private static final List<Class<?>> CONTAINERS = List.of(Collection.class, Map.class, ListIterator.class);

    /** These classes of the JDK work only on data in memory. */
    private static final List<String> IN_MEMORY = List.of(
            "java.util.Arrays",
            "java.util.Collections",
            "java.util.ImmutableCollections",
            "java.util.Optional",
            "java.util.OptionalDouble",
            "java.util.OptionalInt",
            "java.util.OptionalLong",
            "java.util.StringTokenizer",
            "java.util.Timer",
            "java.util.regex.Matcher",
            "java.util.stream.AbstractPipeline",
            "java.util.stream.Collectors");

    private Misuse() {}

    static boolean isReportedBy(Throwable thrown) {
        StackTraceElement[] stack = Stacks.of(thrown);
        Class<?> thrower = stack.length == 0 ? null : classOf(stack[0], thrown);
        boolean isAboutState = thrown instanceof IllegalStateException;
        if (stack.length == 0 || Stacks.isOfProgram(stack[0])) {
            // A pool or a client explains an outage in its message.
            return TraceHooks.messageOf(thrown) == null && (isAboutState || (thrower != null && isContainer(thrower)));
        } else if (thrower == null || (isAboutState && Queue.class.isAssignableFrom(thrower))) {
            return false; // a bounded queue is full
        }
        return isContainer(thrower) || IN_MEMORY.contains(thrower.getNestHost().getName());
    }

    /** The iterator of a collection is usually nested in it. */
    private static boolean isContainer(Class<?> type) {
        return CONTAINERS.stream()
                .anyMatch(container ->
                        container.isAssignableFrom(type) || container.isAssignableFrom(type.getNestHost()));
    }

    /** The JVM keeps the classes of an exception's first frames in its backtrace. A search by name could load a class, and thus affect the run. */
    private static @Nullable Class<?> classOf(StackTraceElement frame, Throwable thrown) {
        if (Privileged.field(thrown, Throwable.class, "backtrace") instanceof Object[] parts) {
            for (Object part : parts) {
                for (Object entry : part instanceof Object[] entries ? entries : new Object[0]) {
                    if (entry instanceof Class<?> type && type.getName().equals(frame.getClassName())) {
                        return type;
                    }
                }
            }
        }
        return null;
    }
}
