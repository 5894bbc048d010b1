/** Infers dependencies and anomalies from transactions on append-only lists. */
@Internal
@NullMarked
package dev.ariadne.checker.transaction.list;

import dev.ariadne.checker.Internal;
import org.jspecify.annotations.NullMarked;
