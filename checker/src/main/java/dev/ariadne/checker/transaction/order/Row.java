package dev.ariadne.checker.transaction.order;

import dev.ariadne.checker.transaction.history.Ints;
import java.util.Arrays;

/** A list of points sorted by position, each with an associated partner point. */
final class Row {
    private final DynamicOrder order;
    private final int[] points;
    private final int[] partners;

    /** Creates a row from alternating points and partners. */
    Row(DynamicOrder order, Ints pairs) {
        this.order = order;
        this.points = new int[pairs.size() / 2];
        this.partners = new int[points.length];
        for (int i = 0; i < points.length; i++) {
            points[i] = pairs.get(2 * i);
            partners[i] = pairs.get(2 * i + 1);
        }
        sort(0, points.length);
    }

    int size() {
        return points.length;
    }

    int point(int index) {
        return points[index];
    }

    int partner(int index) {
        return partners[index];
    }

    /** Restores the sort order after points moved within a range of positions. */
    void moved(int low, int high) {
        sort(countBefore(low), countBefore(high + 1));
    }

    /** Returns the number of points before a position. */
    int countBefore(int place) {
        int low = 0;
        int high = points.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (order.place(points[middle]) < place) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns the last point before a position, or -1. */
    int lastBefore(int place) {
        int count = countBefore(place);
        return count == 0 ? -1 : points[count - 1];
    }

    private void sort(int start, int end) {
        int sorted = start + 1;
        while (sorted < end && order.place(points[sorted - 1]) < order.place(points[sorted])) {
            sorted++;
        }
        if (sorted >= end) {
            return;
        }
        long[] byPlace = new long[end - start];
        for (int i = start; i < end; i++) {
            byPlace[i - start] = (long) order.place(points[i]) << Integer.SIZE | i;
        }
        Arrays.sort(byPlace);
        int[] before = Arrays.copyOfRange(partners, start, end);
        for (int i = start; i < end; i++) {
            points[i] = order.point((int) (byPlace[i - start] >>> Integer.SIZE));
            partners[i] = before[(int) byPlace[i - start] - start];
        }
    }
}
