package dev.ariadne.sim.engine.search.source;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.schedule.Scheduling;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Reseed;
import dev.ariadne.sim.world.Signals;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the runs of a batch based on what earlier runs have reached. The search keeps the plans that reached each {@linkplain Signals signal}. It
 * picks the signal with the fewest visits, and continues one of its plans from that point with different random choices. The cost of finding a bug
 * that needs several rare events is then about the sum of the costs of those events, instead of their product.
 *
 * <p>The sweep cannot replace this search, because it sees no steps in a {@code Host} program. In {@code SearchTest}, the bug
 * {@code four_interrupted_compactions} is found with guidance and missed without it.
 */
public final class GuidedSearch implements Scheduler.Source {
    /** Exceeds the sum of the other weights, so that the continuations get the half of the runs that they may have. */
    private static final int WEIGHT = 10;

    /** Several plans are kept for a signal, because the settings or the earlier faults of any single plan may make the bug impossible. */
    private static final int STARTS_MAX = 4;

    /** Signals that a run reaches within one such interval probably lie on one path, and share their visits. */
    private static final long PATH_NANOS = 10_000_000;

    /**
     * A plan, and the time at which its run reached a signal.
     *
     * @param run the sequence number of the run
     * @param path the targets that the run reached at about that time, including the signal's own target
     */
    private record Start(int run, Plan plan, long time, List<Target> path) {}

    private static final class Target {
        /** The latest starts. */
        final List<Start> starts = new ArrayList<>();

        /** The start with the earliest time, which is saved for later batches. */
        Start earliest;

        /** The number of runs that have reached the signal by themselves or have continued from it. */
        long visits;

        Target(Start first) {
            earliest = first;
        }
    }

    private final SeedSupply seeds;
    private final @Nullable Corpus corpus;
    private final ArrayDeque<Plan> saved;
    private final List<Plan> passedAgain = new ArrayList<>();
    private final Draws draws;
    private final Map<String, Target> targets = new LinkedHashMap<>();

    private int continuations;
    private int learned;
    private int replayed;

    /**
     * @param corpus the plans of earlier batches, or null if none are kept. They run again, because the code may have changed, but use at most half of the runs.
     */
    public GuidedSearch(SeedSupply seeds, @Nullable Corpus corpus) {
        this.corpus = corpus;
        this.seeds = seeds;
        draws = Draws.of(seeds.hasNext() ? seeds.peek() : 0, "search");
        List<Plan> shuffled = new ArrayList<>(corpus == null ? List.of() : corpus.read());
        for (int i = shuffled.size() - 1; i > 0; i--) {
            Collections.swap(shuffled, i, draws.nextInt(i + 1));
        }
        this.saved = new ArrayDeque<>(shuffled.subList(0, Math.min(shuffled.size(), seeds.all.size() / 2)));
    }

    @Override
    public double weight() {
        return WEIGHT;
    }

    @Override
    public boolean learns() {
        return true;
    }

    @Override
    public Optional<RunSpec> next() {
        if (fresh() == 0 || !seeds.hasNext()) {
            return Optional.empty();
        } else if (!saved.isEmpty()) {
            replayed++;
            seeds.forfeit();
            return Optional.of(RunSpec.replaying(saved.remove()));
        }
        // At least half of the other runs are new seeds, which limits the loss if the signals are unrelated to the bug.
        Target target = continuations >= fresh() ? null : leastVisited();
        if (target == null) {
            return Optional.empty();
        }
        continuations++;
        seeds.forfeit();
        Start start = target.starts.get(draws.nextInt(target.starts.size()));
        start.path().forEach(onPath -> onPath.visits++);
        return Optional.of(
                RunSpec.continuing(start.plan(), new Reseed(start.time() + 1, draws.nextLong(1_000_000_000))));
    }

    /** Returns null if every signal is so common that a new seed is about as likely to reach it. */
    private @Nullable Target leastVisited() {
        long least = targets.values().stream()
                .mapToLong(target -> target.visits)
                .min()
                .orElse(Long.MAX_VALUE);
        if (least >= (fresh() + replayed) / 2) {
            return null;
        }
        List<Target> rarest = targets.values().stream()
                .filter(target -> target.visits == least)
                .toList();
        return rarest.get(draws.nextInt(rarest.size()));
    }

    /** A run that has failed is not continued, since its continuations would mostly repeat the failure. */
    @Override
    public void ended(RunSpec spec, RunResult result) {
        if (!result.hasPassed() || spec.isHarsh() || spec.hasRaces() || spec.searchesDataRaces()) {
            return;
        }
        Plan played = result.plan();
        Signals signals = Objects.requireNonNull(result.trace().signals());
        // A continuation of a planned schedule would be partly planned and partly random, which no plan can replay.
        if (Scheduling.parse(played.knob(Knob.SCHEDULING)) == Scheduling.PLANNED) {
            return;
        }
        if (spec.branch() instanceof Branch.Replay) {
            passedAgain.add(spec.given());
        }
        int run = learned++;
        Map<Long, List<Target>> paths = new TreeMap<>();
        signals.firstTimes().forEach((name, time) -> {
            if (!spec.generatesFaults() || time >= spec.generatesFrom()) {
                Start start = new Start(
                        run, played, time, paths.computeIfAbsent(time / PATH_NANOS, any -> new ArrayList<>()));
                Target target = targets.computeIfAbsent(name, any -> new Target(start));
                start.path().add(target);
                target.visits++;
                target.starts.add(start);
                if (target.starts.size() > STARTS_MAX) {
                    target.starts.remove(0);
                }
                if (time < target.earliest.time()) {
                    target.earliest = start;
                }
            }
        });
    }

    /** Saves a set of plans that together reach every signal. They replace the previously saved plans that have run again and passed. */
    private void saveTo(Corpus corpus) {
        Map<Integer, Plan> kept = new TreeMap<>();
        targets.values().forEach(target -> kept.put(target.earliest.run(), target.earliest.plan()));
        try {
            corpus.update(kept.values(), passedAgain);
        } catch (IOException e) {
            throw new BadSettingException(corpus.option() + ": cannot write to " + corpus.folder() + ": " + e);
        }
    }

    private int fresh() {
        return seeds.used() - continuations - replayed;
    }

    /** Saves the corpus, and returns a line for the summary. */
    public String finish() {
        if (corpus != null) {
            saveTo(corpus);
        }
        return "Guided search: " + fresh() + " seeds, " + continuations + " continuations"
                + (replayed == 0 ? "" : ", " + replayed + " saved plans") + "; " + targets.size() + " signals reached";
    }
}
