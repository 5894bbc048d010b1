/**
 * Reads the rows that the operations of a service have left. {@code Observer} takes a {@code Snapshot} of the stores. A row is <em>shared</em> if it
 * existed before the load. Any other row is <em>owned</em> by the operation whose ID it contains or to whose rows it is linked, or else it has no
 * owner. Only the data decides that, because a response can be lost.
 */
@Internal
@NullMarked
package dev.ariadne.sim.effects.rows;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
