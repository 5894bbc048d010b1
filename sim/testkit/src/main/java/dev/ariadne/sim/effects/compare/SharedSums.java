package dev.ariadne.sim.effects.compare;

import com.google.common.collect.Multimaps;
import dev.ariadne.sim.effects.rows.Counts;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/** Chooses one alternative of each operation, so that their sum comes as close as possible to the common data. */
final class SharedSums {
    /** The search keeps this many partial sums that can still be exact, and few that cannot, which serve only the report. */
    private static final int EXACT_MAX = 2_000;

    private static final int INEXACT_MAX = 8;

    private final List<List<Counts>> choices = new ArrayList<>();
    private Counts rest;

    /** The bounds of the sum of the operations whose alternative is not chosen yet. */
    private Counts low = Counts.NONE;

    private Counts high = Counts.NONE;

    /** Whether the search has had to drop a partial sum that could have been exact. */
    boolean isIncomplete;

    SharedSums(Counts actual) {
        rest = actual;
    }

    void addOneOf(List<Counts> alternatives) {
        if (alternatives.size() == 1) {
            rest = rest.minus(alternatives.get(0));
        } else {
            choices.add(alternatives);
            addBounds(alternatives, 1);
        }
    }

    /** Adds an operation that may have had any part of each alternative. */
    void addAnythingBetween(List<Counts> alternatives) {
        addBounds(alternatives, 1);
    }

    private void addBounds(List<Counts> alternatives, int sign) {
        low = low.plus(bound(alternatives, BigDecimal::min).times(sign));
        high = high.plus(bound(alternatives, BigDecimal::max).times(sign));
    }

    private static Counts bound(List<Counts> alternatives, BinaryOperator<BigDecimal> choice) {
        return alternatives.stream()
                .reduce((one, other) -> one.combine(other, choice))
                .orElse(Counts.NONE);
    }

    /** Returns the part of the common data that the best choice does not explain. */
    Counts excess() {
        // The bounds rule this part out for any choice.
        Counts certain = beyondBounds(rest);
        List<Counts> rests = List.of(rest);
        for (List<Counts> alternatives : Multimaps.index(choices, Set::copyOf).values()) {
            addBounds(alternatives, -1);
            Map<Counts, Double> distances = new LinkedHashMap<>();
            rests.forEach(before ->
                    alternatives.forEach(each -> distances.computeIfAbsent(before.minus(each), this::distance)));
            int exact = Collections.frequency(distances.values(), 0.0);
            isIncomplete |= exact > EXACT_MAX;
            rests = distances.entrySet().stream()
                    .sorted(Map.Entry.comparingByValue())
                    .limit(Math.min(exact, EXACT_MAX) + (long) INEXACT_MAX)
                    .map(Map.Entry::getKey)
                    .toList();
        }
        Counts best = beyondBounds(rests.get(0));
        isIncomplete &= !best.isEmpty();
        return isIncomplete ? certain : best;
    }

    private Counts beyondBounds(Counts sum) {
        return sum.minus(sum.combine(low, BigDecimal::max).combine(high, BigDecimal::min));
    }

    private double distance(Counts sum) {
        return beyondBounds(sum).entries().values().stream()
                .mapToDouble(count -> 1 + Math.log1p(count.abs().doubleValue()))
                .sum();
    }
}
