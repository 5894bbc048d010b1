package dev.ariadne.checker.search;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * The budget of a search, and whether it must return an order.
 *
 * @param steps the number of model steps per object after which the answer is {@code UNKNOWN}; counting steps instead
 *     of seconds makes the verdict the same on every computer
 * @param order whether the verdict on a linearizable object includes a valid order, which costs memory; the order is
 *     missing if only {@link SetReads} can decide the history
 */
public record Limits(long steps, boolean order) {
    public Limits {
        checkArgument(steps > 0, "step budget %s", steps);
    }

    /** Returns limits with the given budget, without an order. */
    public static Limits steps(long steps) {
        return new Limits(steps, false);
    }

    /** Returns these limits with an order requested. */
    public Limits withOrder() {
        return new Limits(steps, true);
    }
}
