package dev.ariadne.sim.engine.batch;

import java.util.List;

/** The settings that the test declares, which options can replace. The annotation {@code SimTest} describes them. */
public record BatchSettings(
        long from, long seeds, List<Long> regressions, boolean sweep, boolean crashAtEveryDiskCall, boolean reachAll) {
    public BatchSettings(long from, long seeds) {
        this(from, seeds, List.of(), false, false, false);
    }

    /** Returns these settings with another number of seeds. Fewer seeds could miss a situation by chance, so they need not reach all. */
    public BatchSettings withSeeds(long count) {
        return new BatchSettings(from, count, regressions, sweep, crashAtEveryDiskCall, reachAll && count >= seeds);
    }
}
