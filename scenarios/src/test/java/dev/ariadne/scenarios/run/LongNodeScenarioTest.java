package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.node.NodeScenario;
import dev.ariadne.scenarios.production.ProductionScenario;
import dev.ariadne.sim.engine.batch.BatchSettings;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs the first seeds, in addition to the corpus of {@link ScenarioTest}, and the regression plans that {@link NodeRegressionTest} does not run. */
@Tag("nightly")
class LongNodeScenarioTest {
    /** Ten consecutive seeds have every kind of long outage. */
    private static final int LAST_NODE_SEED = 10;

    @TestFactory
    Stream<DynamicTest> node() {
        return plansAndSeeds(new NodeScenario(), LAST_NODE_SEED);
    }

    @TestFactory
    Stream<DynamicTest> production() {
        return plansAndSeeds(new ProductionScenario(ProductionScenario.STORE_NAME), ProductionScenario.THEMES);
    }

    @TestFactory
    Stream<DynamicTest> production_replica() {
        return plansAndSeeds(new ProductionScenario(ProductionScenario.REPLICA_NAME), ProductionScenario.THEMES);
    }

    private static Stream<DynamicTest> plansAndSeeds(PlanSource scenario, int lastSeed) {
        BatchSettings seeds = new BatchSettings(1, lastSeed);
        ScenarioBatches batches = new ScenarioBatches();
        return batches.of(
                scenario, seeds, scenario instanceof NodeScenario ? Stream.empty() : batches.regressionPlans(scenario));
    }
}
