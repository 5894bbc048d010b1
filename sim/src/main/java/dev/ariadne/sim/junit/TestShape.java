package dev.ariadne.sim.junit;

import com.google.common.reflect.TypeToken;
import dev.ariadne.sim.harness.Sim;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;

/** Determines which JUnit features a test uses. Annotations are matched by name, because some are missing from older JUnit versions. */
final class TestShape {
    private static final String[] MANAGED_FIELDS = {"RegisterExtension", "TempDir", "AutoClose"};

    private TestShape() {}

    /** Returns whether a test uses only the per-run JUnit features that {@link DirectCall} supports. */
    static boolean isPlain(Class<?> type, Method test) {
        return List.of(test.getParameterTypes()).equals(List.of(Sim.class))
                && !hasExtension(test)
                && !hasExtension(test.getParameters()[0])
                && !has(test, "RepeatedTest")
                && instanceTypes(type).stream()
                        .flatMap(owner -> Stream.of(owner.getDeclaredConstructors()))
                        .allMatch(made -> made.getParameterCount() == (isInner(made.getDeclaringClass()) ? 1 : 0))
                && types(type).noneMatch(owner -> hasExtension(owner) || isPerClass(owner))
                && fields(type)
                        .noneMatch(field -> hasExtension(field)
                                || has(field, "RegisterExtension")
                                || (!isStatic(field) && has(field, MANAGED_FIELDS)))
                && methods(type)
                        .noneMatch(method -> method.getParameterCount() > 0 && has(method, "BeforeEach", "AfterEach"));
    }

    /** Returns whether a test has {@code @BeforeAll} or {@code @AfterAll} methods. */
    static boolean hasClassLifecycle(Class<?> type) {
        return methods(type).anyMatch(method -> has(method, "BeforeAll", "AfterAll"));
    }

    /** Returns whether JUnit starts, sets or closes static fields of a test. Concurrent executions cannot share such fields. */
    static boolean hasManagedStatics(Class<?> type) {
        return fields(type).anyMatch(field -> isStatic(field) && has(field, MANAGED_FIELDS));
    }

    /** Returns whether a field of a test's instance holds a condition. */
    static boolean hasConditionField(Class<?> type) {
        return fields(type)
                .anyMatch(field -> !isStatic(field) && ExecutionCondition.class.isAssignableFrom(field.getType()));
    }

    /** Returns whether the set-up of a node must run outside the simulation. A class without children is parameterized. */
    static boolean needsOuterSetUp(TestDescriptor node) {
        return node.getChildren().isEmpty() || node.getChildren().stream().anyMatch(TestShape::usesOuterState);
    }

    /** Returns whether a node runs with JUnit's own classes, or has a condition or a source of arguments that may depend on their set-up. */
    private static boolean usesOuterState(TestDescriptor node) {
        AnnotatedElement element = Objects.requireNonNull(AnnotatedTest.elementOf(node));
        if (has(element, "MethodSource", "FieldSource", "EnabledIf", "DisabledIf")
                || Stream.of(element.getAnnotations())
                        .anyMatch(each -> each.annotationType().getSimpleName().equals("ArgumentsSource"))) {
            return true;
        } else if (node.getSource().orElse(null) instanceof MethodSource source) {
            return !(node instanceof SimulatedNode)
                    || hasConditionField(source.getJavaClass())
                    || (AnnotationSupport.isAnnotated(element, SimTest.class)
                            && !SpringTests.contain(source.getJavaClass()));
        }
        return needsOuterSetUp(node);
    }

    /** Returns the classes of a test's instances, outermost first. */
    static List<Class<?>> instanceTypes(Class<?> type) {
        List<Class<?>> types = isInner(type) ? instanceTypes(type.getEnclosingClass()) : new ArrayList<>();
        types.add(type);
        return types;
    }

    /** Returns a class with all its superclasses and interfaces. */
    private static Set<Class<?>> hierarchy(Class<?> type) {
        return new LinkedHashSet<>(TypeToken.of(type).getTypes().rawTypes());
    }

    /** Returns whether an element has a JUnit annotation with one of the given names, directly or through a composed annotation. */
    static boolean has(AnnotatedElement element, String... names) {
        return has(element, List.of(names), new LinkedHashSet<>());
    }

    private static boolean has(AnnotatedElement element, List<String> names, Set<Class<?>> seen) {
        for (Annotation annotation : element.getAnnotations()) {
            Class<?> kind = annotation.annotationType();
            boolean matches = kind.getName().startsWith("org.junit.") && names.contains(kind.getSimpleName());
            if (matches || (seen.add(kind) && has(kind, names, seen))) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a test class, or a class that it extends or is nested in, declares the extension with the given class name. */
    static boolean hasExtension(Class<?> type, String name) {
        return types(type)
                .flatMap(TestShape::extensions)
                .anyMatch(extension -> extension.getName().equals(name));
    }

    /** Returns the extensions that the annotations of a test method and of its classes declare. */
    static Stream<Class<? extends Extension>> extensions(Class<?> type, Method test) {
        return Stream.concat(types(type), Stream.of(test)).flatMap(TestShape::extensions);
    }

    private static Stream<Class<? extends Extension>> extensions(AnnotatedElement element) {
        return AnnotationSupport.findRepeatableAnnotations(element, ExtendWith.class).stream()
                .flatMap(annotation -> Arrays.stream(annotation.value()));
    }

    private static boolean hasExtension(AnnotatedElement element) {
        return extensions(element)
                .anyMatch(extension -> extension != SimExtension.class
                        && !extension.getName().startsWith("org.junit.jupiter.api.condition."));
    }

    private static boolean isPerClass(Class<?> type) {
        return AnnotationSupport.findAnnotation(type, TestInstance.class)
                .filter(instance -> instance.value() == TestInstance.Lifecycle.PER_CLASS)
                .isPresent();
    }

    private static Stream<Class<?>> types(Class<?> type) {
        return instanceTypes(type).stream().flatMap(owner -> hierarchy(owner).stream());
    }

    private static Stream<Field> fields(Class<?> type) {
        return types(type).flatMap(owner -> Stream.of(owner.getDeclaredFields()));
    }

    private static Stream<Method> methods(Class<?> type) {
        return types(type).flatMap(owner -> Stream.of(owner.getDeclaredMethods()));
    }

    private static boolean isStatic(Member member) {
        return Modifier.isStatic(member.getModifiers());
    }

    private static boolean isInner(Class<?> type) {
        return type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
    }
}
