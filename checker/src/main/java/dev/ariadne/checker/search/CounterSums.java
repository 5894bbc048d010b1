package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.SumModel;
import dev.ariadne.checker.model.SumModel.Term;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for counters that only increase or only decrease. The observed sums then determine the order of the
 * reads, and {@link SumSteps} finds the additions that account for each difference. That is the subset sum problem, so
 * this path gives up when its budget runs out. It is fast when few additions are open at once. A search that
 * fails is expensive, so it ends before the first read that is outside its {@link CounterBounds}.
 */
final class CounterSums implements FastPath {
    /** This path does not handle larger sums. */
    private static final BigInteger SUM_MAX = BigInteger.ONE.shiftLeft(40);

    /** If the bounds prove a violation, the search for an earlier one gets these steps, and one more for each operation. */
    private static final long STEPS_MIN = 20_000;

    private static final int NEVER = Integer.MAX_VALUE;

    @Override
    public <S> @Nullable ObjectVerdict check(Model<S> model, List<Operation> operations, Limits limits) {
        if (!(model instanceof SumModel sum)) {
            return null;
        }
        Terms terms = new Terms(operations.size());
        if (!terms.addAll(sum, operations)) {
            return null;
        }
        CounterBounds.Violation outside = CounterBounds.firstViolation(sum, operations);
        return search(
                terms, operations, outside == null ? NEVER : outside.read().deadline(), limits);
    }

    /** {@code last} is the completion of a read that is known to be wrong, or {@link #NEVER}. */
    private static @Nullable ObjectVerdict search(Terms terms, List<Operation> operations, int last, Limits limits) {
        int[] ends = Arrays.stream(terms.completed)
                .filter(event -> event < last)
                .sorted()
                .toArray();
        SumSteps steps =
                new SumSteps(terms, last == NEVER ? limits.steps() : Math.min(limits.steps(), STEPS_MIN + terms.count));
        int explained = 0;
        int wrong = ends.length + 1;
        for (int count = ends.length; explained + 1 < wrong; count = (explained + wrong) >>> 1) {
            SumSteps.Found found = steps.find(ends[count - 1]);
            if (found == SumSteps.Found.UNSURE) {
                return last == NEVER ? null : ObjectVerdict.notLinearizable(terms.count, steps.taken(), last);
            }
            explained = found == SumSteps.Found.ORDER ? count : explained;
            wrong = found == SumSteps.Found.ORDER ? wrong : count;
        }
        if (wrong <= ends.length || last != NEVER) {
            return ObjectVerdict.notLinearizable(
                    terms.count, steps.taken(), wrong <= ends.length ? ends[wrong - 1] : last);
        }
        boolean ordered = limits.order() && ends.length > 0;
        return ObjectVerdict.linearizable(terms.count, steps.taken(), ordered ? steps.order(operations) : List.of());
    }

    /** The operations in numeric form. */
    static final class Terms {
        final int[] invoked;

        /** The completion event, or {@code Integer.MAX_VALUE} for an operation without a response. */
        final int[] completed;

        /** The amount added, negated for a decreasing counter, or 0. */
        final long[] adds;

        /** Whether each operation read a sum. {@link #sees} has that sum, relative to the initial one. */
        final boolean[] reads;

        final long[] sees;
        int count;

        private Terms(int size) {
            invoked = new int[size];
            completed = new int[size];
            adds = new long[size];
            reads = new boolean[size];
            sees = new long[size];
        }

        /** Returns false if the counter moves in both directions or a number is too large. */
        private boolean addAll(SumModel sum, List<Operation> operations) {
            int direction = 0;
            for (int number = 0; number < invoked.length; number++) {
                Operation operation = operations.get(number);
                invoked[number] = operation.invoked().event();
                completed[number] = operation.deadline();
                Term term = sum.term(operation);
                BigInteger seen = term.sees() == null ? null : term.sees().subtract(sum.initial());
                boolean far = isFar(term.adds()) || isFar(seen);
                if (operation.outcome() == Outcome.FAIL) {
                    completed[number] = NEVER;
                    continue;
                } else if (far) {
                    return false;
                }
                count++;
                if (term.adds() != null && term.adds().signum() != 0) {
                    if (direction == -term.adds().signum()) {
                        return false;
                    }
                    direction = term.adds().signum();
                    adds[number] = term.adds().longValue();
                }
                if (seen != null && operation.ok()) {
                    reads[number] = true;
                    sees[number] = seen.longValue();
                }
            }
            for (int number = 0; direction < 0 && number < adds.length; number++) {
                adds[number] = -adds[number];
                sees[number] = -sees[number];
            }
            return true;
        }

        private static boolean isFar(@Nullable BigInteger number) {
            return number != null && number.abs().compareTo(SUM_MAX) > 0;
        }
    }
}
