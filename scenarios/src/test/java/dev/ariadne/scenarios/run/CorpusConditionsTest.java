package dev.ariadne.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.sim.engine.run.OutputFolder;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CorpusConditionsTest {
    /** A very short run, with one node. */
    private static final long SEED = 3;

    private static final String REACHED = "quorum: commit, 1 voters, 1";

    private final CorpusConditions conditions = new CorpusConditions();

    @TempDir
    private Path folder;

    @Test
    void summary_confirms_a_corpus_that_reaches_its_conditions() {
        run(List.of(new SeedCorpus.Entry(Scenario.SWARM, SEED, List.of(REACHED))));

        assertThat(conditions.summary()).contains("The corpus reaches all of its 1 conditions.");
    }

    @Test
    void summary_names_a_lost_condition_and_the_command() {
        run(List.of(new SeedCorpus.Entry(Scenario.SWARM, SEED, List.of(REACHED, "two leaders"))));

        assertThat(conditions.summary())
                .contains("The corpus no longer reaches 1 of its 2 conditions, such as \"two leaders\"."
                        + " Select a new corpus with ./ariadne corpus.");
    }

    @Test
    void summary_reports_a_scenario_without_selected_seeds() {
        run(List.of());

        assertThat(conditions.summary())
                .contains("The corpus has no seeds of a new scenario. Select a new corpus with ./ariadne corpus.");
    }

    private void run(List<SeedCorpus.Entry> entries) {
        ScenarioRunner runner = new ScenarioRunner(
                Scenario.SWARM,
                List.of("swarm"),
                new OutputFolder("swarm", folder, folder),
                new PrintWriter(Writer.nullWriter()),
                Duration.ofMinutes(3));
        conditions.recording(runner, entries).run(SEED, null);
    }
}
