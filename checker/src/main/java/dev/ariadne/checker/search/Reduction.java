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
     * Among equivalent open operations, the one that completes first is linearized first. Among equivalent
     * indeterminate operations, the oldest is linearized first. If a valid order has them the other way round, they can
     * be swapped, because both are open and a point before the earlier completion is also before the later one. An
     * order may also omit the earlier operation, because it is indeterminate or no longer owed. The earlier operation
     * can then replace the later one, unless the later one is owed.
     */
    EQUALS_IN_TURN,

    /**
     * Only minimal configurations are kept. A configuration dominates another with the same state if its used and owed
     * operations are subsets of the other's. Every continuation of the dominated configuration is also valid for the
     * dominating one, because that continuation reuses no used operation and includes every owed operation.
     */
    ANTICHAIN,

    /**
     * This rule applies to single-value objects. Linearizing a write that requires no particular value <em>hides</em>
     * every other open write, except writes of a value that it refuses. A hidden write is no longer owed, because it
     * can have taken effect unobserved, just before the write that hides it. It can still be used until it completes.
     *
     * <p>Conversely, while the search processes a completion, an unconditional or indeterminate write is tried only if
     * some operation is waiting for it. The waiting operation must be owed, or it must be indeterminate and lead to a
     * value for which another operation waits. An operation waits for the write if it requires the written value, or if
     * it refuses the current value or the value of an owed write. If no operation waits, the next write would overwrite
     * this write, and all writes that it hid, before anything observed them. Omitting or hiding the write is then just
     * as good.
     */
    UNSEEN_WRITES,

    /**
     * This rule applies to single-value objects. An indeterminate write is dropped if no operation observes its value.
     * In an order that contains it, the operations up to the next write observe nothing, so they do not need it.
     *
     * <p>For the same reason, an indeterminate write is dropped once the last observer of its value has completed. If
     * it is the only writer of that value, the first observer suffices, because every configuration has used the write
     * by then. Each used write needs its own observer before the next write. The search therefore keeps only as many
     * indeterminate writes of a value as the value has observers, and it prefers the oldest writes. None of this
     * applies while some operation excludes a value, as a failed compare-and-set does, because that operation observes
     * every other value.
     */
    UNREAD_LOST_WRITES,

    /**
     * This rule applies to single-value objects. If no remaining operation of a configuration expects or excludes a
     * value, that value no longer matters. All such values are merged into one state, because every operation behaves
     * the same for each of them.
     */
    DEAD_VALUES,

    /**
     * This rule applies to single-value objects. It concerns values that have only one writer, or that occur only as
     * the initial state. Such a value is neither overwritten nor hidden while a successful operation still needs it.
     * Otherwise the object could never hold the value again, so that operation could not be linearized. The same
     * applies to any value that has no open writer, if no further writer is invoked before that operation completes.
     *
     * <p>This rule looks ahead, so the search may fail before the first completion that no order explains. The rule is
     * exact for the history up to a given time, the horizon, if it considers only completions up to that time.
     * {@link FrontierEngine} searches for that horizon. Online, the horizon is the present, because later writes come
     * too late for operations that have already completed.
     */
    NEEDED_VALUES
}
