package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.Sim;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Removes the callbacks of other extensions from the outer execution of a test, because each run calls those callbacks itself.
 *
 * <p>No public extension point can do this. An extension can add others but not remove them, an {@code InvocationInterceptor} skips only the test's
 * own methods, and an {@code ExecutionCondition} would report the whole test as skipped. This class therefore edits the engine's extension registry
 * by reflection. If that is not possible, the callbacks also run on the outer, unused instance.
 */
final class OuterRegistry {
    /** The extension interfaces that select and report tests. Those tasks remain with the outer execution. */
    private static final Set<String> OUTER_ROLES = Set.of(
            "ExecutionCondition",
            "TestWatcher",
            "PreInterruptCallback",
            "TestTemplateInvocationContextProvider",
            "ClassTemplateInvocationContextProvider");

    private OuterRegistry() {}

    /** Removes the callbacks from a context and its future children. Returns whether that was possible. */
    static boolean removeCallbacks(ExtensionContext context) {
        try {
            Object invoker = context.getExecutableInvoker();
            if (field(invoker, "extensionContext").get(invoker) != context) {
                return false; // JUnit 5.10 exposes only the parent's registry, which other tests use too
            }
            Object registry = field(invoker, "extensionRegistry").get(invoker);
            Method register =
                    registry.getClass().getMethod("registerSyntheticExtension", Extension.class, Object.class);
            List<?> all = (List<?>)
                    registry.getClass().getMethod("getExtensions", Class.class).invoke(registry, Extension.class);
            List<Object> kept = new ArrayList<>(List.of(new UnusedArguments()));
            for (Object extension : all) {
                Object reduced = reduce(extension);
                if (reduced != null) {
                    kept.add(reduced);
                }
            }
            // Replace the list, since JUnit may be iterating over it.
            field(registry, "registeredExtensions").set(registry, new ArrayList<>());
            for (Field field : registry.getClass().getDeclaredFields()) {
                if (field.getName().equals("parent")) {
                    field(registry, "parent").set(registry, null);
                } else if (field.getName().equals("lateInitExtensions")) {
                    ((Map<?, ?>) field(registry, "lateInitExtensions").get(registry)).clear();
                }
            }
            for (Object extension : kept) {
                register.invoke(registry, extension, OuterRegistry.class);
            }
            return true;
        } catch (ReflectiveOperationException | RuntimeException inaccessible) {
            return false;
        }
    }

    /**
     * Returns an extension that implements only those interfaces of the given extension that are in {@link #OUTER_ROLES}, or null if there are none.
     */
    private static @Nullable Object reduce(Object extension) {
        Class<?> type = extension.getClass();
        if (extension instanceof Placeholder
                || extension instanceof TestEntry
                || type.getName().equals("org.junit.jupiter.engine.extension.TimeoutExtension")) {
            return extension;
        }
        List<Class<?>> roles = TestShape.hierarchy(type).stream()
                .filter(role -> role.getName().startsWith("org.junit.jupiter.")
                        && role.isInterface()
                        && role != Extension.class
                        && Extension.class.isAssignableFrom(role))
                .toList();
        Class<?>[] outer = roles.stream()
                .filter(role -> OUTER_ROLES.contains(role.getSimpleName()))
                .toArray(Class<?>[]::new);
        if (outer.length == 0) {
            return null;
        }
        if (outer.length == roles.size()) {
            return extension;
        }
        return Proxy.newProxyInstance(Extension.class.getClassLoader(), outer, (proxy, method, arguments) -> {
            try {
                return method.invoke(extension, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause() == null ? e : e.getCause();
            }
        });
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** Supplies null or zero as the arguments of calls that the outer execution skips. */
    private static final class UnusedArguments implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() != Sim.class;
        }

        @Override
        public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return Array.get(Array.newInstance(parameter.getParameter().getType(), 1), 0);
        }
    }
}
