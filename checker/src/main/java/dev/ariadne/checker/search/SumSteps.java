package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A backtracking search for the additions that lead from each observed sum to the next. Reads of the same sum are
 * grouped. An addition between two groups must be invoked before the counter has to reach the later sum. An addition
 * that has completed by then must be included. Among interchangeable additions, the one that completes first is taken
 * first. Indeterminate ones come last, because they are optional.
 */
final class SumSteps {
    enum Found {
        ORDER,
        NONE,
        /** The budget ran out. */
        UNSURE
    }

    private static final int NEVER = Integer.MAX_VALUE;

    /** The maximum backtracking depth. */
    private static final int DEPTH = 4_096;

    /** The reads that returned the same sum. */
    private static final class ReadGroup {
        final List<Integer> reads = new ArrayList<>();
        int lastInvoked = -1;

        /** The event by which this sum must be reached, considering all larger sums too. */
        int due = NEVER;
    }

    private final CounterSums.Terms terms;
    private final long budget;

    private long taken;

    /** The hashes of the search states that were already entered. A hash covers the sum and the unused additions. */
    private final Set<Long> failed = new HashSet<>();

    // ---- the current query, set by find()

    private int horizon;
    private final List<ReadGroup> sights = new ArrayList<>();
    private final List<Long> sums = new ArrayList<>();

    /** The additions that have not been used. An indeterminate one may stay here, far behind the others. */
    private final BitSet unused = new BitSet();

    private final List<SumStep> steps = new ArrayList<>();

    SumSteps(CounterSums.Terms terms, long budget) {
        this.terms = terms;
        this.budget = budget;
    }

    long taken() {
        return taken;
    }

    /** Returns whether the operations that completed by event {@code last} have an order. */
    Found find(int last) {
        horizon = last;
        failed.clear();
        steps.clear();
        IntStream.range(0, terms.adds.length)
                .filter(number -> terms.adds[number] != 0)
                .forEach(unused::set);
        look();
        if (!sums.isEmpty() && sums.get(0) < 0) {
            return Found.NONE;
        }
        while (steps.size() < sights.size()) {
            List<Integer> open = open();
            SumStep step = next(open);
            boolean known = !failed.add(signature(step, open)); // the search has already failed from a known state
            boolean done = !known && !endsTooEarly(step) && advance(step);
            while (!done) {
                if (steps.isEmpty()) {
                    return taken >= budget ? Found.UNSURE : Found.NONE;
                }
                SumStep before = steps.remove(steps.size() - 1);
                if (before.isForgotten()) {
                    return Found.UNSURE;
                }
                mark(before, false);
                done = advance(before);
            }
            if (taken >= budget) {
                return Found.UNSURE;
            }
            if (steps.size() > DEPTH) {
                steps.get(steps.size() - 1 - DEPTH).forget();
            }
        }
        return Found.ORDER;
    }

    /** Applies the next choice of {@code step}. Returns false if there is none. */
    private boolean advance(SumStep step) {
        while (taken < budget && step.choose()) {
            taken++;
            if (step.leavesNothingDue()) {
                mark(step, true);
                steps.add(step);
                return true;
            }
        }
        return false;
    }

    private void mark(SumStep step, boolean is) {
        for (int number : step.chosen()) {
            unused.set(number, !is);
        }
    }

    private void look() {
        TreeMap<Long, ReadGroup> bySum = new TreeMap<>();
        for (int number = 0; number < terms.reads.length; number++) {
            if (terms.reads[number] && terms.completed[number] <= horizon) {
                ReadGroup sight = bySum.computeIfAbsent(terms.sees[number], any -> new ReadGroup());
                sight.reads.add(number);
                sight.lastInvoked = Math.max(sight.lastInvoked, terms.invoked[number]);
                sight.due = Math.min(sight.due, terms.completed[number]);
            }
        }
        sums.clear();
        sums.addAll(bySum.keySet());
        sights.clear();
        sights.addAll(bySum.values());
        for (int i = sights.size() - 2; i >= 0; i--) {
            sights.get(i).due = Math.min(sights.get(i).due, sights.get(i + 1).due);
        }
    }

    /** Returns the additions available to the next step, in order of invocation. */
    private List<Integer> open() {
        List<Integer> open = new ArrayList<>();
        int due = sights.get(steps.size()).due;
        for (int i = unused.nextSetBit(0); i >= 0 && terms.invoked[i] < due; i = unused.nextSetBit(i + 1)) {
            open.add(i);
        }
        return open;
    }

    /**
     * Returns whether an addition was invoked too late to count towards the next sum, but completed while reads still
     * had to see that sum.
     */
    private boolean endsTooEarly(SumStep step) {
        ReadGroup sight = sights.get(steps.size());
        int last = Math.max(step.begin(), sight.lastInvoked);
        for (int i = unused.nextSetBit(0); i >= 0 && terms.invoked[i] < last; i = unused.nextSetBit(i + 1)) {
            if (terms.invoked[i] >= sight.due && terms.completed[i] < last) {
                return true;
            }
        }
        return false;
    }

    private SumStep next(List<Integer> open) {
        int at = steps.size();
        long difference = sums.get(at) - (at == 0 ? 0 : sums.get(at - 1));
        int begin = at == 0 ? -1 : steps.get(at - 1).end();
        ReadGroup sight = sights.get(at);
        return new SumStep(terms, horizon, open, difference, begin, sight.lastInvoked, sight.due);
    }

    /**
     * Returns a 64-bit hash of the step and the unused additions. Steps with equal signatures face the same remaining
     * problem.
     */
    private long signature(SumStep step, List<Integer> open) {
        long signature = steps.size() * 0x9E3779B97F4A7C15L + step.begin();
        for (int number : open) {
            long key = (number + 1) * 0xBF58476D1CE4E5B9L;
            key = (key ^ key >>> 31) * 0x94D049BB133111EBL;
            signature += key ^ key >>> 29;
        }
        return signature;
    }

    // ---- building an order

    /** Returns the most recently found order, which must cover all completions. */
    List<Operation> order(List<Operation> operations) {
        List<long[]> places = new ArrayList<>();
        int end = -1;
        for (int at = 0; at < steps.size(); at++) {
            int reached = end;
            for (int number : steps.get(at).chosen()) {
                place(places, number, end);
                reached = Math.max(reached, terms.invoked[number]);
            }
            for (int number : sights.get(at).reads) {
                place(places, number, reached);
            }
            end = steps.get(at).end();
        }
        for (int number = 0; number < terms.adds.length; number++) {
            if ((unused.get(number) || terms.adds[number] == 0)
                    && !terms.reads[number]
                    && terms.completed[number] != NEVER) {
                place(places, number, terms.adds[number] == 0 ? -1 : end);
            }
        }
        places.sort((one, other) -> Long.compare(one[0], other[0]));
        return places.stream().map(place -> operations.get((int) place[1])).toList();
    }

    /**
     * Schedules an operation at its invocation or at {@code earliest}, whichever is later. Ties keep their insertion
     * order.
     */
    private void place(List<long[]> places, int number, int earliest) {
        places.add(new long[] {Math.max(earliest, terms.invoked[number]), number});
    }
}
