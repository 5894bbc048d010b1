/**
 * Chooses the runs of a search: the trials of the {@link dev.ariadne.sim.search.Sweep}, and runs that continue an earlier run with other random
 * choices. This package only plans runs; the package {@code run} performs them.
 *
 * <p>If a step belongs to a role, such as the leader, the sweep's faults follow that role to another machine. A machine without steps in
 * the user's code, such as a native server, gets outages at fixed times, and crashes at a sample of its disk calls. A run with disk errors
 * ends with a crash, so that the recovery reads what they have left.
 *
 * <p>The simulator cannot see a deadline that a program only compares with its clock, such as the end of a session. That is why the sweep
 * also tries outages of several minutes. In the coverage, a fault counts as tried if it has begun at the step on any machine and with any
 * duration. Error handlers are listed only for the classes that a run without faults uses, and handlers for {@code Throwable} are omitted,
 * because the compiler also generates those.
 */
@Internal
@NullMarked
package dev.ariadne.sim.search;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
