package dev.ariadne.sim.debug;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Turns the program's values into text. */
final class Values {
    private Values() {}

    /** Returns the text that some code computes, or a description of the error in angle brackets. The program never sees such an error. */
    static String orError(Callable<String> text) {
        try {
            return text.call();
        } catch (InvocationTargetException e) {
            return "<threw " + e.getCause() + ">";
        } catch (ReflectiveOperationException e) {
            return "<" + e.getMessage() + ">";
        } catch (Exception | AssertionError | LinkageError | StackOverflowError e) {
            return "<threw " + e + ">";
        }
    }

    /** Like {@link #plain}, but quotes a string, and lists the fields of an object whose class has no {@code toString} of its own. */
    static String detailed(@Nullable Object value) throws ReflectiveOperationException {
        if (value instanceof String text) {
            return '"' + text + '"';
        } else if (value == null
                || value.getClass().isArray()
                || value.getClass().getModule().isNamed()
                || value.getClass().getMethod("toString").getDeclaringClass() != Object.class) {
            return plain(value);
        }
        StringJoiner fields = new StringJoiner(", ", value.getClass().getSimpleName() + "{", "}");
        for (Class<?> type = value.getClass(); !type.getModule().isNamed(); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()) {
                    fields.add(field.getName() + "=" + plain(Members.read(field, value)));
                }
            }
        }
        return fields.toString();
    }

    /** Like {@link String#valueOf(Object)}, but lists the elements of an array. */
    static String plain(@Nullable Object value) {
        String wrapped = Arrays.deepToString(new Object[] {value});
        return wrapped.substring(1, wrapped.length() - 1);
    }
}
