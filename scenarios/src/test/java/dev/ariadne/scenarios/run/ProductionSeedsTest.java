package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.production.ProductionScenario;
import dev.ariadne.sim.batch.SeedBatch;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs the first seeds of the production scenarios in each build. Their themes are a burst of faults, a catch-up, a sick leader, planned changes
 * of the leader and a wrong directory. {@link LongNodeScenarioTest} runs the other themes and the regression plans.
 */
@Tag("fuzz")
class ProductionSeedsTest {
    static final int STORE_SEEDS = 3;
    static final int REPLICA_SEEDS = 5;

    @TestFactory
    Stream<DynamicTest> production() {
        return firstSeeds(ProductionScenario.STORE_NAME, STORE_SEEDS);
    }

    @TestFactory
    Stream<DynamicTest> production_replica() {
        return firstSeeds(ProductionScenario.REPLICA_NAME, REPLICA_SEEDS);
    }

    private static Stream<DynamicTest> firstSeeds(String name, int seeds) {
        return new ScenarioBatches().of(new ProductionScenario(name), new SeedBatch.Settings(1, seeds), List.of());
    }
}
