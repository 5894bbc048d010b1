/** The handlers of the system calls, which decode the arguments and do the waiting. {@code SyscallTable} lists them. */
@Internal
@NullMarked
package dev.ariadne.sim.linux.call;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
