package dev.ariadne.sim.library;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The internals of the test descriptors of Kotest, Jupiter and the Vintage engine. This class uses reflection, because only the user's class path has
 * those engines. Tested with Kotest 6.1.11, with Jupiter 5.14.5 and 6.1.3, and with Vintage 5.14.5 and JUnit 4.13.2.
 */
public final class TestEngines {
    public static final String KOTEST = "kotest";

    private TestEngines() {}

    /** Kotest ignores filters, and executes a list that its root keeps. That list has the name "classes" before version 6. */
    public static void removeKotestSpecs(Object root) throws ReflectiveOperationException {
        Method getter = Stream.of(root.getClass().getMethods())
                .filter(method -> method.getName().matches("getSpecs|getClasses"))
                .findFirst()
                .orElseThrow(NoSuchMethodException::new);
        ((List<?>) getter.invoke(root)).clear();
    }

    /** Removes the descriptors that a pruned class template of Jupiter keeps for its invocations, and returns them. */
    public static Set<Object> takeHiddenChildren(Object template) throws ReflectiveOperationException {
        Collection<?> ofAll = (Collection<?>) field(template, "childrenPrototypes");
        Map<?, ?> byInvocation = (Map<?, ?>) field(template, "childrenPrototypesByIndex");
        Set<Object> children = new LinkedHashSet<>(ofAll);
        for (Object ofInvocation : byInvocation.values()) {
            for (Object child : (Collection<?>) ofInvocation) {
                children.add(
                        ((Optional<?>) child.getClass().getMethod("getParent").invoke(child)).orElseThrow());
            }
        }
        ofAll.clear();
        byInvocation.clear();
        return children;
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }

    /** Makes the runner behind the descriptor of a JUnit 4 class execute the methods in the order of their ranks. */
    public static <T> void sortVintageClass(T type, Iterable<? extends T> methods, ToIntFunction<T> rank)
            throws ReflectiveOperationException {
        Map<String, Integer> ranks = new HashMap<>();
        for (T method : methods) {
            ranks.put(
                    method.getClass().getMethod("getDescription").invoke(method).toString(), rank.applyAsInt(method));
        }
        Comparator<Object> order = Comparator.comparing(description -> ranks.getOrDefault(description.toString(), -1));
        ClassLoader loader = type.getClass().getClassLoader();
        Object request = type.getClass().getMethod("toRequest").invoke(type);
        Object runner = loader.loadClass("org.junit.runner.Request")
                .getMethod("getRunner")
                .invoke(request);
        Class<?> sorter = loader.loadClass("org.junit.runner.manipulation.Sorter");
        sorter.getMethod("apply", Object.class)
                .invoke(sorter.getConstructor(Comparator.class).newInstance(order), runner);
    }
}
