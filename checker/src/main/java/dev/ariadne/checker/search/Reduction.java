package dev.ariadne.checker.search;

/**
 * The pruning rules of {@link Frontier}, each with the argument for its soundness. Tests disable them one at a time,
 * and check that the verdict and the failing event stay the same.
 *
 * <p>A <em>configuration</em> consists of the object's state, the open operations that are <em>used</em> (already
 * linearized), and those that are <em>owed</em> (will succeed, but are not linearized yet). Its possible continuations
 * depend on nothing else.
 */
enum Reduction {
    /**
     * A read-only operation is linearized as soon as it is legal. In any valid order it can be moved to that point: it
     * is legal there, and moving it changes no state.
     */
    EAGER_READS,

    /**
     * Among equivalent open operations, the one that completes first is linearized first, and among indeterminate ones
     * the oldest. If a valid order has them the other way round, they can be swapped, because both are open and a point
     * before the earlier completion is also before the later one. If the order omits the earlier one, because it is
     * indeterminate or no longer owed, it can replace the later one unless that is owed.
     */
    EQUALS_IN_TURN,

    /**
     * Only minimal configurations are kept. A configuration dominates another with the same state if its used and owed
     * operations are subsets of the other's. Every continuation of the other is also valid for it, because that
     * continuation reuses no used operation and includes every owed one.
     */
    ANTICHAIN,

    /**
     * This rule applies to single-value objects. Linearizing a write that requires no particular value <em>hides</em>
     * every other open write, except writes of a value that it refuses. A hidden write is no longer owed, because it
     * can have taken effect just before, unobserved. It can still be used until it completes.
     *
     * <p>Conversely, on the way to a completion, an unconditional or indeterminate write is tried only if some
     * operation is waiting for it. The waiting operation must be owed, or be indeterminate and lead to an awaited
     * value. It waits if it requires the written value, or refuses the current value or that of an owed write.
     * Otherwise the next write would overwrite the tried one unobserved, along with all writes that it hid, so omitting
     * or hiding it is just as good.
     */
    UNSEEN_WRITES,

    /**
     * This rule applies to single-value objects. An indeterminate write is dropped if no operation observes its value.
     * In an order that contains it, the operations up to the next write observe nothing, so they do not need it.
     *
     * <p>For the same reason, it is dropped once the last observer of its value has completed. If it is the only writer
     * of that value, the first observer suffices, because every configuration has used the write by then. Each used
     * write needs its own observer before the next write, so only as many indeterminate writes of a value are kept as
     * there are observers, oldest first. None of this applies while some operation excludes a value, as a failed
     * compare-and-set does, because that operation observes every other value.
     */
    UNREAD_LOST_WRITES,

    /**
     * This rule applies to single-value objects. All values that no remaining operation of a configuration expects or
     * excludes are merged into one, because every operation behaves the same in each of them.
     */
    DEAD_VALUES,

    /**
     * This rule applies to single-value objects. A value with only one writer, or none but the initial state, is
     * neither overwritten nor hidden while a successful operation still needs it. The value could never return, so that
     * operation could not be linearized. The same applies to any value that has no open writer and none that is invoked
     * before that operation completes.
     *
     * <p>This rule looks ahead, so the search may fail before the first completion that no order explains. It is exact
     * for the history up to a horizon if only completions up to that horizon count, and {@link FrontierEngine} searches
     * for that horizon. Online, the horizon is the present, because later writes come too late for operations that have
     * already completed.
     */
    NEEDED_VALUES
}
