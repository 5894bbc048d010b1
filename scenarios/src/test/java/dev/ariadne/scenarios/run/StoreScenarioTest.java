package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.lab.corpus.SeedCorpus;
import dev.ariadne.scenarios.production.ProductionScenario;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs the corpus of the most expensive scenario. It is separate from {@link ScenarioTest}, so that the build can run it in another JVM. */
@Tag("fuzz")
class StoreScenarioTest {
    private static final ScenarioBatches BATCHES = new ScenarioBatches();

    @TestFactory
    Stream<DynamicTest> production() throws IOException {
        return BATCHES.withEveryRequest(ProductionScenario.STORE_NAME, SeedCorpus.read(SeedCorpus.fileOfCheckout()));
    }

    @AfterAll
    static void writeSummary() {
        BATCHES.writeSummaryOf(ProductionScenario.STORE_NAME);
    }
}
