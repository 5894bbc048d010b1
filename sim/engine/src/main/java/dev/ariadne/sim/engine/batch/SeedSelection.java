package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.engine.search.SweepProgress;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.Seeds;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.option.SimOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * The seeds of a batch.
 *
 * @param seeds the seeds of this shard, beginning with the regression seeds
 * @param from the first seed that the test or the options request
 * @param count the number of requested seeds in all shards
 * @param mustReachAll whether the test declares {@code reachAll} and runs all of its own seeds. Other seeds could miss a situation by chance.
 */
record SeedSelection(List<Long> seeds, List<Long> regressions, long from, long count, boolean mustReachAll) {
    /** Unless the options name particular seeds or the test depends on its own, each resumed job takes the seeds that follow those of the previous job. */
    static SeedSelection of(BatchSettings settings, Options options, String test, SweepProgress progress) {
        Shard shard = options.shard();
        Optional<String> requested = options.get(SimOption.SEEDS);
        boolean mustReachAll =
                settings.reachAll() && requested.isEmpty() && !options.hasDeadline() && shard.equals(Shard.ALL);
        boolean advances = !mustReachAll && !requested.orElse("").contains("..");
        long first = settings.from() + (advances ? progress.usedSeeds() : 0);
        // Every shard runs the regression seeds, so that no single job can pass although a known bug is back.
        LinkedHashSet<Long> own = new LinkedHashSet<>(settings.regressions());
        List<Long> required = List.copyOf(own);
        if (requested.isEmpty() && own.isEmpty() && settings.seeds() > 0) {
            // These seeds take no memory, so a batch with a time limit may have any number of them.
            long count = settings.seeds();
            return new SeedSelection(
                    Seeds.range(first + shard.before(count), shard.share(count)),
                    required,
                    settings.from(),
                    count,
                    mustReachAll);
        }
        LinkedHashSet<Long> random = new LinkedHashSet<>(
                requested.isPresent()
                        ? Seeds.parseMany("-Dsim.seeds", requested.get(), first)
                        : Seeds.count("seeds of " + test, first, settings.seeds()));
        long from = advances ? settings.from() : random.iterator().next();
        settings.regressions().forEach(random::remove);
        int begin = (int) shard.before(random.size());
        own.addAll(List.copyOf(random).subList(begin, begin + (int) shard.share(random.size())));
        return new SeedSelection(
                List.copyOf(own), required, from, (long) required.size() + random.size(), mustReachAll);
    }
}
