package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.node.NodeScenario;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Replays the plans with which the scenario {@code node} has found bugs in the store. */
@Tag("live")
@Tag("rotated")
class NodeRegressionTest {
    @TestFactory
    Stream<DynamicTest> fixed_bug_stays_fixed() {
        return new ScenarioBatches().regressionPlans(new NodeScenario());
    }
}
