/**
 * The check of effects: the rows, the accepted statuses and the final reads must equal those of some serial order without faults. This package has the
 * types with which a test supplies data. Its subpackages read the {@code rows}, {@code compare} them, and {@code learn} the effects of a script.
 */
@NullMarked
package dev.ariadne.sim.effects;

import org.jspecify.annotations.NullMarked;
