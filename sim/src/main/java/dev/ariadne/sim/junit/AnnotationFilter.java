package dev.ariadne.sim.junit;

import dev.ariadne.sim.junit.launch.CopiedNode;
import dev.ariadne.sim.junit.launch.JupiterIds;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.junit.platform.commons.JUnitException;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Finds the tests with {@link SimTest} and {@link OnMachine}. In Jupiter's tree, it replaces their classes with {@link ProxyNode}s. It rejects such
 * tests of other engines, such as JUnit 4 and jqwik, because those would ignore the annotation and run the test unsimulated. The JUnit launcher finds
 * this filter as a service; tests do not use it directly.
 */
@Internal
public final class AnnotationFilter implements PostDiscoveryFilter {
    /** Called by the service loader. */
    public AnnotationFilter() {}

    @Override
    public FilterResult apply(TestDescriptor test) {
        String engine = JupiterIds.engineOf(test.getUniqueId());
        String kind = test.getUniqueId().getLastSegment().getType();
        if (engine.equals(JupiterIds.ENGINE)) {
            if (kind.equals("engine") && !(test instanceof CopiedNode)) {
                insertProxies(test);
            }
        } else if (kind.equals("suite")
                && AnnotatedTest.elementOf(test) instanceof Class<?> suite
                && AnnotationSupport.isAnnotated(suite, OnMachine.class)) {
            throw new JUnitException(suite.getName() + " has @OnMachine, but the tests of a suite would run without a"
                    + " simulation. Annotate the test classes instead, or use -Dsim.all.");
        } else if (test.getSource().orElse(null) instanceof MethodSource source) {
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

    /** The launcher visits a parent before its children, so all filters then see the proxies. Each class is added again to keep the order. */
    private static void insertProxies(TestDescriptor engine) {
        for (TestDescriptor type : List.copyOf(engine.getChildren())) {
            boolean needsProxy = !(type instanceof ProxyNode) && mayBeSimulated(type);
            engine.removeChild(type);
            engine.addChild(needsProxy ? ProxyNode.of(type) : type);
            type.setParent(engine);
        }
    }

    /** In a suite, a parameterized class has already hidden its methods. */
    private static boolean mayBeSimulated(TestDescriptor node) {
        return AnnotatedTest.isSimulated(node)
                || (AnnotatedTest.elementOf(node) instanceof Class
                        && node.mayRegisterTests()
                        && node.getChildren().isEmpty())
                || node.getChildren().stream().anyMatch(AnnotationFilter::mayBeSimulated);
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
