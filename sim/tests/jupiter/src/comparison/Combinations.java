package comparison;

import comparison.Fixture.Annotation;
import comparison.Fixture.Callback;
import comparison.Fixture.CallbackOutcome;
import comparison.Fixture.Outcome;
import comparison.Fixture.Template;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses fixtures, because the product of all dimensions has millions of them. */
final class Combinations {
    /** More candidates for each fixture give fewer fixtures, but take longer to compare. */
    private static final int CANDIDATES = 100;

    private Combinations() {}

    /**
     * Returns fixtures in which every supported combination of the given number of choices occurs. In addition, the simplest {@code @SimTest} gets
     * every combination of exceptions, because it runs without Jupiter's engine. A client's assumption also takes a path of its own.
     */
    static List<Fixture> covering(int strength, long seed) {
        List<List<Enum<?>>> rows = new ArrayList<>();
        for (Outcome outcome : List.of(Outcome.PASSES, Outcome.FAILS, Outcome.ABORTS)) {
            for (Callback callback : Callback.values()) {
                for (CallbackOutcome thrown : CallbackOutcome.values()) {
                    rows.add(simplestWith(List.of(outcome, callback, thrown)));
                }
            }
        }
        for (Template template : List.of(Template.SINGLE, Template.REPEATED, Template.RETRIED_SILENTLY)) {
            rows.add(simplestWith(
                    List.of(Annotation.SIM_TEST_WITH_CLIENT, template, Outcome.ABORTS, Callback.AFTER_EACH)));
        }
        Random random = new Random(seed);
        Set<List<Enum<?>>> covered = new HashSet<>();
        // The search ends when many rounds in a row have found no new combination.
        for (int fruitless = 0; fruitless < 20; fruitless++) {
            List<Enum<?>> best = Stream.generate(() -> randomRow(random))
                    .filter(row -> new Fixture("", row).isSupported())
                    .limit(CANDIDATES)
                    .map(row -> new Candidate(
                            row,
                            subsets(row, strength)
                                    .filter(subset -> !covered.contains(subset))
                                    .count()))
                    .max(Comparator.comparingLong(Candidate::gain))
                    .orElseThrow()
                    .row();
            if (covered.addAll(subsets(best, strength).toList())) {
                rows.add(best);
                fruitless = 0;
            }
        }
        List<Fixture> fixtures = new ArrayList<>();
        rows.forEach(row -> fixtures.add(new Fixture("F" + fixtures.size(), row)));
        return fixtures;
    }

    private record Candidate(List<Enum<?>> row, long gain) {}

    private static List<Enum<?>> simplestWith(List<Enum<?>> choices) {
        return Fixture.DIMENSIONS.stream()
                .<Enum<?>>map(dimension -> choices.stream()
                        .filter(dimension::isInstance)
                        .findFirst()
                        .orElse(dimension.getEnumConstants()[0]))
                .toList();
    }

    private static List<Enum<?>> randomRow(Random random) {
        return Fixture.DIMENSIONS.stream()
                .map(Class::getEnumConstants)
                .<Enum<?>>map(values -> values[random.nextInt(values.length)])
                .toList();
    }

    private static Stream<List<Enum<?>>> subsets(List<Enum<?>> row, int size) {
        List<List<Enum<?>>> subsets = new ArrayList<>();
        addSubsets(row, size, new ArrayList<>(), subsets);
        return subsets.stream();
    }

    private static void addSubsets(List<Enum<?>> rest, int size, List<Enum<?>> chosen, List<List<Enum<?>>> subsets) {
        if (chosen.size() == size) {
            subsets.add(List.copyOf(chosen));
            return;
        }
        for (int index = 0; index < rest.size(); index++) {
            chosen.add(rest.get(index));
            addSubsets(rest.subList(index + 1, rest.size()), size, chosen, subsets);
            chosen.remove(chosen.size() - 1);
        }
    }
}
