/**
 * The command line of the key-value store. It runs a node, and backs up, restores and inspects the node's data. The
 * commands and their flags are the supported interface; the classes are not.
 */
@Internal
@NullMarked
package dev.ariadne.kvstore.cli;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
