package dev.ariadne.sim.junit;

import static org.junit.platform.commons.support.ModifierSupport.isStatic;

import dev.ariadne.sim.harness.Sim;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.TestDescriptor;

/**
 * Determines which JUnit features a test uses. Annotations are matched by name, because some are missing from older JUnit versions.
 *
 * @param instanceTypes the classes of the test's instances, outermost first
 */
record TestShape(List<Class<?>> instanceTypes) {
    private static final String[] MANAGED_FIELDS = {"RegisterExtension", "TempDir", "AutoClose"};

    /** Takes the classes from Jupiter's tree, because an inherited {@code @Nested} class is enclosed by a subclass of the class that declares it. */
    static TestShape of(TestDescriptor node) {
        List<Class<?>> types = new ArrayList<>();
        for (TestDescriptor each = node;
                each != null && AnnotatedTest.elementOf(each) != null;
                each = each.getParent().orElse(null)) {
            boolean isInvocation = each.getUniqueId().getLastSegment().getType().endsWith("-invocation");
            if (!isInvocation && AnnotatedTest.elementOf(each) instanceof Class<?> type) {
                types.add(0, type);
            }
        }
        return new TestShape(types);
    }

    /** Returns whether a test uses only the per-run JUnit features that {@link DirectCall} supports. */
    boolean isPlain(Method test) {
        return test.getParameterCount() <= 1
                && Stream.of(test.getParameters()).allMatch(only -> only.getType() == Sim.class && !hasExtension(only))
                && !hasExtension(test)
                && !has(test, "TestFactory")
                && !hasOtherTemplate(test)
                && instanceTypes.stream()
                        .flatMap(owner -> Stream.of(owner.getDeclaredConstructors()))
                        .allMatch(made -> made.getParameterCount() == (isInner(made.getDeclaringClass()) ? 1 : 0))
                && types().noneMatch(owner -> hasExtension(owner) || isPerClass(owner))
                && fields().noneMatch(field -> hasExtension(field)
                        || has(field, "RegisterExtension")
                        || (!isStatic(field) && has(field, MANAGED_FIELDS)))
                && methods()
                        .noneMatch(method -> method.getParameterCount() > 0 && has(method, "BeforeEach", "AfterEach"));
    }

    /** Returns whether a test has {@code @BeforeAll} or {@code @AfterAll} methods. */
    boolean hasClassLifecycle() {
        return methods().anyMatch(method -> has(method, "BeforeAll", "AfterAll"));
    }

    /** Returns whether JUnit starts, sets or closes static fields of a test, or calls static methods for each invocation of its class. Runs cannot share them. */
    boolean hasManagedStatics() {
        return fields().anyMatch(field -> isStatic(field) && has(field, MANAGED_FIELDS))
                || methods()
                        .anyMatch(method ->
                                has(method, "BeforeParameterizedClassInvocation", "AfterParameterizedClassInvocation"));
    }

    /** Returns whether an extension that is not part of JUnit provides the invocations of a method. They may depend on each other, as retries do. */
    static boolean isCustomTemplate(Method test) {
        return !has(test, "ParameterizedTest", "RepeatedTest") && hasOtherTemplate(test);
    }

    /** Returns whether an annotation other than {@link SimTest} makes a method a template. */
    static boolean hasOtherTemplate(Method test) {
        return Stream.of(test.getAnnotations())
                .map(Annotation::annotationType)
                .anyMatch(kind -> kind != SimTest.class
                        && (kind == TestTemplate.class || AnnotationSupport.isAnnotated(kind, TestTemplate.class))
                        && (!AnnotationSupport.isAnnotated(kind, SimTest.class)
                                || has(kind, "ParameterizedTest", "RepeatedTest")));
    }

    /** Returns whether a test is in a class template that is not part of JUnit. */
    boolean hasCustomClassTemplate() {
        return instanceTypes.stream().anyMatch(type -> has(type, "ClassTemplate") && !has(type, "ParameterizedClass"));
    }

    /** Returns whether a field of a test's instance holds a condition. */
    boolean hasConditionField() {
        return fields().anyMatch(
                        field -> !isStatic(field) && ExecutionCondition.class.isAssignableFrom(field.getType()));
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
        } else if (element instanceof Method) {
            return !(node instanceof SimulatedNode)
                    || of(node).hasConditionField()
                    || (AnnotationSupport.isAnnotated(element, SimTest.class) && !SpringTests.contain(of(node)));
        }
        return needsOuterSetUp(node);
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
    boolean hasExtension(String name) {
        return types().flatMap(TestShape::declaredExtensions)
                .anyMatch(extension -> extension.getName().equals(name));
    }

    /** Returns the extensions that the annotations of a test method and of its classes declare. */
    Stream<Class<? extends Extension>> extensions(Method test) {
        return Stream.concat(types(), Stream.of(test)).flatMap(TestShape::declaredExtensions);
    }

    private static Stream<Class<? extends Extension>> declaredExtensions(AnnotatedElement element) {
        return AnnotationSupport.findRepeatableAnnotations(element, ExtendWith.class).stream()
                .flatMap(annotation -> Arrays.stream(annotation.value()));
    }

    private static boolean hasExtension(AnnotatedElement element) {
        return declaredExtensions(element)
                .anyMatch(extension -> extension != SimExtension.class
                        && !extension.getName().startsWith("org.junit.jupiter.api.condition."));
    }

    private static boolean isPerClass(Class<?> type) {
        return AnnotationSupport.findAnnotation(type, TestInstance.class)
                .filter(instance -> instance.value() == TestInstance.Lifecycle.PER_CLASS)
                .isPresent();
    }

    /** Returns the instance types with all their superclasses and interfaces. */
    private Stream<Class<?>> types() {
        Set<Class<?>> types = new LinkedHashSet<>();
        for (Class<?> owner : instanceTypes) {
            addWithSupertypes(owner, types);
        }
        return types.stream();
    }

    private static void addWithSupertypes(@Nullable Class<?> type, Set<Class<?>> types) {
        if (type != null && types.add(type)) {
            for (Class<?> implemented : type.getInterfaces()) {
                addWithSupertypes(implemented, types);
            }
            addWithSupertypes(type.getSuperclass(), types);
        }
    }

    private Stream<Field> fields() {
        return types().flatMap(owner -> Stream.of(owner.getDeclaredFields()));
    }

    private Stream<Method> methods() {
        return types().flatMap(owner -> Stream.of(owner.getDeclaredMethods()));
    }

    private static boolean isInner(Class<?> type) {
        return type.isMemberClass() && !isStatic(type);
    }
}
