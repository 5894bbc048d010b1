package dev.ariadne.sim.effects;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the failures and the questions of one {@link Comparison}. */
final class RowFindings {
    private final Specification specification;
    private final Disturbance disturbance;
    final List<Mismatch> mismatches = new ArrayList<>();
    final List<Question> questions = new ArrayList<>();

    /** The operations whose data is wrong, or so unusual that the service may still be working on it. */
    final Set<Operation> suspects = new LinkedHashSet<>();

    /** @param expected the closest permitted rows */
    record Mismatch(Operation operation, Counts expected, Counts actual) {
        /** In a tie, the report shows the missing half of a request, and not the half that exists. */
        static Mismatch ofClosest(Operation operation, Stream<Counts> candidates, Counts actual) {
            Counts closest = candidates
                    .distinct()
                    .min(Comparator.comparingInt((Counts each) -> new RowDiff(each, actual).distance())
                            .thenComparingLong(each -> -each.copies().count()))
                    .orElseThrow();
            return new Mismatch(operation, closest, actual);
        }
    }

    RowFindings(Specification specification, Disturbance disturbance) {
        this.specification = specification;
        this.disturbance = disturbance;
    }

    void fail(Mismatch mismatch) {
        mismatches.add(mismatch);
        suspects.add(mismatch.operation);
    }

    void ask(Mismatch mismatch) {
        questions.addAll(Question.aboutEachPlace(
                specification, disturbance, mismatch.operation, new RowDiff(mismatch.expected, mismatch.actual)));
    }

    void askAboutCommon(Counts actual, Counts surplus) {
        questions.addAll(
                Question.aboutEachPlace(specification, disturbance, null, new RowDiff(actual.minus(surplus), actual)));
    }
}
