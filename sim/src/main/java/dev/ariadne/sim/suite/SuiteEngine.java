package dev.ariadne.sim.suite;

import dev.ariadne.sim.batch.Options;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;

/**
 * A test engine that offers the tests of all other engines under their own names, and runs them on machines. It offers no tests unless {@code
 * -Dsim.all} is set. {@link TakenTestFilter} keeps the other engines from running the same tests.
 */
public final class SuiteEngine implements TestEngine {
    static final String ID = "ariadne";

    /** Called by the service loader. */
    public SuiteEngine() {}

    @Override
    public String getId() {
        return ID;
    }

    @Override
    public TestDescriptor discover(EngineDiscoveryRequest request, UniqueId id) {
        EngineDescriptor root = new EngineDescriptor(id, "Ariadne");
        boolean isInSuite = id.getSegments().size() > 1; // this engine has already taken over the whole suite
        if (!isInSuite && Mode.of(new Options(request.getConfigurationParameters()::get)) != Mode.OFF) {
            TakenTestFilter.take(new Discovery(request, root).run());
        }
        return root;
    }

    @Override
    public void execute(ExecutionRequest request) {
        TestDescriptor root = request.getRootTestDescriptor();
        EngineExecutionListener listener = request.getEngineExecutionListener();
        listener.executionStarted(root);
        if (!root.getChildren().isEmpty()) {
            new SuiteRun(new SuiteSettings(request.getConfigurationParameters()), listener).execute(root);
        }
        listener.executionFinished(root, TestExecutionResult.successful());
    }
}
