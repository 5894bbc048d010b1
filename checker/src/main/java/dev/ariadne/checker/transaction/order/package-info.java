/** The search for an order of transactions in which each read returns the latest preceding write. */
@Internal
@NullMarked
package dev.ariadne.checker.transaction.order;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
