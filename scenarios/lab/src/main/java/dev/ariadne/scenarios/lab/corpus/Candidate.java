package dev.ariadne.scenarios.lab.corpus;

import dev.ariadne.scenarios.catalog.PlanSource;
import java.util.Arrays;

/** A seed that may enter the corpus, with its features in a compact form. */
final class Candidate {
    final PlanSource scenario;
    final long seed;

    /** See {@link Observation#cost}. */
    final long cost;

    final boolean checksLiveness;

    /** The numbers that the {@link FeatureTable} gave to the features of the run, in ascending order. */
    final int[] features;

    /** The hit-count bucket of each feature: 0 for one hit, 1 for up to 3 hits, 2 for up to 15, and 3 for more. */
    final byte[] buckets;

    Candidate(PlanSource scenario, long seed, Observation run, int[] features, byte[] buckets) {
        this.scenario = scenario;
        this.seed = seed;
        cost = run.cost();
        checksLiveness = run.checksLiveness();
        this.features = features;
        this.buckets = buckets;
    }

    static byte bucket(int hits) {
        return (byte) (hits == 1 ? 0 : hits < 4 ? 1 : hits < 16 ? 2 : 3);
    }

    boolean reaches(int feature) {
        return Arrays.binarySearch(features, feature) >= 0;
    }
}
