package dev.ariadne.sim.machine;

import dev.ariadne.sim.hook.Privileged;
import dev.ariadne.sim.loading.ProgramSpace;
import java.io.File;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.InetAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URL;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Finds the machines whose test code has captured the same mutable object. Such machines can affect each other without a message.
 *
 * <p>The search follows the fields of the test's lambdas and objects. It runs no code of the test, and does not affect the run.
 */
@Internal
@SuppressWarnings("ReferenceEquality") // a set would assign identity hashes, which the program could observe
public final class SharedVariables {
    /** Bounds the search for one machine. It visits the captured objects themselves first. */
    private static final int OBJECTS_MAX = 1_000;

    private static final List<Class<?>> VALUE_TYPES = List.of(
            String.class,
            Boolean.class,
            Character.class,
            Enum.class,
            Class.class,
            Charset.class,
            File.class,
            Path.class,
            InetAddress.class,
            SocketAddress.class,
            URI.class,
            URL.class,
            UUID.class);

    private static final Pattern STATELESS_NAMES = Pattern.compile(
            "(dev\\.ariadne\\.sim\\.|java\\.time\\.|java\\.util\\.(ImmutableCollections|Collections\\$Empty)).*|.*Logger(Adapter)?");

    private SharedVariables() {}

    /** Returns the candidates that share a variable with the given machine. */
    public static Stream<Machine> partnersOf(Machine machine, List<Machine> candidates) {
        List<Object> own = variablesOf(machine);
        return candidates.stream()
                .filter(other -> !own.isEmpty() && other != machine)
                .filter(other -> variablesOf(other).stream().anyMatch(variable -> contains(own, variable)));
    }

    private static List<Object> variablesOf(Machine machine) {
        List<Object> reached = new ArrayList<>();
        List<Object> variables = new ArrayList<>();
        if (machine.body() instanceof Body.Code code) {
            reached.add(code.testCode());
        }
        for (int next = 0; next < Math.min(reached.size(), OBJECTS_MAX); next++) {
            Object object = reached.get(next);
            if (visit(object, reached)) {
                variables.add(object);
            }
        }
        return variables;
    }

    /** Adds the values of an object's fields to the list, and returns whether the object may be mutable. The objects of libraries always may. */
    private static boolean visit(Object object, List<Object> reached) {
        boolean isMutable = false;
        Class<?> type = object.getClass();
        try {
            for (; isUserCode(type); type = Objects.requireNonNull(type.getSuperclass())) {
                for (Field field : type.getDeclaredFields()) {
                    if (Modifier.isStatic(field.getModifiers())) {
                        continue;
                    }
                    isMutable |= !Modifier.isFinal(field.getModifiers());
                    Object value =
                            field.getType().isPrimitive() ? null : Privileged.field(object, type, field.getName());
                    if (mayHaveState(value) && !contains(reached, value)) {
                        reached.add(value);
                    }
                }
            }
        } catch (LinkageError e) {
            return true; // the type of a field belongs to an optional dependency
        }
        return isMutable || (type != Object.class && type != Record.class);
    }

    private static boolean isUserCode(Class<?> type) {
        return type.getClassLoader() instanceof ProgramSpace space
                && !type.isArray()
                && space.isUserCode(type.getNestHost().getName().replace('.', '/'));
    }

    /** Loggers and the objects of the simulator, such as {@code Sim}, do not count, because unrelated clients often capture them. */
    private static boolean mayHaveState(@Nullable Object object) {
        if (object == null || VALUE_TYPES.stream().anyMatch(type -> type.isInstance(object))) {
            return false;
        }
        String name = object.getClass().getName();
        boolean isPlainNumber = object instanceof Number && !name.startsWith("java.util.concurrent.");
        return isUserCode(object.getClass())
                || !(isPlainNumber || STATELESS_NAMES.matcher(name).matches());
    }

    private static boolean contains(List<Object> objects, @Nullable Object wanted) {
        return objects.stream().anyMatch(object -> object == wanted);
    }
}
