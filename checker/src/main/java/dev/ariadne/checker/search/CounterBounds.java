package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.model.SumModel;
import dev.ariadne.checker.model.SumModel.Term;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first read of a counter that is outside the bounds of its sum, in one pass over the events.
 *
 * <p>The bounds start from a known sum, which is the initial one or the result of an earlier read. Every addition that
 * ran entirely between that point and the read is included. Every addition that overlaps one of them, or is
 * indeterminate, may be included. A read within the bounds can still be wrong, which only a search detects.
 */
@Internal
public final class CounterBounds {
    /**
     * A read outside its bounds.
     *
     * @param earlier the read from which the bounds start, or null if they start from the initial sum
     * @param start the sum at that point
     * @param certain the sum of the additions that must have followed
     */
    public record Violation(
            Operation read,
            BigInteger seen,
            @Nullable Operation earlier,
            BigInteger start,
            BigInteger certain,
            BigInteger lowest,
            BigInteger highest) {}

    /** The totals of some positive and some negative amounts. */
    private record Sums(BigInteger up, BigInteger down) {
        static final Sums ZERO = new Sums(BigInteger.ZERO, BigInteger.ZERO);

        Sums plus(BigInteger amount) {
            return amount.signum() > 0 ? new Sums(up.add(amount), down) : new Sums(up, down.add(amount));
        }

        Sums minus(Sums other) {
            return new Sums(up.subtract(other.up), down.subtract(other.down));
        }
    }

    /**
     * A point with a known sum.
     *
     * @param before the additions that completed before its invocation
     * @param completed the additions that completed before its response
     * @param open the successful additions that were open at its response
     */
    private record Start(@Nullable Operation read, BigInteger sum, Sums before, Sums completed, List<Integer> open) {}

    /** The latest start, and the additions that had completed, at the invocation of a read. */
    private record Invocation(Start start, Sums completed) {}

    private final Columns columns;
    private final Term[] terms;
    private final Start initial;

    private CounterBounds(SumModel model, List<Operation> operations) {
        columns = new Columns(operations);
        terms = new Term[columns.size];
        for (int number = 0; number < terms.length; number++) {
            terms[number] = model.term(columns.operations[number]);
        }
        initial = new Start(null, model.initial(), Sums.ZERO, Sums.ZERO, List.of());
    }

    /** Returns the first read that completes outside its bounds, or null if there is none. */
    public static @Nullable Violation firstViolation(SumModel model, List<Operation> operations) {
        return new CounterBounds(model, operations).sweep();
    }

    private @Nullable Violation sweep() {
        Invocation[] invocations = new Invocation[terms.length];
        Set<Integer> open = new LinkedHashSet<>();
        Sums invoked = Sums.ZERO;
        Sums completed = Sums.ZERO;
        Start latest = initial;
        for (int event : columns.events) {
            int number = event < 0 ? ~event : event;
            Operation operation = columns.operations[number];
            BigInteger amount = terms[number].adds();
            BigInteger seen = terms[number].sees();
            if (amount != null && event >= 0) {
                invoked = invoked.plus(amount);
                if (operation.outcome() == Outcome.OK) {
                    open.add(number);
                }
            } else if (amount != null) {
                completed = completed.plus(amount);
                open.remove(number);
            } else if (seen != null && event >= 0) {
                invocations[number] = new Invocation(latest, completed);
            } else if (seen != null) {
                Invocation at = invocations[number];
                Violation violation = violation(number, seen, at.start, at.completed, invoked);
                violation = violation != null ? violation : violation(number, seen, initial, at.completed, invoked);
                if (violation != null) {
                    return violation;
                }
                latest = new Start(operation, seen, at.completed, completed, new ArrayList<>(open));
            }
        }
        return null;
    }

    /**
     * @param completed the additions that completed before the read's invocation
     * @param invoked the additions that were invoked before its response
     */
    private @Nullable Violation violation(int read, BigInteger seen, Start start, Sums completed, Sums invoked) {
        Sums overlapping = start.completed;
        for (int addition : start.open) {
            BigInteger amount = terms[addition].adds();
            if (amount != null && columns.completed[addition] < columns.invoked[read]) {
                overlapping = overlapping.plus(amount);
            }
        }
        Sums certain = completed.minus(overlapping);
        Sums possible = invoked.minus(start.before);
        BigInteger lowest = start.sum.add(certain.up).add(possible.down);
        BigInteger highest = start.sum.add(certain.down).add(possible.up);
        if (seen.compareTo(lowest) >= 0 && seen.compareTo(highest) <= 0) {
            return null;
        }
        return new Violation(
                columns.operations[read], seen, start.read, start.sum, certain.up.add(certain.down), lowest, highest);
    }
}
