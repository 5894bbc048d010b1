package dev.ariadne.scenarios.lab.corpus;

import com.google.common.primitives.Ints;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.scenarios.oracle.Feature;
import dev.ariadne.scenarios.oracle.FeatureCounts;
import dev.ariadne.scenarios.run.Reproduction;
import dev.ariadne.scenarios.run.Run;
import dev.ariadne.scenarios.run.RunReport;
import dev.ariadne.scenarios.run.SeedCorpus;
import dev.ariadne.sim.loading.OutcomeCounters;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Runs a seed of the named scenario, and collects its features. It works only inside a {@link ProbingLoader}. */
public final class SeedObserver implements BiFunction<String, Long, Observation> {
    /** A disk call takes the CPU time of this many events, mostly because the oracles then decode the disk again. */
    private static final int EVENTS_PER_DISK_CALL = 8;

    private final List<Feature> counters;

    /** @param counters the feature of each counter of {@link OutcomeCounters}; the list grows as classes are loaded */
    public SeedObserver(List<Feature> counters) {
        this.counters = counters;
    }

    @Override
    public Observation apply(String name, Long seed) {
        PlanSource scenario = SeedCorpus.scenario(name);
        Plan plan = scenario.plan(seed);
        Arrays.fill(OutcomeCounters.hits(), 0, counters.size(), 0);
        FeatureCounts protocol = new FeatureCounts();
        RunReport run;
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        Thread.currentThread()
                .setContextClassLoader(
                        SeedObserver.class.getClassLoader()); // machines read their classes from this loader
        try {
            run = protocol.record(() -> Run.of(plan, new Trace()));
        } catch (RuntimeException | AssertionError e) {
            String failure = "FAILED " + e + System.lineSeparator() + "again: " + Reproduction.line(plan);
            return new Observation(0, failure, false, false, Map.of(), Map.of(), Map.of());
        } finally {
            Thread.currentThread().setContextClassLoader(context);
        }
        String failure = run.violation() == null ? null : Reproduction.of(run);
        if (SeedCorpus.runsOnMachines(scenario)) {
            Map<Feature, Integer> features = goals(run);
            features.putAll(MachineFeatures.choices(plan));
            return new Observation(
                    MachineFeatures.cost(run),
                    failure,
                    isUsable(scenario, run),
                    true,
                    MachineFeatures.goals(run),
                    features,
                    code());
        }
        return new Observation(
                cost(run.counts()),
                failure,
                isUsable(scenario, run),
                checksLiveness(run),
                goals(run),
                protocol.hits(),
                code());
    }

    private static long cost(Counts counts) {
        return counts.get(Count.EVENTS) + EVENTS_PER_DISK_CALL * counts.get(Count.DISK_COMPLETIONS);
    }

    private static boolean isUsable(PlanSource scenario, RunReport run) {
        boolean hasEffect = run.effects().values().stream().anyMatch(effect -> effect.felt() > 0);
        return run.violation() == null
                && run.counts().get(Count.UNDECIDED) == 0
                && run.counts().get(Count.DONE_UNDER_FAULTS) > 0
                && (hasEffect || !scenario.hasFaults());
    }

    private static boolean checksLiveness(RunReport run) {
        return run.plan().knobs().getOrDefault(Knob.SAFETY_ONLY.text(), "0").equals("0")
                && run.counts().get(Count.QUORUMS_DAMAGED) == 0;
    }

    private static Map<Feature, Integer> goals(RunReport run) {
        Map<Feature, Integer> goals = new LinkedHashMap<>();
        run.situations().forEach((name, times) -> goals.put(new Feature(name, ""), Ints.saturatedCast(times)));
        run.effects()
                .forEach((kind, effect) ->
                        goals.put(new Feature(SeedCorpus.FAULT + kind, ""), Ints.saturatedCast(effect.felt())));
        goals.values().removeIf(times -> times == 0);
        return goals;
    }

    private Map<Feature, Integer> code() {
        Map<Feature, Integer> code = new LinkedHashMap<>();
        int[] hits = OutcomeCounters.hits();
        for (int i = 0; i < counters.size(); i++) {
            if (hits[i] != 0) {
                code.put(counters.get(i), hits[i] < 0 ? Integer.MAX_VALUE : hits[i]);
            }
        }
        return code;
    }
}
