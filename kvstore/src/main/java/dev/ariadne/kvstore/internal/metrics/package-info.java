/** A node's Prometheus metrics. The node and its HTTP server update them, and the server exports them. */
@Internal
@NullMarked
package dev.ariadne.kvstore.internal.metrics;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
