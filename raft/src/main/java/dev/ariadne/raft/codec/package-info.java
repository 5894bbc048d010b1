/**
 * The binary encoding of messages and stored records. Numbers are big-endian and have a fixed width. Lists and byte
 * strings have a length prefix, which the decoder checks against the remaining input before it allocates memory.
 *
 * <p>The encoding is canonical: equal records produce equal bytes, and re-encoding a decoded record reproduces the
 * input.
 */
@NullMarked
package dev.ariadne.raft.codec;

import org.jspecify.annotations.NullMarked;
