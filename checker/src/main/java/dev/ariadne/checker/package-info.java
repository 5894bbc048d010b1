/** The annotation that separates the API of the checker from the implementation. */
@NullMarked
package dev.ariadne.checker;

import org.jspecify.annotations.NullMarked;
