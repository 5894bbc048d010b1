package dev.ariadne.checker.report;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Finds a minimal sublist that satisfies a monotone condition, by bisection (Junker's QuickXplain, 2004). It prefers
 * elements near the start of the list.
 */
final class QuickXplain<T> {
    private final Predicate<List<T>> enough;
    private final BooleanSupplier spent;

    /** Creates a search that stops removing elements once {@code spent} returns true. */
    QuickXplain(Predicate<List<T>> enough, BooleanSupplier spent) {
        this.enough = enough;
        this.spent = spent;
    }

    /** Returns a minimal sufficient sublist of {@code all}, which must itself be sufficient. */
    List<T> few(List<T> all) {
        return explain(List.of(), beginning(all), false);
    }

    /** Returns the shortest sufficient prefix whose length is a power of two, or the whole list. */
    private List<T> beginning(List<T> all) {
        for (int count = 4; count < all.size(); count *= 2) {
            if (enough.test(all.subList(0, count))) {
                return all.subList(0, count);
            }
        }
        return all;
    }

    /**
     * Returns the elements of {@code all} that are needed in addition to {@code given}.
     *
     * @param grown whether {@code given} has grown since it was last known to be insufficient
     */
    private List<T> explain(List<T> given, List<T> all, boolean grown) {
        if (grown && enough.test(given)) {
            return List.of();
        }
        if (all.size() <= 1 || spent.getAsBoolean()) {
            return all;
        }
        List<T> first = all.subList(0, all.size() / 2);
        List<T> second = all.subList(all.size() / 2, all.size());
        List<T> fromSecond = explain(join(given, first), second, true);
        List<T> fromFirst = explain(join(given, fromSecond), first, !fromSecond.isEmpty());
        return join(fromFirst, fromSecond);
    }

    private static <T> List<T> join(List<T> one, List<T> other) {
        List<T> both = new ArrayList<>(one);
        both.addAll(other);
        return both;
    }
}
