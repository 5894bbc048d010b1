/** The search for an order of transactions in which each read returns the latest preceding write. */
@NullMarked
package dev.ariadne.checker.transaction.order;

import org.jspecify.annotations.NullMarked;
