package dev.ariadne.sim.junit.launch;

import dev.ariadne.sim.library.TestEngines;
import java.util.List;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Makes the runner of a JUnit 4 class execute its methods in a given order. The Vintage engine has no setting for that, so this class poses as a
 * filter to reach the runner.
 */
final class VintageOrder implements PostDiscoveryFilter {
    private final List<String> ids;
    private boolean isSorted;

    /** @param ids the unique IDs of the methods of one class */
    VintageOrder(List<String> ids) {
        this.ids = ids;
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        if (!isSorted && ids.contains(test.getUniqueId().toString())) {
            isSorted = true;
            try {
                TestDescriptor type = test.getParent().orElseThrow();
                TestEngines.sortVintageClass(
                        type,
                        type.getChildren(),
                        method -> ids.indexOf(method.getUniqueId().toString()));
            } catch (ReflectiveOperationException e) {
                // The methods keep their usual order, as they do with a runner that cannot sort them.
            }
        }
        return FilterResult.included(null);
    }
}
