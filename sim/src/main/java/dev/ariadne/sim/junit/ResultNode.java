package dev.ariadne.sim.junit;

import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.junit.launch.CopiedNode;
import dev.ariadne.sim.junit.launch.Execution.Dynamic;
import dev.ariadne.sim.text.Secrets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.hierarchical.EngineExecutionContext;
import org.junit.platform.engine.support.hierarchical.Node;
import org.opentest4j.TestAbortedException;

/** Repeats the result that a dynamic test or container had on a machine. */
final class ResultNode extends CopiedNode implements Node<EngineExecutionContext> {
    private final Dynamic result;
    private final Results all;

    /**
     * The dynamic nodes of one execution.
     *
     * @param report converts an exception into the one to be reported
     * @param ending the exception of the test itself, or null
     */
    record Results(
            Map<String, List<Dynamic>> byParent,
            Function<Throwable, SimFailure> report,
            @Nullable RuntimeException ending) {
        /** Reports the dynamic nodes of a test, and then ends as the test did. */
        void repeat(TestDescriptor test, String id, DynamicTestExecutor executor) {
            reportBelow(test, id, executor);
            if (ending != null) {
                throw ending;
            }
        }

        /** Reports the children that the node with the given ID had on the machine. */
        private void reportBelow(TestDescriptor parent, String id, DynamicTestExecutor executor) {
            byParent.getOrDefault(id, List.of())
                    .forEach(child -> executor.execute(new ResultNode(parent, child, this)));
        }
    }

    private ResultNode(TestDescriptor parent, Dynamic result, Results all) {
        super(parent.getUniqueId().append(result.original.getUniqueIdObject().getLastSegment()), result.original);
        this.result = result;
        this.all = all;
        setParent(parent);
    }

    @Override
    public SkipResult shouldBeSkipped(EngineExecutionContext context) {
        return result.isDisabled()
                ? SkipResult.skip(Secrets.mask(String.valueOf(result.skipReason)))
                : SkipResult.doNotSkip();
    }

    @Override
    public EngineExecutionContext execute(EngineExecutionContext context, DynamicTestExecutor executor)
            throws Exception {
        all.reportBelow(this, result.original.getUniqueId(), executor);
        if (result.failure != null) {
            throw all.report().apply(result.failure);
        } else if (result.skipReason != null) {
            throw new TestAbortedException(Secrets.mask(result.skipReason));
        }
        return context;
    }
}
