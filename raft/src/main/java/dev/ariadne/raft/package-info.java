/** The annotation that separates the API of the Raft library and the key-value store from the implementation. */
@NullMarked
package dev.ariadne.raft;

import org.jspecify.annotations.NullMarked;
