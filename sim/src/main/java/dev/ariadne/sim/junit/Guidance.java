package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.search.Branch;
import dev.ariadne.sim.search.Corpus;
import dev.ariadne.sim.search.GuidedSearch;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs a {@link GuidedSearch} for a test, and keeps its corpus if the user has named a folder. */
final class Guidance implements Strategy {
    private final GuidedSearch search;
    private final @Nullable Corpus corpus;

    Guidance(List<Long> seeds, int regressions, @Nullable Corpus corpus) {
        this.corpus = corpus;
        try {
            search = new GuidedSearch(seeds, regressions, corpus == null ? List.of() : corpus.read());
        } catch (IOException e) {
            throw new BadSettingException("-Dsim.corpus: " + e.getMessage());
        }
    }

    @Override
    public List<Branch> nextGeneration() {
        return search.nextGeneration();
    }

    @Override
    public void ended(Branch branch, Sim sim) {
        search.learn(
                branch, sim.plan(), Objects.requireNonNull(sim.world().trace().signals()), sim.violation() == null);
    }

    @Override
    public String finish() {
        if (corpus != null) {
            try {
                search.saveTo(corpus);
            } catch (IOException e) {
                throw new BadSettingException("-Dsim.corpus: cannot write to " + corpus.folder() + ": " + e);
            }
        }
        return "Guided search: " + search.summary();
    }
}
