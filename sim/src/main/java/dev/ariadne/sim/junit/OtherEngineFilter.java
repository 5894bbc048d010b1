package dev.ariadne.sim.junit;

import dev.ariadne.sim.Internal;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import org.junit.platform.commons.JUnitException;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Rejects {@link SimTest} and {@link OnMachine} on tests of engines other than Jupiter, such as JUnit 4 and jqwik. Those engines would ignore
 * the annotation and run the test unsimulated. The JUnit launcher finds this filter as a service; tests do not use it directly.
 */
@Internal
public final class OtherEngineFilter implements PostDiscoveryFilter {
    /** Called by the service loader. */
    public OtherEngineFilter() {}

    @Override
    public FilterResult apply(TestDescriptor test) {
        String engine = engineOf(test);
        if (!engine.equals("junit-jupiter") && test.getSource().orElse(null) instanceof MethodSource source) {
            for (AnnotatedElement element : elementsOf(source)) {
                for (var annotation : List.of(SimTest.class, OnMachine.class)) {
                    if (AnnotationSupport.isAnnotated(element, annotation)) {
                        throw new JUnitException(source.getClassName() + "." + source.getMethodName() + " has @"
                                + annotation.getSimpleName() + ", but the engine " + engine
                                + " would run it without a simulation. Make it a JUnit Jupiter test, or remove the"
                                + " annotation.");
                    }
                }
            }
        }
        return FilterResult.included(null);
    }

    /** Returns the innermost engine, because a suite engine runs its tests through other engines. */
    private static String engineOf(TestDescriptor test) {
        String engine = "";
        for (UniqueId.Segment segment : test.getUniqueId().getSegments()) {
            engine = segment.getType().equals("engine") ? segment.getValue() : engine;
        }
        return engine;
    }

    /** Returns the class and the method of a test, as far as they exist. Engines such as Spock and Cucumber report made-up names. */
    private static List<AnnotatedElement> elementsOf(MethodSource source) {
        List<AnnotatedElement> elements = List.of();
        try {
            elements = List.of(source.getJavaClass());
            return List.of(source.getJavaClass(), source.getJavaMethod());
        } catch (JUnitException e) {
            return elements;
        }
    }
}
