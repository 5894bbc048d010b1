package dev.ariadne.sim.junit;

import dev.ariadne.sim.junit.launch.CopiedNode;
import dev.ariadne.sim.junit.launch.JupiterIds;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Finds the tests with {@link SimTest} and {@link OnMachine}. In Jupiter's tree, it replaces their classes with {@link ProxyNode}s. It also
 * rejects {@link IgnoredAnnotations}. The JUnit launcher finds
 * this filter as a service; tests do not use it directly.
 */
@Internal
public final class AnnotationFilter implements PostDiscoveryFilter {
    /** Called by the service loader. */
    public AnnotationFilter() {}

    @Override
    public FilterResult apply(TestDescriptor test) {
        IgnoredAnnotations.check(test);
        if (JupiterIds.engineOf(test.getUniqueId()).equals(JupiterIds.ENGINE)
                && test.getUniqueId().getLastSegment().getType().equals("engine")
                && !(test instanceof CopiedNode)) {
            insertProxies(test);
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
}
