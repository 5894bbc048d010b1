package dev.ariadne.sim.effects.compare;

import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Disturbance;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.StoreReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the mismatches and the deviations of one {@link Comparison}. */
final class RowFindings {
    private final Specification specification;
    private final Disturbance disturbance;
    private final StoreReader reader;
    final List<Mismatch> mismatches = new ArrayList<>();
    final List<Deviation> deviations = new ArrayList<>();

    /** The operations whose data is wrong, or so unusual that the service may still be working on it. */
    final Set<Operation> suspects = new LinkedHashSet<>();

    /**
     * Rows of an operation that are wrong.
     *
     * @param expected the closest permitted rows
     * @param isDuplicateNumber whether the rows only describe a number that should be unique
     */
    record Mismatch(Operation operation, Counts expected, Counts actual, boolean isDuplicateNumber) {
        Mismatch(Operation operation, Counts expected, Counts actual) {
            this(operation, expected, actual, false);
        }

        /** In a tie, the report shows the missing half of a request, and not the half that exists. */
        static Mismatch ofClosest(Operation operation, Stream<Counts> candidates, Counts actual) {
            Stream<Counts> largestFirst = candidates
                    .distinct()
                    .sorted(Comparator.comparingLong(each -> -each.copies().count()));
            Counts closest = OrderRules.closest(largestFirst, each -> new RowDiff(each, actual))
                    .orElseThrow();
            return new Mismatch(operation, closest, actual);
        }
    }

    RowFindings(Specification specification, Disturbance disturbance, StoreReader reader) {
        this.reader = reader;
        this.specification = specification;
        this.disturbance = disturbance;
    }

    void fail(Mismatch mismatch) {
        mismatches.add(mismatch);
        suspects.add(mismatch.operation);
    }

    void addDeviations(Mismatch mismatch, Deviation.Kind kind) {
        deviations.addAll(deviationsOf(mismatch.operation, kind, new RowDiff(mismatch.expected, mismatch.actual)));
    }

    void addDeviationsOfCommon(Counts actual, Counts surplus) {
        deviations.addAll(deviationsOf(null, Deviation.Kind.STORED, new RowDiff(actual.minus(surplus), actual)));
    }

    private List<Deviation> deviationsOf(@Nullable Operation operation, Deviation.Kind kindInDatabase, RowDiff diff) {
        return diff.lines.stream()
                .map(line -> {
                    Deviation.Kind kind = reader.isExternal(line.table()) ? Deviation.Kind.SENT : kindInDatabase;
                    return Deviation.of(specification, disturbance, operation, kind, diff, line);
                })
                .toList();
    }
}
