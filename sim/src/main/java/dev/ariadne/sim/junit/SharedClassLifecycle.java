package dev.ariadne.sim.junit;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Skips static {@code @BeforeAll} and {@code @AfterAll} methods in runs that share their classes with JUnit, because JUnit already calls those
 * methods once. This class is not for users. It is public only because JUnit loads it as a service.
 */
@Internal
public final class SharedClassLifecycle implements InvocationInterceptor {
    /** Creates the extension. */
    public SharedClassLifecycle() {}

    /** Returns the configuration parameters with which a nested engine loads this extension. */
    static Map<String, String> settings(ExtensionContext outer) {
        String include = "junit.jupiter.extensions.autodetection.include";
        String included = outer.getConfigurationParameter(include).orElse("*");
        return Map.of(
                NestedJupiter.AUTODETECTION, "true", include, included + "," + SharedClassLifecycle.class.getName());
    }

    /**
     * Sets a context class loader that lists this extension as a service. The returned listener restores the previous loader once the engine has
     * loaded its extensions.
     *
     * @param listsOthers whether the user has turned on the detection of extensions
     */
    static TestExecutionListener offerToNextEngine(boolean listsOthers) {
        Thread thread = Thread.currentThread();
        ClassLoader parent = thread.getContextClassLoader();
        thread.setContextClassLoader(new ClassLoader(parent) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
                if (!name.equals("META-INF/services/" + Extension.class.getName())) {
                    return super.getResources(name);
                }
                List<URL> lists = listsOthers ? Collections.list(super.getResources(name)) : new ArrayList<>();
                lists.add(SharedClassLifecycle.class.getResource("SharedClassLifecycle.services"));
                return Collections.enumeration(lists);
            }
        });
        return new TestExecutionListener() {
            @Override
            public void executionStarted(TestIdentifier node) {
                if (node.getParentId().isEmpty()) {
                    thread.setContextClassLoader(parent);
                }
            }
        };
    }

    @Override
    public void interceptBeforeAllMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        if (Modifier.isStatic(call.getExecutable().getModifiers())) {
            invocation.skip();
        } else {
            invocation.proceed();
        }
    }

    @Override
    public void interceptAfterAllMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        interceptBeforeAllMethod(invocation, call, context);
    }
}
