/**
 * Infers dependencies and anomalies from transactions on registers. Reads rarely reveal the order of a key's versions,
 * so deciding whether a level allows some order takes a search.
 */
@Internal
@NullMarked
package dev.ariadne.checker.transaction.register;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
