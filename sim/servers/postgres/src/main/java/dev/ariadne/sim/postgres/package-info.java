/** The real PostgreSQL server as a machine of a simulation. Start with {@link dev.ariadne.sim.postgres.Postgres}. */
@NullMarked
package dev.ariadne.sim.postgres;

import org.jspecify.annotations.NullMarked;
