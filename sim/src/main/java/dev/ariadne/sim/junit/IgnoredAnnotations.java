package dev.ariadne.sim.junit;

import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.junit.launch.CopiedNode;
import dev.ariadne.sim.junit.launch.JupiterIds;
import dev.ariadne.sim.option.SimOption;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.jqwik.api.Property;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestTemplate;
import org.junit.platform.commons.JUnitException;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.engine.discovery.MethodSelector;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherDiscoveryListener;
import org.junit.platform.launcher.LauncherDiscoveryRequest;

/**
 * Rejects Ariadne's annotations where they would have no effect, so that no test passes because it ran without a simulation or did not run.
 * {@link AnnotationFilter} passes each discovered test to this class. The JUnit launcher also finds it as a service, because a selected class may
 * have no test that any engine discovers.
 */
@Internal
public final class IgnoredAnnotations implements LauncherDiscoveryListener {
    /** The test annotations of frameworks whose engines may be missing from the class path. Other frameworks always bring their engines. */
    private static final Set<String> OTHER_TESTS = Set.of("org.junit.Test", "org.testng.annotations.Test");

    private static final String REMEDY =
            " Make it a JUnit Jupiter test, or remove the annotation and run the build with -Dsim.all.";

    /** Called by the service loader. */
    public IgnoredAnnotations() {}

    @Override
    public void launcherDiscoveryStarted(LauncherDiscoveryRequest request) {
        boolean simulatesAll = new Options(request.getConfigurationParameters()::get)
                .get(SimOption.ALL)
                .filter(mode -> !mode.equals("false"))
                .isPresent();
        List<Class<?>> selected = new ArrayList<>();
        for (ClassSelector selector : request.getSelectorsByType(ClassSelector.class)) {
            addIfFound(selected, selector::getJavaClass);
        }
        for (MethodSelector selector : request.getSelectorsByType(MethodSelector.class)) {
            addIfFound(selected, selector::getJavaClass);
        }
        selected.stream().distinct().forEach(type -> checkMethods(type, simulatesAll));
    }

    /** Checks a node of any engine. The originals of the nodes that {@code -Dsim.all} has taken over must not be passed. */
    static void check(TestDescriptor node) {
        String engine = JupiterIds.engineOf(node.getUniqueId());
        boolean isOnMachine = node instanceof CopiedNode;
        List<AnnotatedElement> elements = elementsOf(node);
        if (node.getSource().orElse(null) instanceof ClassSource && !elements.isEmpty()) {
            Class<?> type = (Class<?>) elements.get(0);
            if (TestDescriptor.containsTests(node)) { // an engine may offer any class as an empty container
                checkMethods(type, isOnMachine);
            }
            if (node.getUniqueId().getLastSegment().getType().equals("suite")
                    && !isOnMachine
                    && AnnotationSupport.isAnnotated(type, OnMachine.class)) {
                throw new JUnitException(type.getName() + " has @OnMachine, but the tests of a suite would run without"
                        + " a simulation. Annotate the test classes instead, or use -Dsim.all.");
            }
        }
        boolean runs =
                node.isTest() || (node.mayRegisterTests() && node.getChildren().isEmpty());
        if (engine.equals(JupiterIds.ENGINE) || !runs) {
            return;
        }
        for (TestDescriptor at = node; at != null; at = at.getParent().orElse(null)) {
            for (AnnotatedElement element : elementsOf(at)) {
                reject(element, SimTest.class, engine);
                if (!isOnMachine) {
                    reject(element, OnMachine.class, engine);
                }
            }
        }
    }

    private static void reject(AnnotatedElement element, Class<? extends Annotation> annotation, String engine) {
        if (AnnotationSupport.isAnnotated(element, annotation)) {
            throw new JUnitException(nameOf(element) + " has @" + annotation.getSimpleName() + ", but the engine "
                    + engine + " would run it without a simulation." + REMEDY);
        }
    }

    /** @param isOnMachine whether the tests of all engines run on machines, with or without {@link OnMachine} */
    private static void checkMethods(Class<?> type, boolean isOnMachine) {
        if (Modifier.isAbstract(type.getModifiers())) {
            return; // a subclass may override a method, and is checked itself
        }
        for (Method method : methodsOf(type)) {
            if (AnnotationSupport.isAnnotated(method, SimProperty.class)
                    && !AnnotationSupport.isAnnotated(method, Property.class)) {
                throw new JUnitException(nameOf(method) + " has @SimProperty, which has no effect without jqwik's"
                        + " @Property or @Example. Add one of them, or use @SimTest instead.");
            }
            if (isOnMachine
                    || Stream.of(Test.class, TestTemplate.class, TestFactory.class)
                            .anyMatch(kind -> AnnotationSupport.isAnnotated(method, kind))) {
                continue;
            }
            if (AnnotationSupport.isAnnotated(method, OnMachine.class)
                    || (Stream.of(method.getAnnotations())
                                    .anyMatch(each -> OTHER_TESTS.contains(
                                            each.annotationType().getName()))
                            && AnnotationSupport.isAnnotated(type, OnMachine.class))) {
                throw new JUnitException(nameOf(method) + " has @OnMachine, which has no effect without an annotation"
                        + " such as org.junit.jupiter.api.Test." + REMEDY);
            }
        }
    }

    private static List<Method> methodsOf(Class<?> type) {
        try {
            return ReflectionSupport.findMethods(
                    type, method -> method.getAnnotations().length > 0, HierarchyTraversalMode.TOP_DOWN);
        } catch (LinkageError e) {
            return List.of(); // the engines report a class that cannot be linked
        }
    }

    private static String nameOf(AnnotatedElement element) {
        return element instanceof Method method
                ? method.getDeclaringClass().getName() + "." + method.getName()
                : ((Class<?>) element).getName();
    }

    /** Returns the class and the method of a node, as far as they exist. Engines such as Spock and Cucumber report made-up names. */
    private static List<AnnotatedElement> elementsOf(TestDescriptor node) {
        List<AnnotatedElement> elements = new ArrayList<>();
        Object source = node.getSource().orElse(null);
        if (source instanceof ClassSource type) {
            addIfFound(elements, type::getJavaClass);
        } else if (source instanceof MethodSource method) {
            addIfFound(elements, method::getJavaClass);
            addIfFound(elements, method::getJavaMethod);
        }
        return elements;
    }

    private static <T> void addIfFound(List<T> found, Supplier<? extends T> lookup) {
        try {
            found.add(lookup.get());
        } catch (JUnitException | LinkageError e) {
            // The name is made up, or an engine reports it.
        }
    }
}
