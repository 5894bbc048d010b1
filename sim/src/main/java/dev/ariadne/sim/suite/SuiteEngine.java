package dev.ariadne.sim.suite;

import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.OptionCheck;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.junit.JunitVersion;
import dev.ariadne.sim.suite.run.Mode;
import dev.ariadne.sim.suite.run.SuiteSettings;
import java.util.List;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.UniqueIdSelector;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;

/**
 * A test engine that offers the tests of all other engines under their own names, and runs them on machines. It offers no tests unless {@code
 * -Dsim.all} is set. {@link TakenTestFilter} keeps the other engines from running the same tests.
 */
public final class SuiteEngine implements TestEngine {
    /** Called by the service loader. */
    public SuiteEngine() {}

    @Override
    public String getId() {
        return TestNode.ENGINE_ID;
    }

    @Override
    public TestDescriptor discover(EngineDiscoveryRequest request, UniqueId id) {
        boolean isInSuite = id.getSegments().size() > 1; // this engine has already taken over the whole suite
        boolean isOn = !isInSuite && Mode.of(new Options(request.getConfigurationParameters()::get)) != Mode.OFF;
        JunitVersion.checkPlatform(request, isOn);
        List<DiscoverySelector> selectors = request.getSelectorsByType(DiscoverySelector.class);
        Root root = new Root(id, isOn, selectors.stream().allMatch(UniqueIdSelector.class::isInstance));
        if (isOn) {
            Session session = Session.current().orElseGet(Session::new);
            Discovery discovery = new Discovery(request, root, session.catalog);
            TakenTestFilter.take(discovery.run(DiscoveryListener.engineFilters()));
            session.discovered.add(root);
        }
        return root;
    }

    @Override
    public void execute(ExecutionRequest request) {
        Root root = (Root) request.getRootTestDescriptor();
        EngineExecutionListener listener = new MaskingListener(request.getEngineExecutionListener());
        listener.executionStarted(root);
        try {
            OptionCheck.rejectMisspeltNames(
                    OptionCheck.namesOfThisJvm()); // a misspelt -Dsim.all would leave the engine off
            if (root.isOn) {
                new SuiteRun(new SuiteSettings(request.getConfigurationParameters()), listener)
                        .execute(root, root.selectsIds);
            }
            listener.executionFinished(root, TestExecutionResult.successful());
        } catch (BadSettingException e) { // the launcher would hide the message behind one of its own
            listener.executionFinished(root, TestExecutionResult.failed(e));
        }
    }

    /** The root of the tests, with the facts about their request that the execution needs. */
    private static final class Root extends EngineDescriptor {
        final boolean isOn;
        final boolean selectsIds;

        Root(UniqueId id, boolean isOn, boolean selectsIds) {
            super(id, "Ariadne");
            this.isOn = isOn;
            this.selectsIds = selectsIds;
        }
    }
}
