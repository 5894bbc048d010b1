/** Controls real processes through {@code tracer.c}: it runs a thread until its next system call, and accesses its memory. */
@Internal
@NullMarked
package dev.ariadne.sim.linux.tracer;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
