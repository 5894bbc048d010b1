/** The command {@code prove}, which runs the same seeds in different environments and compares their traces. */
@Internal
@NullMarked
package dev.ariadne.scenarios.lab.determinism;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
