package dev.ariadne.sim.debug;

import dev.ariadne.sim.library.Logging;
import java.lang.reflect.Method;
import java.text.MessageFormat;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Formats the arguments of a call to SLF4J, Log4j, Commons Logging, {@code java.util.logging} or {@code System.Logger}. */
final class LogMessages {
    /** Stands for a null argument, which a deque cannot hold. */
    private static final String NULL = "null";

    private static final Set<String> DEBUG_LEVELS = Set.of("TRACE", "DEBUG", "FINEST", "FINER", "FINE", "CONFIG");

    private LogMessages() {}

    /** Returns whether a call logs at a level below INFO. The probes select all other methods by their names. */
    static boolean isDebug(String method, @Nullable Object[] arguments) {
        return !method.equals("log") || (arguments.length > 1 && DEBUG_LEVELS.contains(String.valueOf(arguments[0])));
    }

    /** Returns the level and the message, such as {@code DEBUG sent 3 notes}. */
    static String format(String method, @Nullable Object[] arguments) throws ReflectiveOperationException {
        Deque<Object> rest = new ArrayDeque<>();
        for (int i = 0; i < arguments.length; i++) {
            Object argument = arguments[i];
            if (argument instanceof Object[] varargs && i == arguments.length - 1 && i > 0) {
                Arrays.stream(varargs).forEach(element -> rest.add(element == null ? NULL : element));
            } else {
                rest.add(argument == null ? NULL : argument);
            }
        }
        boolean hasLevel = method.equals("log");
        String level = hasLevel ? rest.remove().toString() : method.toUpperCase(Locale.ROOT);
        if (rest.size() > 1 && isMarker(rest.getFirst())) {
            rest.remove();
        }
        if (rest.size() > 1 && rest.getFirst() instanceof Throwable) {
            rest.add(rest.remove()); // java.util.logging takes the exception before a supplier
        }
        String pattern = rest.isEmpty() ? "" : text(rest.remove());
        StringBuilder message = new StringBuilder(level).append(' ');
        if (hasLevel && !rest.isEmpty() && pattern.matches("(?s).*\\{\\d.*")) {
            return message.append(new MessageFormat(pattern, Locale.ROOT).format(rest.toArray()))
                    .toString();
        }
        int from = 0;
        for (int at = pattern.indexOf("{}"); at >= 0 && !rest.isEmpty(); at = pattern.indexOf("{}", from)) {
            message.append(pattern, from, at).append(text(rest.remove()));
            from = at + 2;
        }
        message.append(pattern, from, pattern.length());
        for (Object unused : rest) {
            message.append(": ").append(text(unused));
        }
        return message.toString();
    }

    private static boolean isMarker(Object argument) {
        return Arrays.stream(argument.getClass().getInterfaces())
                .anyMatch(type -> type.getName().matches(Logging.MARKER));
    }

    private static String text(Object argument) throws ReflectiveOperationException {
        if (argument instanceof Supplier<?> supplier) {
            return Values.plain(supplier.get());
        }
        for (Class<?> type : argument.getClass().getInterfaces()) {
            if (type.getName().equals(Logging.LAZY_ARGUMENT)) {
                Method get = type.getMethod("get");
                return Values.plain(get.invoke(argument));
            }
        }
        return Values.plain(argument);
    }
}
