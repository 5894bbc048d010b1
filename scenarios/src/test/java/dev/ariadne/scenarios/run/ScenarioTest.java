package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.lab.corpus.SeedCorpus;
import dev.ariadne.scenarios.node.NodeScenario;
import dev.ariadne.scenarios.production.ProductionScenario;
import dev.ariadne.sim.batch.SeedBatch;
import java.util.EnumSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs the corpus of the event-driven scenarios, and the first seeds of the scenarios on machines, in each build. {@link LongScenarioTest} and {@link LongNodeScenarioTest} run more. */
@Tag("fuzz")
class ScenarioTest {
    static final int NODE_SEEDS = 1;
    static final int STORE_SEEDS = 3;
    static final int REPLICA_SEEDS = 5;

    private static final SeedCorpus CORPUS = SeedCorpus.read(SeedCorpus.fileOfCheckout());
    private static final ScenarioBatches BATCHES = new ScenarioBatches();

    /** A seed of this scenario has a long outage, and costs as much as five seeds of the production scenarios. */
    @TestFactory
    Stream<DynamicTest> node() {
        return BATCHES.of(new NodeScenario(), new SeedBatch.Settings(1, NODE_SEEDS), Stream.empty());
    }

    /** These seeds have a burst of faults, a catch-up and a sick leader. */
    @TestFactory
    Stream<DynamicTest> production() {
        return firstSeeds(ProductionScenario.STORE_NAME, STORE_SEEDS);
    }

    /** These seeds also have planned changes of the leader and a wrong directory. */
    @TestFactory
    Stream<DynamicTest> production_replica() {
        return firstSeeds(ProductionScenario.REPLICA_NAME, REPLICA_SEEDS);
    }

    private static Stream<DynamicTest> firstSeeds(String name, int seeds) {
        return BATCHES.of(new ProductionScenario(name), new SeedBatch.Settings(1, seeds), Stream.empty());
    }

    @TestFactory
    Stream<DynamicTest> swarm() {
        return BATCHES.of(Scenario.SWARM, CORPUS);
    }

    @TestFactory
    Stream<DynamicTest> short_reigns() {
        return BATCHES.of(Scenario.SHORT_REIGNS, CORPUS, 11); // Seed 11 finds pre-votes of an earlier round.
    }

    @TestFactory
    Stream<DynamicContainer> other_scenarios() {
        return EnumSet.complementOf(EnumSet.of(Scenario.SWARM, Scenario.SHORT_REIGNS)).stream()
                .map(scenario -> DynamicContainer.dynamicContainer(scenario.text(), BATCHES.of(scenario, CORPUS)));
    }

    @AfterAll
    static void writeSummary() {
        BATCHES.writeSummary();
    }
}
