package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.production.ProductionScenario;
import dev.ariadne.scenarios.production.RequestCoverage;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs the corpus of the most expensive scenario. */
@Tag("fuzz")
@Tag("live")
class StoreScenarioTest {
    private static final ProductionScenario SCENARIO = new ProductionScenario(ProductionScenario.STORE_NAME);
    private static final SeedCorpus CORPUS = SeedCorpus.read(SeedCorpus.fileOfCheckout());
    private static final ScenarioBatches BATCHES = new ScenarioBatches();

    @TestFactory
    Stream<DynamicTest> production() throws IOException {
        return Stream.concat(
                BATCHES.onMachines(SCENARIO, CORPUS),
                BATCHES.reaches(SCENARIO.text(), RequestCoverage.of(SCENARIO.text())));
    }

    @AfterAll
    static void writeSummary() {
        BATCHES.writeSummaryOf(ProductionScenario.STORE_NAME);
    }
}
