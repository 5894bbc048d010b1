/** The annotation that separates the API of the simulator from the implementation. */
@NullMarked
package dev.ariadne.sim;

import org.jspecify.annotations.NullMarked;
