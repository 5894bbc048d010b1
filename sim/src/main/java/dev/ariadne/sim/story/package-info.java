/**
 * Explains a failed run: its likely cause and the events that led to it as text, and the whole run as an HTML page.
 */
@Internal
@NullMarked
package dev.ariadne.sim.story;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
