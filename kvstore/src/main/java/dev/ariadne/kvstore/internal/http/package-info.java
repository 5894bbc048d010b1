/**
 * The HTTP server of a node: Netty's event loops, request parsing, access control, routes and response encoding. The
 * routes reach the node only through {@link dev.ariadne.kvstore.internal.http.HttpApi.Backend}. Code in this package
 * never blocks an event loop.
 */
@Internal
@NullMarked
package dev.ariadne.kvstore.internal.http;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
