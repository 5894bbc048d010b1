package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists the parts of a search that did not take place. A source only says whether the test needs its kind of run. It cannot know whether such a run
 * took place, because a later stage of the search can give that kind to a run of any source.
 */
final class Omissions {
    private static final String OUT_OF_TIME = ", because the time limit was reached";

    private boolean hasVariedRun;
    private boolean hasRacedRequests;
    private boolean hasSearchedDataRaces;

    /** Adds a run as the runner has performed it. */
    void add(RunSpec performed) {
        hasVariedRun |= performed.isVaried();
        hasRacedRequests |= performed.hasRaces();
        hasSearchedDataRaces |= performed.searchesDataRaces();
    }

    /** @param hasRunsLeft whether the search has ended before its last run */
    List<String> list(Sources sources, boolean hasRunsLeft, long seedsLeft) {
        List<String> omitted = new ArrayList<>();
        if (hasRunsLeft) {
            omitted.add((seedsLeft > 0 ? Quantities.count(seedsLeft, "seed") : "the last runs") + OUT_OF_TIME);
        }
        if (hasRunsLeft && sources.varied.areNeeded() && !hasVariedRun) {
            omitted.add("the varied runs" + OUT_OF_TIME);
        }
        if (sources.races.areNeeded() && !hasRacedRequests) {
            omitted.add("the races between requests" + OUT_OF_TIME);
        }
        if (sources.threads.needsDataRaceRuns() && !hasSearchedDataRaces) {
            omitted.add("the search for data races" + OUT_OF_TIME);
        }

        return omitted;
    }
}
