package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.BatchReport;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Shard;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/** All seeds of a test as one result. */
final class BatchEntry {
    private static final int SEEDS_NAMED = 20;

    private final SeedPlayer player;
    private final List<Long> seeds;
    private final int regressions;
    private final boolean mustReachAll;

    /** How the name begins of what is only a part of the seeds. */
    private final String part;

    private SeedPlayer.@Nullable Played played;
    private boolean isStarted;

    /**
     * @param many which seeds, where the test's own are not wanted
     * @param shard which part of them
     */
    BatchEntry(SeedPlayer player, Optional<String> many, Shard shard) {
        this.player = player;
        SimTest settings = player.settings();
        LinkedHashSet<Long> all = new LinkedHashSet<>(player.regressions());
        mustReachAll = settings.reachAll() && many.isEmpty() && shard.equals(Shard.ALL);
        all.addAll(
                many.isPresent()
                        ? Seeds.parseMany("-Dsim.seeds", many.get(), settings.from())
                        : Seeds.count("seeds of " + player.name(), settings.from(), settings.seeds()));
        int begin = (int) shard.before(all.size());
        seeds = List.copyOf(all).subList(begin, begin + (int) shard.share(all.size()));
        regressions = (int)
                player.regressions().stream().filter(seeds::contains).distinct().count();
        part = shard.equals(Shard.ALL) ? "" : "shard " + shard + ", ";
    }

    SeedResult entry() {
        String name = seeds.size() == 1 ? "1 seed" : seeds.size() + " seeds";
        return new SeedResult(
                part + (regressions == 0 ? name : name + ", " + regressions + " of them regressions"), this::check);
    }

    /** Returns the seeds that failed; none if the batch was interrupted or rejected. Runs the batch if JUnit did not select its entry. */
    synchronized List<SeedFailure> failures() {
        return played == null && (isStarted || seeds.isEmpty())
                ? List.of()
                : played().report().failures();
    }

    private synchronized SeedPlayer.Played played() {
        if (played == null) {
            isStarted = true;
            played = player.batch(seeds);
        }
        return played;
    }

    private void check() {
        Assumptions.assumeFalse(seeds.isEmpty(), part + "there are more shards than seeds");
        BatchReport done = played().report();
        SeedOutcomes outcomes = played().outcomes();
        if (outcomes.skipped() == seeds.size() && done.failures().isEmpty()) {
            throw outcomes.firstAssumption();
        }
        String summary = summary(done, outcomes);
        System.out.println(player.name() + ": " + summary);
        player.stories().write("report.txt", player.name() + ": " + summary + System.lineSeparator());
        if (!done.failures().isEmpty()) {
            SeedFailure first = done.failures().get(0);
            throw new SimFailure(
                    summary + System.lineSeparator() + "seed " + first.seed() + ": " + player.tell(first),
                    first.where());
        }
        if (done.isVacuous()) {
            throw new SimFailure("vacuous, for it exercised nothing: " + summary, null);
        }
        if (mustReachAll && !done.never().isEmpty()) {
            throw new SimFailure("not everything was reached: " + summary, null);
        }
    }

    private String summary(BatchReport done, SeedOutcomes outcomes) {
        List<SeedFailure> failures = done.failures();
        List<String> lines = new ArrayList<>();
        lines.add(
                failures.isEmpty()
                        ? "nothing found in " + (done.seeds() - outcomes.skipped()) + " seeds"
                        : failures.size() + " of " + done.seeds() + " seeds failed: " + named(failures));
        if (outcomes.skipped() > 0) {
            lines.add("seeds skipped: " + outcomes.skipped() + " ("
                    + outcomes.firstAssumption().getMessage() + ")");
        }
        if (done.seeds() < seeds.size()) {
            lines.add("given up, " + (seeds.size() - done.seeds()) + " seeds were not run");
        }
        lines.add(String.format(
                Locale.ROOT,
                "%,d events, %,d simulated seconds, hash %s",
                done.events(),
                done.nanos() / 1_000_000_000,
                done.hash()));
        if (!done.never().isEmpty()) {
            lines.add("never reached: " + String.join(", ", done.never()));
        }
        lines.addAll(outcomes.warnings());
        return String.join(System.lineSeparator(), lines);
    }

    private static String named(List<SeedFailure> failures) {
        String names = failures.stream()
                .limit(SEEDS_NAMED)
                .map(failure -> Long.toString(failure.seed()))
                .collect(Collectors.joining(", "));
        return failures.size() > SEEDS_NAMED ? names + ", …" : names;
    }
}
