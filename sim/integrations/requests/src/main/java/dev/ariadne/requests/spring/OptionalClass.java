package dev.ariadne.requests.spring;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** A class of a library that a project may lack. Without the class, a call does nothing. */
final class OptionalClass {
    private final Optional<Class<?>> type;

    OptionalClass(String name) {
        ClassLoader classes = OptionalClass.class.getClassLoader();
        type = ClassUtils.isPresent(name, classes)
                ? Optional.of(ClassUtils.resolveClassName(name, classes))
                : Optional.empty();
    }

    Optional<Class<?>> type() {
        return type;
    }

    /** Calls a method if the target is an instance of this class. */
    Optional<Object> call(Object target, String method, Object... arguments) {
        return type.filter(each -> each.isInstance(target)).flatMap(each -> invoke(each, target, method, arguments));
    }

    Optional<Object> callStatic(String method, Object... arguments) {
        return type.flatMap(each -> invoke(each, null, method, arguments));
    }

    private static Optional<Object> invoke(Class<?> type, @Nullable Object target, String name, Object... arguments) {
        Method method = Stream.of(type.getMethods())
                .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(type.getName() + " has no method " + name));
        return Optional.ofNullable(ReflectionUtils.invokeMethod(method, target, arguments));
    }
}
