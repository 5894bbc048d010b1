package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.node.NodeScenario;
import dev.ariadne.scenarios.production.ProductionScenario;
import dev.ariadne.sim.batch.SeedBatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs the seeds that follow those of {@link ScenarioTest}, and the regression plans that {@link NodeRegressionTest} does not run. */
@Tag("nightly")
class LongNodeScenarioTest {
    /** Ten consecutive seeds have every kind of long outage. */
    private static final int LAST_NODE_SEED = 10;

    /** Nineteen consecutive seeds have every theme. */
    private static final int LAST_PRODUCTION_SEED = 19;

    @TestFactory
    Stream<DynamicTest> node() {
        return plansAndSeeds(new NodeScenario(), ScenarioTest.NODE_SEEDS, LAST_NODE_SEED);
    }

    @TestFactory
    Stream<DynamicTest> production() {
        return plansAndSeeds(
                new ProductionScenario(ProductionScenario.STORE_NAME), ScenarioTest.STORE_SEEDS, LAST_PRODUCTION_SEED);
    }

    @TestFactory
    Stream<DynamicTest> production_replica() {
        return plansAndSeeds(
                new ProductionScenario(ProductionScenario.REPLICA_NAME),
                ScenarioTest.REPLICA_SEEDS,
                LAST_PRODUCTION_SEED);
    }

    private static Stream<DynamicTest> plansAndSeeds(PlanSource scenario, int skipped, int lastSeed) {
        SeedBatch.Settings seeds = new SeedBatch.Settings(skipped + 1, lastSeed - skipped);
        ScenarioBatches batches = new ScenarioBatches();
        return batches.of(
                scenario, seeds, scenario instanceof NodeScenario ? Stream.empty() : batches.regressionPlans(scenario));
    }
}
