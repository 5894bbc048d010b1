package dev.ariadne.sim.suite;

import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.suite.run.Mode;
import java.util.List;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.LauncherDiscoveryListener;
import org.junit.platform.launcher.LauncherDiscoveryRequest;

/**
 * Follows the launcher's discoveries on behalf of {@link SuiteEngine}. {@link TakenTestFilter} cannot do that itself, because JUnit Platform 1.7
 * loads filters as services, and its listener is not an interface.
 */
public final class DiscoveryListener implements LauncherDiscoveryListener {
    /** The engine filters of the current discovery, which an engine's own request does not reveal. */
    private static final ThreadLocal<List<EngineFilter>> ENGINE_FILTERS = ThreadLocal.withInitial(List::of);

    /** Called by the service loader. */
    public DiscoveryListener() {}

    static List<EngineFilter> engineFilters() {
        return ENGINE_FILTERS.get();
    }

    /** Rejects a request whose tests would silently run without a simulation. */
    @Override
    public void launcherDiscoveryStarted(LauncherDiscoveryRequest request) {
        ENGINE_FILTERS.set(request.getEngineFilters());
        if (Mode.of(new Options(request.getConfigurationParameters()::get)) != Mode.OFF
                && request.getEngineFilters().stream()
                        .anyMatch(filter -> filter.apply(new SuiteEngine()).excluded())) {
            throw new BadSettingException("-Dsim.all is set, but the build excludes the test engine '"
                    + TestNode.ENGINE_ID + "', so no test would be simulated. Add it to the included engines.");
        }
    }

    @Override
    public void launcherDiscoveryFinished(LauncherDiscoveryRequest request) {
        TakenTestFilter.endDiscovery();
        ENGINE_FILTERS.remove();
    }
}
