package h2;

import java.util.concurrent.atomic.AtomicIntegerArray;

/** Counts the committed increments of each row, independently of the database. */
final class Counters {
    private final AtomicIntegerArray commitsBegun;
    private final AtomicIntegerArray commitsReturned;

    Counters(int rows) {
        commitsBegun = new AtomicIntegerArray(rows);
        commitsReturned = new AtomicIntegerArray(rows);
    }

    int rows() {
        return commitsBegun.length();
    }

    void commitBegins(int[] increments) {
        add(commitsBegun, increments);
    }

    void commitReturned(int[] increments) {
        add(commitsReturned, increments);
    }

    /** Returns the smallest value that a statement may read if it starts now. */
    int atLeast(int row) {
        return commitsReturned.get(row);
    }

    /** Returns the largest committed value that a statement can have read if it ends now. */
    int atMost(int row) {
        return commitsBegun.get(row);
    }

    private static void add(AtomicIntegerArray totals, int[] increments) {
        for (int row = 0; row < increments.length; row++) {
            totals.addAndGet(row, increments[row]);
        }
    }
}
