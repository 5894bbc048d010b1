/** The parts that the modules for MySQL, MongoDB, PostgreSQL and Redis share. */
@Internal
@NullMarked
package dev.ariadne.sim.linux.server;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
