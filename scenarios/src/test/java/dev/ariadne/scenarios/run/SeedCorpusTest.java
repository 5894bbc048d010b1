package dev.ariadne.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.scenarios.catalog.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedCorpusTest {
    private static final SeedCorpus CORPUS = new SeedCorpus(List.of(
            new SeedCorpus.Entry(Scenario.SWARM, 70, List.of("two leaders", "down: power failure, leader")),
            new SeedCorpus.Entry(Scenario.SWARM, 9, List.of())));

    @TempDir
    private Path folder;

    @Test
    void written_corpus_is_read_back() throws IOException {
        Path file = folder.resolve("corpus.tsv");
        CORPUS.write(file);

        assertThat(SeedCorpus.read(file)).isEqualTo(CORPUS);
    }

    @Test
    void scenario_without_selected_seeds_runs_its_first_seeds() {
        assertThat(CORPUS.seeds(Scenario.SWARM)).containsExactly(70L, 9L);
        assertThat(CORPUS.seeds(Scenario.CALM)).containsExactly(1L, 2L);
    }

    @Test
    void malformed_line_is_named_with_the_remedy() throws IOException {
        Path file = folder.resolve("corpus.tsv");
        String remedy = "; select a new corpus with ./ariadne corpus";

        Files.writeString(file, "# comment\nswarm 7\n");
        assertThatThrownBy(() -> SeedCorpus.read(file))
                .hasMessage(file + ", line 2: the line must begin with a scenario, a tab and a seed" + remedy);
        Files.writeString(file, "storm\t7\n");
        assertThatThrownBy(() -> SeedCorpus.read(file))
                .hasMessage(file + ", line 1: unknown scenario 'storm'" + remedy);
    }

    @Test
    void new_selection_preserves_the_seeds_of_the_kept_scenarios() throws IOException {
        Path file = folder.resolve("corpus.tsv");
        Files.writeString(file, "swarm\t7\nproduction\t12\tplans backup\nproduction 13\n");

        CORPUS.replace(file, List.of(SeedCorpus.scenario("production")));

        assertThat(SeedCorpus.read(file).entries())
                .extracting(SeedCorpus.Entry::seed)
                .containsExactly(70L, 9L, 12L);
    }
}
