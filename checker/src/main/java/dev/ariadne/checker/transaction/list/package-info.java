/** Infers dependencies and anomalies from transactions on append-only lists. */
@Internal
@NullMarked
package dev.ariadne.checker.transaction.list;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
