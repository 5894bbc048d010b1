package dev.ariadne.sim.debug;

import com.google.common.primitives.Primitives;
import dev.ariadne.sim.debug.Expression.Scope;
import dev.ariadne.sim.hook.classes.HashHooks;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Resolves the names of an {@link Expression} by reflection, regardless of their access modifiers. */
final class Members {
    private Members() {}

    /** Returns a local variable, a captured variable, or a field of the current class or of an enclosing class. */
    static @Nullable Object variable(Scope scope, String name) throws ReflectiveOperationException {
        if (scope.locals().containsKey(name)) {
            return scope.locals().get(name);
        }
        Object instance = scope.locals().get("this");
        for (Class<?> type = scope.owner(); type != null; type = type.getEnclosingClass()) {
            Class<?> searched = type;
            Field field =
                    find(type, name).or(() -> find(searched, "val$" + name)).orElse(null);
            if (field != null && (instance != null || Modifier.isStatic(field.getModifiers()))) {
                return read(field, instance);
            }
            Optional<Field> outer = Stream.of(type.getDeclaredFields())
                    .filter(candidate -> candidate.getName().startsWith("this$"))
                    .findFirst();
            instance = instance == null || outer.isEmpty() ? null : read(outer.get(), instance);
        }
        throw new NoSuchFieldException("no variable " + name + " at this line; "
                + (scope.locals().isEmpty()
                        ? "it has no local variables, or was compiled without -g"
                        : "it has " + String.join(", ", scope.locals().keySet())));
    }

    static @Nullable Object field(@Nullable Object receiver, String name) throws ReflectiveOperationException {
        Class<?> type = classOf(receiver, name);
        if (type.isArray() && name.equals("length")) {
            return Array.getLength(Objects.requireNonNull(receiver));
        }
        return read(
                find(type, name).orElseThrow(() -> new NoSuchFieldException(type.getName() + " has no field " + name)),
                receiver);
    }

    static @Nullable Object element(@Nullable Object array, @Nullable Object index)
            throws ReflectiveOperationException {
        if (array == null || !array.getClass().isArray() || !(index instanceof Integer position)) {
            throw new ReflectiveOperationException("[] needs an array and an int; use get() for a list or a map");
        }
        return Array.get(array, position);
    }

    static @Nullable Object call(@Nullable Object receiver, String name, @Nullable Object[] arguments)
            throws ReflectiveOperationException {
        return call(classOf(receiver, name), receiver, name, arguments);
    }

    static @Nullable Object callInScope(Scope scope, String name, @Nullable Object[] arguments)
            throws ReflectiveOperationException {
        return call(scope.owner(), scope.locals().get("this"), name, arguments);
    }

    private static @Nullable Object call(
            Class<?> type, @Nullable Object receiver, String name, @Nullable Object[] arguments)
            throws ReflectiveOperationException {
        if (name.equals("hashCode") && arguments.length == 0 && receiver != null) {
            return HashHooks.hashCode(receiver); // a reflective call would assign an identity hash that no hook sees
        }
        // A JDK class is often inaccessible, but an interface or a superclass declares the same method.
        return supertypes(type).stream()
                .flatMap(declaring -> Stream.of(declaring.getDeclaredMethods()))
                .filter(method -> method.getName().equals(name) && accepts(method, arguments))
                .filter(method -> receiver != null || Modifier.isStatic(method.getModifiers()))
                .filter(Method::trySetAccessible)
                .min(Comparator.comparingInt(method -> conversions(method, arguments)))
                .orElseThrow(() -> new NoSuchMethodException(
                        type.getName() + " has no accessible method " + name + " for these arguments"))
                .invoke(receiver, arguments);
    }

    private static boolean accepts(Method method, @Nullable Object[] arguments) {
        Class<?>[] parameters = method.getParameterTypes();
        boolean accepts = parameters.length == arguments.length;
        for (int i = 0; accepts && i < parameters.length; i++) {
            accepts = arguments[i] == null
                    ? !parameters[i].isPrimitive()
                    : Primitives.wrap(parameters[i]).isInstance(arguments[i])
                            || (parameters[i] == long.class && arguments[i] instanceof Integer);
        }
        return accepts;
    }

    /** Counts the arguments whose class differs from the parameter's type, so that the most specific overload is called. */
    private static int conversions(Method method, @Nullable Object[] arguments) {
        int count = 0;
        for (int i = 0; i < arguments.length; i++) {
            Object argument = arguments[i];
            count += argument != null && Primitives.wrap(method.getParameterTypes()[i]) == argument.getClass() ? 0 : 1;
        }
        return count;
    }

    private static Class<?> classOf(@Nullable Object receiver, String member) throws ReflectiveOperationException {
        if (receiver == null) {
            throw new ReflectiveOperationException("the value before ." + member + " is null");
        }
        return receiver.getClass();
    }

    /** Returns a class and all its supertypes, the nearest first. */
    private static List<Class<?>> supertypes(Class<?> type) {
        List<Class<?>> all = new ArrayList<>(List.of(type));
        for (int i = 0; i < all.size(); i++) {
            Stream.concat(
                            Stream.ofNullable(all.get(i).getSuperclass()),
                            Stream.of(all.get(i).getInterfaces()))
                    .filter(parent -> !all.contains(parent))
                    .forEach(all::add);
        }
        return all;
    }

    static Optional<Field> find(Class<?> type, String name) {
        return supertypes(type).stream()
                .flatMap(declaring -> Stream.of(declaring.getDeclaredFields()))
                .filter(field -> field.getName().equals(name))
                .findFirst();
    }

    static @Nullable Object read(Field field, @Nullable Object receiver) throws IllegalAccessException {
        if (!field.trySetAccessible()) {
            throw new IllegalAccessException("the JDK hides the field " + field.getName() + "; call a method instead");
        }
        return field.get(receiver);
    }
}
