/**
 * The algorithms that search for an order of a history's operations that respects real time and that the model accepts.
 *
 * <p><b>Frontier.</b> The first search is Lowe's just-in-time linearization (2016, §5), with three changes. A
 * configuration records which operations must still be linearized as well as which already are. A write that another
 * write masks therefore need not be linearized, and one configuration represents all orders that no client could
 * distinguish. The search looks ahead for values that are or are not needed ({@link
 * dev.ariadne.checker.search.Reduction}). So few choices remain that it usually follows a single configuration, and
 * follows all of them only where that one gets stuck. To prove a violation, it need not start from the beginning. It
 * suffices that no configuration possible shortly before can continue, even when they are <em>blurred</em>, that is,
 * over-approximated by one per state.
 *
 * <p><b>Depth-first.</b> The second search is that of Wing and Gong (1993), with Lowe's memoization (2016, §3). This
 * version walks the events forwards and backwards, so the linearized set is always everything before the first
 * unexplained completion plus some open operations. That needs no linked list and gives a short, exact key. A legal
 * read is taken immediately and never reconsidered.
 *
 * <p><b>Fast paths.</b> If each value identifies its writer, real time alone decides and no search is needed. The fast
 * paths follow Gibbons and Korach (1997) for registers, and Henzinger, Sezgin and Vafeiadis (2013) for queues. Unlike
 * the papers, they process completions in order to find the first violation, and they support indeterminate operations
 * and compare-and-set.
 */
@NullMarked
package dev.ariadne.checker.search;

import org.jspecify.annotations.NullMarked;
