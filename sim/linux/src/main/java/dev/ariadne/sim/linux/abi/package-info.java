/** The constants and structures of Linux on x86-64. */
@Internal
@NullMarked
package dev.ariadne.sim.linux.abi;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
