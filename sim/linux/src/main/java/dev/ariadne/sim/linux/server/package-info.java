/** The parts that the modules for MySQL, MongoDB, PostgreSQL and Redis share. */
@Internal
@NullMarked
package dev.ariadne.sim.linux.server;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
