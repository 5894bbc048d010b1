/**
 * Assembles a complete node from a data directory, a node loop and a transport. The library's ready-made node and the
 * key-value store both run on {@link dev.ariadne.raft.wiring.NodeHost}.
 */
@Internal
@NullMarked
package dev.ariadne.raft.wiring;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
