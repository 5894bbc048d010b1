package dev.ariadne.scenarios.lab.corpus;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.oracle.Feature;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Numbers the features that the candidates reach, and knows how rare and how valuable each one is. */
final class FeatureTable {
    /**
     * The value of a goal, where a feature that is alone in its family has the value 1. At this value a rare goal gets several seeds, even
     * if they add little else.
     */
    private static final double GOAL_VALUE = 10;

    enum Kind {
        /** The scenario of a run. */
        SCENARIO,
        GOAL,
        PROTOCOL,
        CODE
    }

    private static final class Row {
        final int number;
        final Feature feature;
        final Kind kind;
        int seeds;

        Row(int number, Feature feature, Kind kind) {
            this.number = number;
            this.feature = feature;
            this.kind = kind;
        }
    }

    private final List<Row> rows = new ArrayList<>();
    private final Map<Feature, Row> byFeature = new HashMap<>();
    private final Multiset<String> familySizes = HashMultiset.create();

    /** Adds the features of a run to the table. */
    Candidate add(PlanSource scenario, long seed, Observation run) {
        List<long[]> parts = List.of(
                add(Map.of(new Feature("scenario " + scenario.text(), ""), 1), Kind.SCENARIO),
                add(run.goals(), Kind.GOAL),
                add(run.protocol(), Kind.PROTOCOL),
                add(run.code(), Kind.CODE));
        long[] all = parts.stream().flatMapToLong(Arrays::stream).sorted().toArray();
        int[] features = new int[all.length];
        byte[] buckets = new byte[all.length];
        for (int i = 0; i < all.length; i++) {
            features[i] = (int) (all[i] >> Byte.SIZE);
            buckets[i] = (byte) all[i];
        }
        return new Candidate(scenario, seed, run, features, buckets);
    }

    /** Returns the number of each feature, followed by one byte with its bucket. */
    private long[] add(Map<Feature, Integer> hits, Kind kind) {
        return hits.entrySet().stream()
                .mapToLong(hit -> {
                    Row row = byFeature.computeIfAbsent(hit.getKey(), feature -> newRow(feature, kind));
                    row.seeds++;
                    return (long) row.number << Byte.SIZE | Candidate.bucket(hit.getValue());
                })
                .toArray();
    }

    private Row newRow(Feature feature, Kind kind) {
        Row row = new Row(rows.size(), feature, kind);
        rows.add(row);
        familySizes.add(feature.family());
        return row;
    }

    int size() {
        return rows.size();
    }

    Kind kind(int feature) {
        return rows.get(feature).kind;
    }

    String text(int feature) {
        return rows.get(feature).feature.text();
    }

    /** Returns the value of a feature. It falls with the size of its family, so that a family of many combinations cannot crowd out the others. */
    double value(int feature) {
        Row row = rows.get(feature);
        return switch (row.kind) {
            case SCENARIO -> 0;
            case GOAL -> GOAL_VALUE;
            case PROTOCOL, CODE -> 1 / Math.sqrt(familySizes.count(row.feature.family()));
        };
    }

    /** Returns the features of one kind, beginning with those that the fewest candidates reach. */
    List<Integer> rarestFirst(Kind kind) {
        return IntStream.range(0, size())
                .filter(feature -> kind(feature) == kind)
                .boxed()
                .sorted(Comparator.comparingInt((Integer feature) -> rows.get(feature).seeds)
                        .thenComparing(this::text))
                .toList();
    }

    /** Returns how many features of one kind the given candidates reach. */
    long reached(Kind kind, Collection<Candidate> candidates) {
        BitSet reached = new BitSet();
        candidates.forEach(candidate -> Arrays.stream(candidate.features).forEach(reached::set));
        return reached.stream().filter(feature -> kind(feature) == kind).count();
    }
}
