package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.node.NodeScenario;
import dev.ariadne.scenarios.production.ProductionScenario;
import dev.ariadne.scenarios.production.RequestCoverage;
import dev.ariadne.scenarios.steps.StepScenario;
import java.io.IOException;
import java.util.EnumSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;

/** Runs the whole corpus in each build. {@link LongScenarioTest} and {@link LongNodeScenarioTest} run more seeds. */
@Tag("fuzz")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ScenarioTest {

    private static final SeedCorpus CORPUS = SeedCorpus.read(SeedCorpus.fileOfCheckout());
    private static final ScenarioBatches BATCHES = new ScenarioBatches();

    @TestFactory
    Stream<DynamicTest> node() {
        return BATCHES.onMachines(new NodeScenario(), CORPUS);
    }

    @TestFactory
    Stream<DynamicTest> production() {
        return BATCHES.onMachines(new ProductionScenario(ProductionScenario.STORE_NAME), CORPUS);
    }

    @TestFactory
    Stream<DynamicTest> production_replica() {
        return BATCHES.onMachines(new ProductionScenario(ProductionScenario.REPLICA_NAME), CORPUS);
    }

    /** A seed on machines may reach other requests on another JDK, which must not fail a user's {@code mvn test}. */
    @Tag("live")
    @Order(Integer.MAX_VALUE)
    @TestFactory
    Stream<DynamicTest> production_seeds_complete_every_request() throws IOException {
        return Stream.concat(
                BATCHES.reaches(ProductionScenario.STORE_NAME, RequestCoverage.of(ProductionScenario.STORE_NAME)),
                BATCHES.reaches(ProductionScenario.REPLICA_NAME, RequestCoverage.of(ProductionScenario.REPLICA_NAME)));
    }

    @TestFactory
    Stream<DynamicTest> steps() {
        return BATCHES.of(StepScenario.STORE, CORPUS);
    }

    @TestFactory
    Stream<DynamicTest> steps_replica() {
        return BATCHES.of(StepScenario.REPLICA, CORPUS);
    }

    @TestFactory
    Stream<DynamicTest> swarm() {
        return BATCHES.of(Scenario.SWARM, CORPUS);
    }

    @TestFactory
    Stream<DynamicTest> short_reigns() {
        // Seed 11 has pre-votes of an earlier round. In seed 51, the term changes while a node installs a snapshot.
        return BATCHES.of(Scenario.SHORT_REIGNS, CORPUS, 11, 51);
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
