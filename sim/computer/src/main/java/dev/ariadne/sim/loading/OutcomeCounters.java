package dev.ariadne.sim.loading;

/**
 * Counts the outcomes of the code that the command {@code corpus} has rewritten. Each job of that command loads its own copy of this class, which
 * the job's machines share because it belongs to the simulator. A method's last parameter is the number of its first counter.
 */
public final class OutcomeCounters {
    public static final int COUNTERS_MAX = 1 << 17;

    private static final int[] HITS = new int[COUNTERS_MAX];

    /** Receives the hits of class initializers, which would otherwise count for whichever seed runs first. */
    private static final int[] DISCARDED = new int[COUNTERS_MAX];

    private static int[] counters = HITS;
    private static int initializers;

    private OutcomeCounters() {}

    public static int[] hits() {
        return HITS;
    }

    public static void enterInitializer() {
        initializers++;
        counters = DISCARDED;
    }

    public static void leaveInitializer() {
        counters = --initializers == 0 ? HITS : DISCARDED;
    }

    public static void reach(int counter) {
        counters[counter]++;
    }

    /** Counts less, equal and greater separately, so that a run which reaches the boundary of a condition stands out. */
    public static void compare(int left, int right, int first) {
        counters[first + (left < right ? 0 : left == right ? 1 : 2)]++;
    }

    public static void compare(Object left, Object right, int first) {
        @SuppressWarnings("ReferenceEquality") // the rewritten instruction compares references
        boolean isSame = left == right;
        counters[first + (isSame ? 0 : 1)]++;
    }

    /** Replaces the comparison of two longs. These are mostly indexes and terms, so a difference of one has its own counters. */
    public static int compare(long left, long right, int first) {
        int order = Long.compare(left, right);
        counters[first + 2 + (left + 1 == right || left - 1 == right ? order : 2 * order)]++;
        return order;
    }

    public static long min(long left, long right, int first) {
        return compare(left, right, first) <= 0 ? left : right;
    }

    public static long max(long left, long right, int first) {
        return compare(left, right, first) >= 0 ? left : right;
    }
}
