/** Checks whether embedded storage engines keep their acknowledged data through power losses. */
@NullMarked
package dev.ariadne.scenarios.embedded;

import org.jspecify.annotations.NullMarked;
