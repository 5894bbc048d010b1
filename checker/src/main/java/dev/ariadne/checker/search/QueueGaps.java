package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Extends {@link QueueZones} to dequeues that found the queue empty, and to indeterminate dequeues that may have
 * removed any element.
 *
 * <p>A dequeue that found the queue empty needs a <em>gap</em>: a moment at which no element is known to be in the
 * queue (Henzinger, Sezgin and Vafeiadis 2013, §4). Only moments just before completions are tried, because more
 * invocations can only help. Each element then lies entirely between two gaps, and the rules of {@link QueueZones}
 * apply between them.
 *
 * <p>An indeterminate dequeue can remove one element at any time after its invocation. If an element without a known
 * dequeue must be gone by some time, any indeterminate dequeue invoked before then may have removed it. Both a gap
 * and the FIFO rule require the earliest arrivals to be gone. Their number at a gap does
 * not depend on earlier gaps, and any position that is free will do.
 *
 * <p>The first impossible completion is found by bisection. In a prefix of the history, an element's own dequeue may
 * still be open, and then an indeterminate dequeue may have removed the element instead. If the indeterminate dequeues
 * do not suffice after such a removal, the prefix is checked both with and without the open dequeue.
 */
final class QueueGaps {
    private enum Found {
        ORDER,
        NONE,
        UNSURE
    }

    private static final int NONE = -1;
    private static final int NEVER = Integer.MAX_VALUE;

    /** The sweeps allowed for one prefix. Their number can double with each open dequeue, but is usually one. */
    private static final int SWEEPS_MAX = 1_000;

    private final QueueZones.Columns columns;
    private final CompletionClock completions;
    private final boolean ordered;

    /** For each operation, the number of completions before its own. */
    private final int[] completedAs;

    /** For each number of completions, how many indeterminate dequeues had been invoked by then. */
    private final int[] lostBy;

    /** For each element, the number of completions before its dequeue in the current prefix was invoked. */
    private final int[] asked;

    /** For each element, whether that dequeue must take effect. */
    private final boolean[] taken;

    private int sweeps;

    /** For each element, whether an indeterminate dequeue removes it in the most recently found order. */
    private final boolean[] lost;

    /** The elements that indeterminate dequeues remove, in order of their deadlines. */
    private final List<Integer> losses = new ArrayList<>();

    /** The deadline of each of those elements, as a number of completions. */
    private final List<Integer> lossesAt = new ArrayList<>();

    /**
     * The most recently chosen moments at which the queue is empty, each given as the number of completions before it.
     */
    private final List<Integer> gaps = new ArrayList<>();

    QueueGaps(QueueZones.Columns columns, CompletionClock completions, boolean ordered) {
        this.columns = columns;
        this.completions = completions;
        this.ordered = ordered;
        lost = new boolean[columns.elements()];
        asked = new int[columns.elements()];
        taken = new boolean[columns.elements()];
        completedAs = new int[columns.invoked.length];
        Arrays.fill(completedAs, NEVER);
        for (int k = 0; k < completions.size(); k++) {
            completedAs[completions.operation(k)] = k;
        }
        lostBy = new int[completions.size() + 1];
        for (int number : columns.lost) {
            lostBy[completions.before(number)]++;
        }
        for (int k = 1; k < lostBy.length; k++) {
            lostBy[k] += lostBy[k - 1];
        }
    }

    /** Returns null if the history cannot be decided. */
    @Nullable
    ObjectVerdict run(List<Operation> operations, Limits limits) {
        int explained = 0;
        int wrong = completions.size() + 1;
        for (int k = completions.size(); explained + 1 < wrong; k = (explained + wrong) >>> 1) {
            Found found = find(k);
            if (found == Found.UNSURE) {
                return null;
            }
            explained = found == Found.ORDER ? k : explained;
            wrong = found == Found.ORDER ? wrong : k;
        }
        if (wrong <= completions.size()) {
            int event = columns.completed[completions.operation(wrong - 1)];
            return ObjectVerdict.notLinearizable(columns.count(), columns.count(), event);
        }
        return ObjectVerdict.linearizable(
                columns.count(), columns.count(), limits.order() ? order(operations) : List.of());
    }

    /** Returns whether the first {@code count} completions have an order. */
    private Found find(int count) {
        for (int element = 0; element < asked.length; element++) {
            int taker = columns.taker[element];
            asked[element] = taker == NONE || completions.before(taker) >= count ? NEVER : completions.before(taker);
            taken[element] = false;
        }
        // Among several dequeues of one element, the first to complete must be the valid one.
        for (int k = 0; k < count; k++) {
            int number = completions.operation(k);
            int element = columns.element[number];
            if (element != NONE && columns.putter[element] != number && !taken[element]) {
                asked[element] = completions.before(number);
                taken[element] = true;
            }
        }
        sweeps = 0;
        return decide(count);
    }

    /** Sweeps a prefix, and tries both outcomes of each open dequeue on which the result depends. */
    private Found decide(int count) {
        if (++sweeps > SWEEPS_MAX) {
            return Found.UNSURE;
        }
        if (!chooseGaps(free(count), count)) {
            return Found.NONE;
        }
        Found found = sweep(count);
        if (found != Found.UNSURE) {
            return found;
        }
        int element =
                losses.stream().filter(each -> asked[each] != NEVER).findFirst().orElse(NONE);
        if (element == NONE) {
            return Found.NONE;
        }
        taken[element] = true;
        found = decide(count);
        taken[element] = false;
        if (found == Found.NONE) {
            int invoked = asked[element];
            asked[element] = NEVER;
            found = decide(count);
            asked[element] = invoked;
        }
        return found;
    }

    // ---- gaps

    /** Returns, for each number of completions, whether the queue can be empty at that time. */
    private boolean[] free(int count) {
        int[] kept = new int[count + 1];
        int[] takable = new int[count + 1];
        for (int element = 0; element < columns.elements(); element++) {
            int from = put(element, count);
            int to = Math.min(asked[element], count);
            if (from < to) {
                int[] there = taken[element] ? kept : takable;
                there[from]++;
                there[to]--;
            }
        }
        boolean[] free = new boolean[count];
        int keptNow = 0;
        int takableNow = 0;
        for (int k = 0; k < count; k++) {
            keptNow += kept[k];
            takableNow += takable[k];
            free[k] = keptNow == 0 && takableNow <= lostBy[k];
        }
        return free;
    }

    /**
     * Returns the number of completions after which {@code element} is certainly enqueued. Only the first {@code count}
     * completions are considered.
     */
    private int put(int element, int count) {
        int putter = columns.putter[element];
        return putter == NONE || completedAs[putter] >= count ? NEVER : completedAs[putter] + 1;
    }

    /**
     * Assigns each empty dequeue the latest moment at which the queue can be empty. Returns false if some dequeue has no
     * such moment.
     */
    private boolean chooseGaps(boolean[] free, int count) {
        gaps.clear();
        int last = -1;
        for (int k = 0; k < count; k++) {
            int number = completions.operation(k);
            if (columns.element[number] == NONE && last < completions.before(number)) {
                int from = completions.before(number);
                int gap = k;
                while (gap >= from && !free[gap]) {
                    gap--;
                }
                if (gap < from) {
                    return false;
                }
                last = gap;
                gaps.add(gap);
            }
        }
        return true;
    }

    // ---- elements

    /**
     * Processes the first {@code count} completions, and assigns elements that must be gone to indeterminate dequeues.
     * The result is unsure if there are too few such dequeues for the chosen gaps.
     */
    private Found sweep(int count) {
        Arrays.fill(lost, false);
        losses.clear();
        lossesAt.clear();
        boolean[] gone = new boolean[columns.elements()];
        List<Integer> arrived = new ArrayList<>();
        List<Integer> sinceGap = new ArrayList<>();
        int waiting = 0;
        int gap = 0;
        for (int k = 0; k < count; k++) {
            if (gap < gaps.size() && gaps.get(gap) == k) {
                gap++;
                for (int element : sinceGap) {
                    if (asked[element] > k && !lost[element]) {
                        lose(element, k);
                    }
                }
                sinceGap.clear();
                if (losses.size() > lostBy[k]) {
                    return Found.UNSURE;
                }
            }
            int number = completions.operation(k);
            int element = columns.element[number];
            if (element == NONE) {
                continue;
            }
            int putter = columns.putter[element];
            if (putter == number) {
                arrived.add(element);
                sinceGap.add(element);
                continue;
            }
            if (putter == NONE || completions.before(putter) > k || gone[element]) {
                return Found.NONE;
            }
            gone[element] = true;
            while (ordered
                    && waiting < arrived.size()
                    && completedAs[columns.putter[arrived.get(waiting)]] < completions.before(putter)) {
                int first = arrived.get(waiting++);
                if (asked[first] > k && !lost[first]) {
                    if (taken[first]) {
                        return Found.NONE;
                    }
                    lose(first, k);
                    if (losses.size() > lostBy[k]) {
                        return gaps.isEmpty() ? Found.NONE : Found.UNSURE;
                    }
                }
            }
        }
        return Found.ORDER;
    }

    private void lose(int element, int at) {
        lost[element] = true;
        losses.add(element);
        lossesAt.add(at);
    }

    // ---- building an order

    private List<Operation> order(List<Operation> operations) {
        int[] begins = new int[gaps.size()];
        for (int i = 0; i < begins.length; i++) {
            int number = i == 0 ? 0 : begins[i - 1];
            while (number < columns.invoked.length && completions.before(number) <= gaps.get(i)) {
                number++;
            }
            begins[i] = number;
        }
        List<List<Integer>> found = new ArrayList<>();
        gaps.forEach(gap -> found.add(new ArrayList<>()));
        Map<Integer, Integer> lostAtGap = new LinkedHashMap<>();
        for (int i = 0; i < losses.size(); i++) {
            int number = columns.lost.get(i);
            columns.taker[losses.get(i)] = number;
            if (!ordered) {
                int gap = gaps.indexOf(lossesAt.get(i));
                lostAtGap.put(losses.get(i), gap);
                found.get(gap).add(number);
            }
        }
        for (int k = 0; k < completions.size(); k++) {
            int number = completions.operation(k);
            if (columns.element[number] == NONE) {
                int gap = 0;
                while (gaps.get(gap) < completions.before(number)) {
                    gap++;
                }
                found.get(gap).add(number);
            }
        }
        return new QueueOrder(columns, ordered).of(operations, begins, found, lostAtGap);
    }
}
