package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.production.ProductionScenario;
import dev.ariadne.scenarios.production.RequestCoverage;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;

/** Runs the corpus of the most expensive scenario. {@code mvn test} runs only a part of it. */
@Tag("fuzz")
@TestMethodOrder(MethodOrderer.MethodName.class)
class StoreScenarioTest {
    private static final ProductionScenario SCENARIO = new ProductionScenario(ProductionScenario.STORE_NAME);
    private static final SeedCorpus CORPUS = SeedCorpus.read(SeedCorpus.fileOfCheckout());
    private static final ScenarioBatches BATCHES = new ScenarioBatches();

    @TestFactory
    Stream<DynamicTest> production() {
        return BATCHES.onMachines(SCENARIO, CORPUS.defaultPart());
    }

    /** Runs after the default seeds, because only all seeds together send every request. */
    @Tag("live")
    @TestFactory
    Stream<DynamicTest> production_with_other_seeds() throws IOException {
        return Stream.concat(
                BATCHES.furtherSeeds(SCENARIO, CORPUS),
                BATCHES.reaches(SCENARIO.text(), RequestCoverage.of(SCENARIO.text())));
    }

    @AfterAll
    static void writeSummary() {
        BATCHES.writeSummaryOf(ProductionScenario.STORE_NAME);
    }
}
