/** The rules of the check of effects. */
@NullMarked
package dev.ariadne.sim.effects;

import org.jspecify.annotations.NullMarked;
