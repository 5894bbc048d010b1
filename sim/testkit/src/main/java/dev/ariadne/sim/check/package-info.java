/**
 * Checks that must always hold, conditions that should sometimes hold, and buggify points, at which the code under test takes a rare
 * path on purpose.
 *
 * <p>All three count how often they were reached, which distinguishes a check that passed from one that never ran. Buggify follows
 * FoundationDB (Zhou et al., SIGMOD 2021, section 4), except that each point and process has its own random stream. Adding a point therefore
 * does not change the decisions of the other points.
 *
 * <p>Every check reports an {@code Observation} to the run's {@code Alarms}. The engine decides which of them fail the test.
 */
@NullMarked
package dev.ariadne.sim.check;

import org.jspecify.annotations.NullMarked;
