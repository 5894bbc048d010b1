package dev.ariadne.sim.effects.compare;

import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Row;
import java.io.Serializable;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tolerates the rounding errors of shared floating-point sums. Equal additions change such a sum by slightly different amounts. That variation
 * identifies the sum, because a column's type does not show how the service calculates, and JSON has no types of numbers.
 */
@SuppressWarnings("serial")
public final class Rounding implements Serializable {
    /** A variation is a rounding error if it is below 1, and below this share of the change. A float with seven digits needs this much. */
    private static final BigDecimal RELATIVE_ERROR_MAX = new BigDecimal("0.001");

    /** The largest variation between equal trials, for each place that has rounding errors. */
    private final Map<String, BigDecimal> errors = new LinkedHashMap<>();

    /** The distinct changes of each such place, beginning with zero. */
    private final Map<String, List<BigDecimal>> changes = new LinkedHashMap<>();

    private final Set<Row> numbers = new LinkedHashSet<>();

    /** Finds the rounded sums, and gives nearly equal changes of the trials the same value. */
    public void learn(List<Trial> trials) {
        for (TrialGroup group : Trial.byOrder(trials, any -> true)) {
            List<Counts> totals = group.trials().stream()
                    .map(trial -> trial.common.filter(Row::isNumber).map(Learned::asTotal))
                    .toList();
            totals.stream().flatMap(Counts::rows).distinct().forEach(number -> {
                List<BigDecimal> values =
                        totals.stream().map(each -> each.get(number)).toList();
                BigDecimal spread = Collections.max(values).subtract(Collections.min(values));
                BigDecimal limit =
                        values.get(0).abs().multiply(RELATIVE_ERROR_MAX).min(BigDecimal.ONE);
                if (spread.signum() > 0 && spread.compareTo(limit) < 0) {
                    errors.merge(number.place(), spread, BigDecimal::max);
                }
            });
        }
        for (Trial trial : trials) {
            trial.common = Counts.sum(trial.common.entries().entrySet().stream()
                    .map(term -> Map.entry(term.getKey(), unify(term.getKey(), term.getValue()))));
        }
    }

    private BigDecimal unify(Row number, BigDecimal change) {
        BigDecimal error = errors.get(number.place());
        if (error == null || !number.isNumber()) {
            return change;
        }
        numbers.addAll(List.of(number, Learned.asTotal(number)));
        List<BigDecimal> known =
                changes.computeIfAbsent(number.place(), any -> new ArrayList<>(List.of(BigDecimal.ZERO)));
        for (BigDecimal other : known) {
            if (other.subtract(change).abs().compareTo(error.multiply(BigDecimal.valueOf(4))) <= 0) {
                return other;
            }
        }
        known.add(change);
        return change;
    }

    /**
     * Returns the lowest and the highest rounding errors of a run. Each operation adds an error, which grows with the sum. The result stays below
     * half of the smallest change, so that it never hides a lost or repeated request.
     */
    List<Counts> boundsAfter(int operations) {
        Counts highest = Counts.sum(numbers.stream().map(number -> {
            BigDecimal error = errors.getOrDefault(number.place(), BigDecimal.ZERO)
                    .multiply(BigDecimal.valueOf(operations + 10L).pow(2));
            Stream<BigDecimal> halves = changes.getOrDefault(number.place(), List.of()).stream()
                    .skip(1)
                    .map(change -> change.abs().multiply(new BigDecimal("0.49")));
            return Map.entry(number, halves.reduce(error, BigDecimal::min));
        }));
        return List.of(highest.times(-1), highest);
    }
}
