package dev.ariadne.sim.suite;

import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.junit.launch.JupiterIds;
import dev.ariadne.sim.library.TestEngines;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Finds the tests of class templates, such as a {@code @ParameterizedClass}. A template hides its tests when the launcher prunes the tree, so a test
 * plan lacks them. This class poses as a filter, because filters see the tree before it is pruned.
 */
final class ClassTemplates implements PostDiscoveryFilter {
    private final Map<String, List<TestIdentifier>> hiddenChildren = new HashMap<>();

    @Override
    public FilterResult apply(TestDescriptor node) {
        reveal(node);
        if (JupiterIds.isInClassTemplate(node.getUniqueId())) {
            hiddenChildren.put(
                    node.getUniqueId().toString(),
                    node.getChildren().stream()
                            .filter(TestDescriptor::containsTests)
                            .map(TestIdentifier::from)
                            .toList());
        }
        return FilterResult.included(null);
    }

    List<TestIdentifier> childrenOf(TestIdentifier node, TestPlan plan) {
        List<TestIdentifier> hidden = hiddenChildren.get(node.getUniqueId());
        return hidden == null ? List.copyOf(plan.getChildren(node)) : hidden;
    }

    /** Gives a template its tests back until the next pruning. A suite prunes its tree before any of the build's filters runs. */
    static void reveal(TestDescriptor node) {
        if (JupiterIds.isClassTemplate(node.getUniqueId()) && node.getChildren().isEmpty()) {
            try {
                for (Object hidden : TestEngines.takeHiddenChildren(node)) {
                    node.addChild((TestDescriptor) hidden);
                }
            } catch (ReflectiveOperationException | RuntimeException e) {
                throw new BadSettingException("This version of JUnit hides the tests of " + node.getDisplayName()
                        + " from -Dsim.all (" + e + "), so select that class without its suite.");
            }
        }
    }
}
