/**
 * The algorithms that search for an order of a history's operations that respects real time and that the model accepts.
 *
 * <p><b>Frontier.</b> The first search is Lowe's just-in-time linearization (2016, §5), with three changes. First, a
 * configuration records both the operations that are already linearized and those that must still be linearized. A
 * write that another write masks therefore need not be linearized, and one configuration represents all orders that no
 * client could distinguish. Second, the search looks ahead to determine which values later operations need
 * ({@link dev.ariadne.checker.search.Reduction}). This leaves so few choices that the search usually follows a single
 * configuration. It follows all configurations only where that one gets stuck. Third, the search need not start from
 * the beginning to prove a violation. It only has to show that none of the configurations that are possible shortly
 * before the violation can continue. For this proof the configurations may be <em>blurred</em>, that is,
 * over-approximated by one configuration per state.
 *
 * <p><b>Depth-first.</b> The second search is that of Wing and Gong (1993), with Lowe's memoization (2016, §3). This
 * version walks the events forwards and backwards, so the linearized set is always everything before the first
 * unexplained completion plus some open operations. That needs no linked list and gives a short, exact memoization key.
 * A legal read is taken immediately and never reconsidered.
 *
 * <p><b>Fast paths.</b> If each value identifies its writer, real time alone decides and no search is needed. The fast
 * paths follow Gibbons and Korach (1997) for registers, and Henzinger, Sezgin and Vafeiadis (2013) for queues. Unlike
 * the papers, they process completions in order to find the first violation, and they support indeterminate operations
 * and compare-and-set.
 */
@NullMarked
package dev.ariadne.checker.search;

import org.jspecify.annotations.NullMarked;
