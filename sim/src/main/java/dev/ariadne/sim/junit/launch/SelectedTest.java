package dev.ariadne.sim.junit.launch;

import dev.ariadne.sim.engine.settings.ReplayLine;
import java.lang.annotation.Annotation;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A test that a launcher selects by its ID, together with the tests that it registers dynamically.
 *
 * @param engineClass the class of the engine that executes the test
 * @param id the test's unique ID in that engine
 * @param method an asterisk if the test is not a method
 * @param number counts the tests with the same class and method, from 1
 * @param group the unique ID of the outermost container, which is usually the test's class
 * @param position grows in the order in which the engine runs its tests
 * @param isMovable whether the test's author has left the order within the group open
 * @param place identifies a test whose ID may differ in another discovery; otherwise it is empty. See {@link VintagePlaces}.
 */
public record SelectedTest(
        String engineClass,
        String id,
        Class<?> type,
        String method,
        int number,
        String group,
        int position,
        boolean isMovable,
        String place) {
    /** Returns the name that reports and folders use. */
    public String name() {
        return ReplayLine.nameOf(type)
                + (method.equals("*") ? "" : "." + method.replaceAll("[^\\p{L}\\p{N}_$.-]", "_"))
                + (number == 1 ? "" : "." + number);
    }

    /** Returns the name that options and the file of accepted tests use. It has no spaces or commas. */
    public String key() {
        return type.getName() + "#" + method.replaceAll("[\\s,]", "_") + (number == 1 ? "" : "." + number);
    }

    boolean isOfVintage() {
        return engineClass.startsWith("org.junit.vintage.");
    }

    /** Returns whether an annotation disables the test on every JVM. */
    public boolean isAlwaysDisabled() {
        Stream<Annotation> ofMethod = Stream.of(type.getDeclaredMethods())
                .filter(each -> each.getName().equals(method) && number == 1)
                .flatMap(each -> Stream.of(each.getAnnotations()));
        return Stream.concat(ofMethod, Stream.of(type.getDeclaredAnnotations()))
                .map(each -> each.annotationType().getName())
                .anyMatch(name -> name.equals("org.junit.jupiter.api.Disabled") || name.equals("org.junit.Ignore"));
    }

    /** Returns the tests of each group, in the order of the groups' first tests. */
    public static List<List<SelectedTest>> groupsOf(Collection<SelectedTest> tests) {
        return List.copyOf(tests.stream()
                .collect(Collectors.groupingBy(SelectedTest::group, LinkedHashMap::new, Collectors.toList()))
                .values());
    }
}
