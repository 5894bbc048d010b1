package dev.ariadne.sim.junit;

import com.google.common.reflect.Reflection;
import java.lang.reflect.InvocationHandler;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.support.hierarchical.Node.SkipResult;

/** Evaluates the execution conditions of a test method on the real JVM. Jupiter does that only after it has created an instance of the test. */
final class MethodConditions {
    static final String DEACTIVATE = "junit.jupiter.conditions.deactivate";

    private MethodConditions() {}

    static SkipResult evaluate(AnnotatedTest test) {
        Optional<Disabled> disabled = AnnotationSupport.findAnnotation(test.method(), Disabled.class);
        if (disabled.isPresent() && isActive("org.junit.jupiter.engine.extension.DisabledCondition", test)) {
            String reason = disabled.get().value();
            return SkipResult.skip(reason.isBlank() ? test.method() + " is @Disabled" : reason);
        }
        ExtensionContext context = contextOf(test);
        return conditionsOf(test)
                .filter(condition -> isActive(condition.getClass().getName(), test))
                .map(condition -> condition.evaluateExecutionCondition(context))
                .filter(ConditionEvaluationResult::isDisabled)
                .map(result -> SkipResult.skip(result.getReason().orElse(null)))
                .findFirst()
                .orElse(SkipResult.doNotSkip());
    }

    /** Returns the conditions that are detected as services, declared by annotations, or registered in static fields. */
    private static Stream<ExecutionCondition> conditionsOf(AnnotatedTest test) {
        Stream<Class<? extends Extension>> detected = test.detectsExtensions()
                ? ServiceLoader.load(Extension.class).stream().map(ServiceLoader.Provider::type)
                : Stream.empty();
        Stream<Object> declared = Stream.concat(detected, test.shape().extensions(test.method()))
                .filter(ExecutionCondition.class::isAssignableFrom)
                .distinct()
                .map(ReflectionSupport::newInstance);
        Stream<Object> registered = test.shape().instanceTypes().stream()
                .flatMap(type -> AnnotationSupport.findAnnotatedFieldValues(type, RegisterExtension.class).stream());
        return Stream.concat(declared, registered)
                .filter(ExecutionCondition.class::isInstance)
                .map(ExecutionCondition.class::cast);
    }

    /** An IDE deactivates conditions when the user runs a single test that is disabled. */
    private static boolean isActive(String className, AnnotatedTest test) {
        return Stream.of(test.context()
                        .getConfigurationParameter(DEACTIVATE)
                        .orElse("")
                        .split(","))
                .noneMatch(pattern ->
                        className.matches(Pattern.quote(pattern.strip()).replace("*", "\\E.*\\Q")));
    }

    /** Returns a context that names the test method, even before JUnit 5.12. */
    private static ExtensionContext contextOf(AnnotatedTest test) {
        if (test.context().getTestMethod().isPresent()) {
            return test.context();
        }
        return Reflection.newProxy(ExtensionContext.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "getElement", "getTestMethod" -> Optional.of(test.method());
            case "getTestClass" -> Optional.of(test.type());
            case "getDisplayName" -> test.node().getDisplayName();
            case "getParent" -> Optional.of(test.context());
            default ->
                method.isDefault()
                        ? InvocationHandler.invokeDefault(proxy, method, arguments)
                        : method.invoke(test.context(), arguments);
        });
    }
}
