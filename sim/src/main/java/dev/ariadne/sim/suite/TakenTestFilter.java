package dev.ariadne.sim.suite;

import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.library.TestEngines;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Removes the tests that {@link SuiteEngine} has taken over from their own engines. A launcher applies its filters after all engines have
 * discovered their tests, and on the same thread.
 */
public final class TakenTestFilter implements PostDiscoveryFilter {
    /** The unique IDs of the tests that the current discovery has taken over. */
    private static final ThreadLocal<Set<String>> TAKEN = ThreadLocal.withInitial(Set::of);

    /** The suites from which the current discovery has taken tests, innermost first. */
    private static final ThreadLocal<Deque<TestDescriptor>> SUITES = ThreadLocal.withInitial(ArrayDeque::new);

    /** Called by the service loader. */
    public TakenTestFilter() {}

    static void take(Set<String> ids) {
        TAKEN.set(ids);
    }

    static void endDiscovery() {
        // The launcher keeps a suite that has no tests left. Such a suite would run its set-up outside the simulation,
        // and then fail.
        for (TestDescriptor suite : SUITES.get()) {
            if (suite.getParent().isPresent()
                    && suite.getChildren().stream().noneMatch(TestDescriptor::containsTests)) {
                suite.removeFromHierarchy();
            }
        }
        SUITES.remove();
        TAKEN.remove();
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        if (!TAKEN.get().contains(test.getUniqueId().toString())) {
            return FilterResult.included(null);
        }
        if (test.getUniqueId().getLastSegment().getType().equals("suite")) {
            SUITES.get().push(test);
            test.accept(ClassTemplates::reveal);
        }
        test.getParent()
                .filter(parent -> parent.getUniqueId().equals(UniqueId.forEngine(TestEngines.KOTEST)))
                .ifPresent(TakenTestFilter::removeKotestSpecs);
        return FilterResult.excluded("Ariadne runs it on a machine");
    }

    private static void removeKotestSpecs(TestDescriptor root) {
        try {
            TestEngines.removeKotestSpecs(root);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new BadSettingException("This version of Kotest would also run its tests without a simulation (" + e
                    + "). Exclude those tests, or remove -Dsim.all.");
        }
    }
}
