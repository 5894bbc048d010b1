/**
 * The store's operations, requests, replies and results, and their binary encoding.
 *
 * <p>Every encoded value consists of its kind, a version, its contents and a CRC-32C. The decoder rejects the whole
 * value if any part of it is corrupt.
 */
@NullMarked
package dev.ariadne.kvstore.command;

import org.jspecify.annotations.NullMarked;
