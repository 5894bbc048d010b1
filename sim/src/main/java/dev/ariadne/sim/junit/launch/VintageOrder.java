package dev.ariadne.sim.junit.launch;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Makes the runner of a JUnit 4 class execute its methods in a given order. The Vintage engine has no setting for that, so this class poses as a
 * filter to reach the runner. It uses reflection, because only the user's class path has JUnit 4.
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
                sort(test.getParent().orElseThrow());
            } catch (ReflectiveOperationException e) {
                // The methods keep their usual order, as they do with a runner that cannot sort them.
            }
        }
        return FilterResult.included(null);
    }

    private void sort(TestDescriptor type) throws ReflectiveOperationException {
        Map<String, Integer> ranks = new HashMap<>();
        for (TestDescriptor method : type.getChildren()) {
            ranks.put(
                    method.getClass().getMethod("getDescription").invoke(method).toString(),
                    ids.indexOf(method.getUniqueId().toString()));
        }
        Comparator<Object> order = Comparator.comparing(description -> ranks.getOrDefault(description.toString(), -1));
        ClassLoader loader = type.getClass().getClassLoader();
        Object request = type.getClass().getMethod("toRequest").invoke(type);
        Object runner = loader.loadClass("org.junit.runner.Request")
                .getMethod("getRunner")
                .invoke(request);
        Class<?> sorter = loader.loadClass("org.junit.runner.manipulation.Sorter");
        sorter.getMethod("apply", Object.class)
                .invoke(sorter.getConstructor(Comparator.class).newInstance(order), runner);
    }
}
