package dev.ariadne.scenarios.lab.corpus;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.lab.corpus.FeatureTable.Kind;
import dev.ariadne.scenarios.run.SeedCorpus;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.ParallelRuns;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Runs the seeds from which a corpus is selected. The first round deals out seeds as the {@link Pool} says. Later rounds favour the
 * scenarios that have supplied most of the selection so far.
 */
final class Survey {

    /** The corpus names this many rare protocol features for each seed. A seed whose run has changed rarely reaches any of them. */
    private static final int CONDITIONS_PER_SEED = 3;

    private record Seed(PlanSource scenario, long number) {}

    private final Pool pool;
    private final List<PlanSource> scenarios;
    private final long budget;
    private final int threads;
    private final FeatureTable table = new FeatureTable();
    private final List<Candidate> candidates = new ArrayList<>();
    private final Multiset<PlanSource> started = HashMultiset.create();

    /** The observers that no thread is using. They outlast the rounds, because each one compiles its own copy of the code. */
    private final Queue<BiFunction<String, Long, Observation>> idle = new ConcurrentLinkedQueue<>();

    private List<Candidate> chosen = List.of();

    /** @param budget the total {@linkplain Observation#cost cost} of the corpus */
    Survey(Pool pool, long budget, int threads) {
        this.pool = pool;
        scenarios = pool.turn();
        this.budget = budget;
        this.threads = threads;
    }

    /** Runs the given number of seeds, and passes each result to the listener. */
    void run(int seeds, Consumer<Observation> listener) {
        for (int round = 0; round < pool.rounds; round++) {
            List<Seed> next = nextSeeds((seeds - started.size()) / (pool.rounds - round));
            ParallelRuns.<Observation>run(
                    next.size(), index -> observe(next.get((int) index)), threads, Options.UNLIMITED, (index, run) -> {
                        Seed seed = next.get((int) index);
                        if (run.isUsable()) {
                            candidates.add(table.add(seed.scenario, seed.number, run));
                        }
                        listener.accept(run);
                        return true;
                    });
            chosen = Selection.of(table, candidates, budget);
        }
    }

    /** Deals out seeds in turns. In each turn a scenario gets one seed, and one more for each of its seeds that are selected. */
    private List<Seed> nextSeeds(int count) {
        List<PlanSource> turn = new ArrayList<>(scenarios);
        chosen.forEach(candidate -> turn.add(candidate.scenario));
        List<Seed> seeds = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            PlanSource scenario = turn.get(i % turn.size());
            started.add(scenario);
            seeds.add(new Seed(scenario, started.count(scenario)));
        }
        return seeds;
    }

    private Observation observe(Seed seed) {
        BiFunction<String, Long, Observation> free = idle.poll();
        BiFunction<String, Long, Observation> observer = free == null ? ProbingLoader.newObserver() : free;
        Observation run = observer.apply(seed.scenario.text(), seed.number);
        idle.add(observer);
        return run;
    }

    /** Returns the selected seeds. The cheapest seed of a scenario comes first, because a batch runs its first seed twice. */
    SeedCorpus corpus() {
        Map<Candidate, List<String>> conditions = new LinkedHashMap<>();
        chosen.forEach(candidate -> conditions.put(candidate, new ArrayList<>()));
        if (pool == Pool.EVENTS) { // a run on machines differs between JDKs
            name(Kind.PROTOCOL, CONDITIONS_PER_SEED, conditions);
        }
        name(Kind.GOAL, Integer.MAX_VALUE, conditions);
        return new SeedCorpus(chosen.stream()
                .sorted(Comparator.comparing((Candidate candidate) -> scenarios.indexOf(candidate.scenario))
                        .thenComparingLong(candidate -> candidate.cost))
                .map(candidate -> new SeedCorpus.Entry(
                        candidate.scenario, candidate.seed, conditions.getOrDefault(candidate, List.of())))
                .toList());
    }

    /** Adds each feature to the conditions of one seed that reaches it, unless all such seeds have enough conditions. */
    private void name(Kind kind, int perSeed, Map<Candidate, List<String>> conditions) {
        for (int feature : table.rarestFirst(kind)) {
            conditions.entrySet().stream()
                    .filter(seed ->
                            seed.getValue().size() < perSeed && seed.getKey().reaches(feature))
                    .min(Comparator.comparingInt(seed -> seed.getValue().size()))
                    .ifPresent(seed -> seed.getValue().add(table.text(feature)));
        }
    }

    /** The number of features of one kind that three sets of seeds reach. {@code unselected} are the first seeds, at the cost of the corpus. */
    record Reach(long all, long corpus, long unselected) {}

    Reach reach(Kind kind) {
        List<Candidate> first = new ArrayList<>();
        long cost = 0;
        for (int i = 0; i < candidates.size() && cost < budget; i++) {
            first.add(candidates.get(i));
            cost += candidates.get(i).cost;
        }
        return new Reach(table.reached(kind, candidates), table.reached(kind, chosen), table.reached(kind, first));
    }
}
