/** Runs the real MySQL server on a simulated machine. Start with {@link dev.ariadne.sim.mysql.MySql}. */
@NullMarked
package dev.ariadne.sim.mysql;

import org.jspecify.annotations.NullMarked;
