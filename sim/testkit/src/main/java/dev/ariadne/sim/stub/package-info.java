/** Stubs of the external services that a program calls. */
@NullMarked
package dev.ariadne.sim.stub;

import org.jspecify.annotations.NullMarked;
