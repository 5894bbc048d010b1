package dev.ariadne.scenarios.lab.corpus;

import dev.ariadne.scenarios.lab.corpus.FeatureTable.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/** Chooses candidates greedily by the value that they add for their cost. The package's documentation explains the method. */
final class Selection {
    /**
     * The share of a feature's remaining value that a seed takes, in percent, for each hit-count bucket. It stands for the chance that
     * the seed exposes a bug in that feature. Higher shares spread the corpus over more features, with fewer seeds for each.
     */
    private static final int[] SHARES = {35, 50, 65, 80};

    /** Values are integers in this unit, so that their sums do not depend on the order of the features. */
    private static final double UNIT = 1e-9;

    /** @param gain the value per cost that the candidate added when the offer was made, which can only have fallen since */
    private record Offer(Candidate candidate, double gain) {}

    private static final Comparator<Offer> BEST_FIRST = Comparator.comparingDouble((Offer offer) -> -offer.gain)
            .thenComparing(offer -> offer.candidate.scenario.text())
            .thenComparingLong(offer -> offer.candidate.seed);

    private final long[] remaining;
    private final List<Candidate> chosen = new ArrayList<>();
    private long cost;

    private Selection(FeatureTable table) {
        remaining = new long[table.size()];
        for (int feature = 0; feature < remaining.length; feature++) {
            remaining[feature] = Math.round(table.value(feature) / UNIT);
        }
    }

    /** Returns the chosen candidates. They exceed the budget only if every scenario and goal cannot be covered otherwise. */
    static List<Candidate> of(FeatureTable table, List<Candidate> candidates, long budget) {
        Selection selection = new Selection(table);
        table.rarestFirst(Kind.GOAL).forEach(goal -> selection.cover(goal, candidates));
        table.rarestFirst(Kind.SCENARIO).forEach(scenario -> selection.cover(scenario, candidates));
        if (selection.cost > budget) {
            selection.dropRedundant(table);
        }
        selection.fill(candidates, budget);
        return selection.chosen;
    }

    private void cover(int feature, List<Candidate> candidates) {
        if (chosen.stream().noneMatch(candidate -> candidate.reaches(feature))) {
            candidates.stream()
                    .filter(candidate -> candidate.reaches(feature))
                    .map(this::offer)
                    .min(BEST_FIRST)
                    .ifPresent(best -> choose(best.candidate));
        }
    }

    /** Drops the seeds whose goals and scenario later choices have covered too, beginning with the most expensive seed. */
    private void dropRedundant(FeatureTable table) {
        List<Candidate> byCost = new ArrayList<>(chosen);
        byCost.sort(Comparator.comparingLong(candidate -> -candidate.cost));
        for (Candidate candidate : byCost) {
            List<Candidate> others = new ArrayList<>(chosen);
            others.remove(candidate);
            if (Stream.of(Kind.GOAL, Kind.SCENARIO)
                    .allMatch(kind -> table.reached(kind, others) == table.reached(kind, chosen))) {
                chosen.remove(candidate);
                cost -= candidate.cost;
            }
        }
    }

    private void fill(List<Candidate> candidates, long budget) {
        PriorityQueue<Offer> offers = new PriorityQueue<>(BEST_FIRST);
        candidates.stream()
                .filter(candidate -> !chosen.contains(candidate))
                .forEach(candidate -> offers.add(offer(candidate)));
        while (!offers.isEmpty()) {
            Offer best = offers.remove();
            if (cost + best.candidate.cost <= budget) {
                Offer renewed = offer(best.candidate);
                if (renewed.gain < best.gain) {
                    offers.add(renewed);
                } else {
                    choose(best.candidate);
                }
            }
        }
    }

    private Offer offer(Candidate candidate) {
        long value = 0;
        for (int i = 0; i < candidate.features.length; i++) {
            value += share(candidate, i);
        }
        return new Offer(candidate, (double) value / candidate.cost);
    }

    private void choose(Candidate candidate) {
        for (int i = 0; i < candidate.features.length; i++) {
            remaining[candidate.features[i]] -= share(candidate, i);
        }
        chosen.add(candidate);
        cost += candidate.cost;
    }

    private long share(Candidate candidate, int position) {
        long share = remaining[candidate.features[position]] * SHARES[candidate.buckets[position]] / 100;
        // A run without the liveness check is cheap, but cannot notice that the cluster is stuck.
        return candidate.checksLiveness ? share : share / 2;
    }
}
