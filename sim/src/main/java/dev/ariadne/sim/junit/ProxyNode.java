package dev.ariadne.sim.junit;

import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.hierarchical.EngineExecutionContext;
import org.junit.platform.engine.support.hierarchical.ExclusiveResource;
import org.junit.platform.engine.support.hierarchical.Node;

/**
 * Stands for a node of Jupiter's tree in the build's own execution. This class passes every step on to the original node, except that it omits the
 * set-up of a class whose tests all run on machines. {@link SimulatedNode} replaces the execution of a simulated test.
 */
class ProxyNode extends AbstractTestDescriptor implements Node<EngineExecutionContext> {
    final TestDescriptor original;
    final Node<EngineExecutionContext> steps;

    @SuppressWarnings("unchecked") // the proxy only passes the engine's own context back
    ProxyNode(TestDescriptor original) {
        super(
                original.getUniqueId(),
                original.getDisplayName(),
                original.getSource().orElse(null));
        this.original = original;
        steps = (Node<EngineExecutionContext>) original;
    }

    /** Returns a tree of proxies. The original nodes keep their own parents and children. */
    static ProxyNode of(TestDescriptor original) {
        ProxyNode proxy = AnnotatedTest.isSimulated(original) ? new SimulatedNode(original) : new ProxyNode(original);
        original.getChildren().forEach(child -> proxy.addChild(of(child)));
        return proxy;
    }

    @Override
    public Type getType() {
        return original.getType();
    }

    @Override
    public Set<TestTag> getTags() {
        return original.getTags();
    }

    @Override
    public String getLegacyReportingName() {
        return original.getLegacyReportingName();
    }

    @Override
    public boolean mayRegisterTests() {
        return original.mayRegisterTests();
    }

    @Override
    public void removeFromHierarchy() {
        super.removeFromHierarchy();
        original.getParent().ifPresent(parent -> original.removeFromHierarchy());
    }

    /** A parameterized class gives up its children here, and registers copies of them for each of its invocations. */
    @Override
    public void prune() {
        original.prune();
        if (original.getChildren().isEmpty()) {
            List.copyOf(getChildren()).forEach(this::removeChild);
        }
        super.prune();
    }

    @Override
    public Set<ExclusiveResource> getExclusiveResources() {
        return steps.getExclusiveResources();
    }

    @Override
    public ExecutionMode getExecutionMode() {
        return steps.getExecutionMode();
    }

    @Override
    public EngineExecutionContext prepare(EngineExecutionContext context) throws Exception {
        JunitVersion.checkJupiter();
        return steps.prepare(context);
    }

    @Override
    public SkipResult shouldBeSkipped(EngineExecutionContext context) throws Exception {
        return steps.shouldBeSkipped(context);
    }

    @Override
    public EngineExecutionContext before(EngineExecutionContext context) throws Exception {
        return TestShape.needsOuterSetUp(this) ? steps.before(context) : context;
    }

    @Override
    public EngineExecutionContext execute(EngineExecutionContext context, DynamicTestExecutor executor)
            throws Exception {
        boolean isClass = AnnotatedTest.elementOf(original) instanceof Class;
        return steps.execute(context, isClass ? proxying(executor) : executor);
    }

    @Override
    public void after(EngineExecutionContext context) throws Exception {
        if (TestShape.needsOuterSetUp(this)) {
            steps.after(context);
        }
    }

    @Override
    public void cleanUp(EngineExecutionContext context) throws Exception {
        steps.cleanUp(context);
    }

    @Override
    public void nodeSkipped(EngineExecutionContext context, TestDescriptor node, SkipResult result) {
        steps.nodeSkipped(context, original, result);
    }

    @Override
    public void nodeFinished(EngineExecutionContext context, TestDescriptor node, TestExecutionResult result) {
        steps.nodeFinished(context, original, result);
    }

    /** Returns the proxy for an invocation that the original node has registered. */
    ProxyNode proxyOf(TestDescriptor invocation) {
        ProxyNode proxy = of(invocation);
        proxy.setParent(this);
        return proxy;
    }

    final DynamicTestExecutor proxying(DynamicTestExecutor executor) {
        return new DynamicTestExecutor() {
            @Override
            public void execute(TestDescriptor invocation) {
                executor.execute(proxyOf(invocation));
            }

            @Override
            public Future<?> execute(TestDescriptor invocation, EngineExecutionListener listener) {
                return executor.execute(proxyOf(invocation), listener);
            }

            @Override
            public void awaitFinished() throws InterruptedException {
                executor.awaitFinished();
            }
        };
    }
}
