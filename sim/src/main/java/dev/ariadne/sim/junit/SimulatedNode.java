package dev.ariadne.sim.junit;

import dev.ariadne.sim.agent.Jdwp;
import dev.ariadne.sim.engine.batch.TestPart;
import dev.ariadne.sim.junit.launch.MaskedException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.JUnitException;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.engine.support.hierarchical.EngineExecutionContext;

/**
 * Replaces Jupiter's execution of a simulated test with the test's runs. Jupiter still lists the invocations of a template, and notifies the test's
 * watchers. It calls no lifecycle method and no callback of an extension, and usually creates no instance, because each run does all that itself.
 */
final class SimulatedNode extends ProxyNode {
    /** The node on whose behalf the current thread has called Jupiter. */
    private static final ThreadLocal<@Nullable SimulatedNode> CURRENT = new ThreadLocal<>();

    private static final String NO_CALLBACKS =
            " (Ariadne calls no @BeforeAll or @AfterAll method for a disabled test.)";

    private @Nullable ExtensionContext context;
    private SkipResult skip = SkipResult.doNotSkip();
    private boolean needsInstance;

    /** For a template, the number of its invocations that have failed. */
    private final AtomicInteger failures = new AtomicInteger();

    /** For an invocation of a {@link SimTest}, the part of the test that it performs. For the template, the part of its latest invocation. */
    private @Nullable TestPart part;

    /** Ends Jupiter's preparation of a test before the constructor is called. */
    private static final class NoInstance extends RuntimeException {
        private static final long serialVersionUID = 1;

        NoInstance() {
            super("a simulated test has an instance only inside its runs", null, false, false);
        }
    }

    SimulatedNode(TestDescriptor original) {
        super(original);
        needsInstance = TestShape.of(original).hasConditionField();
    }

    /** Passes a context to the node that has called Jupiter, and returns that node. Returns null if Jupiter acts for a class. */
    static @Nullable SimulatedNode receive(ExtensionContext context) {
        SimulatedNode node = CURRENT.get();
        if (node != null) {
            node.context = context;
        }
        return node;
    }

    private <T> T asCurrent(Callable<T> step) throws Exception {
        SimulatedNode outer = CURRENT.get();
        CURRENT.set(this);
        try {
            return step.call();
        } finally {
            CURRENT.set(outer);
        }
    }

    AnnotatedTest test() {
        return new AnnotatedTest(original, Objects.requireNonNull(context, "Ariadne's condition is deactivated"));
    }

    /** Keeps Jupiter from creating the test's instance, unless a condition needs one. */
    void preventInstance() {
        if (!needsInstance) {
            throw new NoInstance();
        }
    }

    /** Returns the parts of a {@link SimTest}. Jupiter registers the invocation for each part before it requests the next part. */
    Stream<TestPart> parts() {
        return SimTestParts.of(test()).peek(latest -> part = latest);
    }

    @Override
    ProxyNode proxyOf(TestDescriptor invocation) {
        SimulatedNode proxy = (SimulatedNode) super.proxyOf(invocation);
        proxy.part = part;
        return proxy;
    }

    @Override
    public EngineExecutionContext prepare(EngineExecutionContext parent) throws Exception {
        EngineExecutionContext prepared = asCurrent(() -> steps.prepare(parent));
        try {
            skip = asCurrent(() -> steps.shouldBeSkipped(prepared));
        } catch (NoInstance expected) {
            try {
                skip = MethodConditions.evaluate(test());
            } catch (JUnitException lacksInstance) {
                needsInstance = true;
                return prepare(parent);
            }
        }
        return prepared;
    }

    @Override
    public SkipResult shouldBeSkipped(EngineExecutionContext prepared) {
        int threshold = AnnotatedTest.nearest(original, RepeatedTest.class)
                .map(RepeatedTest::failureThreshold)
                .orElse(Integer.MAX_VALUE);
        return template().filter(parent -> parent.failures.get() >= threshold).isPresent()
                ? SkipResult.skip("Failure threshold [" + threshold + "] exceeded")
                : omitsClassCallbacks() ? SkipResult.skip((skip.getReason().orElse("") + NO_CALLBACKS).strip()) : skip;
    }

    /** Jupiter calls the callbacks of a class even for a disabled test, but here they run only on the machine of an enabled test. */
    private boolean omitsClassCallbacks() {
        return skip.isSkipped()
                && TestShape.of(original).hasClassLifecycle()
                && getParent().filter(TestShape::needsOuterSetUp).isEmpty();
    }

    /** A template is a container, so a suite with only a disabled {@link SimTest} would fail because it has no tests. */
    @Override
    public Type getType() {
        boolean replacesTest = AnnotatedTest.elementOf(original) instanceof Method method
                && original.getType() == Type.CONTAINER
                && AnnotationSupport.isAnnotated(method, SimTest.class)
                && !TestShape.hasOtherTemplate(method);
        return replacesTest && AnnotatedTest.nearest(original, Disabled.class).isPresent()
                ? Type.CONTAINER_AND_TEST
                : super.getType();
    }

    @Override
    public void nodeFinished(EngineExecutionContext prepared, TestDescriptor node, TestExecutionResult result) {
        super.nodeFinished(prepared, node, result);
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            template().ifPresent(parent -> parent.failures.incrementAndGet());
        }
    }

    private Optional<SimulatedNode> template() {
        return getParent().filter(SimulatedNode.class::isInstance).map(SimulatedNode.class::cast);
    }

    @Override
    public void cleanUp(EngineExecutionContext prepared) throws Exception {
        try {
            steps.cleanUp(prepared);
        } catch (NoInstance expected) {
            // Jupiter throws the outcome of its preparation again, after it has cleaned up.
        }
    }

    @Override
    public EngineExecutionContext execute(EngineExecutionContext prepared, DynamicTestExecutor executor)
            throws Exception {
        String kind = getUniqueId().getLastSegment().getType();
        Method method = ((MethodSource) getSource().orElseThrow()).getJavaMethod();
        boolean isSimTest = AnnotationSupport.isAnnotated(method, SimTest.class);
        // The invocations of a custom template share one run, like those of a factory, so that their provider sees
        // their results.
        if (kind.equals("test-template") && (isSimTest || !TestShape.isCustomTemplate(method))) {
            return asCurrent(() -> steps.execute(prepared, proxying(executor)));
        }
        try {
            run(kind, isSimTest, executor);
        } catch (Exception | AssertionError thrown) {
            MaskedException.throwIfSecret(thrown);
            throw thrown;
        }
        return prepared;
    }

    private void run(String kind, boolean isSimTest, DynamicTestExecutor executor) throws Exception {
        AnnotatedTest test = test();
        if (part != null) {
            withinTimeout(Executors.callable(part.body()));
        } else if (!isSimTest) {
            withinTimeout(new OnMachineRunner(test)::run).repeat(this, test.id(), executor);
        } else if (kind.equals("test-template-invocation")) {
            withinTimeout(Executors.callable(() -> SimTestParts.runAsOne(test)));
        } else {
            throw test.rejection(
                    kind.equals("test-factory")
                            ? "a @TestFactory cannot be a @SimTest, because its tests would share one run;"
                                    + " use @ParameterizedTest with @SimTest, or @TestFactory with @OnMachine"
                            : "@SimTest replaces @Test; remove @Test");
        }
    }

    private <T> T withinTimeout(Callable<T> runs) throws Exception {
        Duration limit = test().timeLimit().orElse(null);
        String mode = test().context()
                .getConfigurationParameter(NestedJupiter.TIMEOUT_MODE)
                .orElse("enabled");
        if (limit == null || mode.equals("disabled") || (mode.equals("disabled_on_debug") && Jdwp.isActive())) {
            return runs.call();
        }
        return Assertions.assertTimeoutPreemptively(limit, runs::call);
    }
}
