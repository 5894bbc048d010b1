package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.Sim;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.function.Executable;

/**
 * One result that JUnit shows. JUnit's own call of the test method is skipped. Instead, the body calls the method once for each run, with a new
 * {@link Sim} and a new test instance.
 */
record TestEntry(String name, Executable body) implements TestTemplateInvocationContext, InvocationInterceptor {
    @Override
    public String getDisplayName(int invocationIndex) {
        return name;
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        return List.of(this);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        invocation.skip();
        body.execute();
    }
}
