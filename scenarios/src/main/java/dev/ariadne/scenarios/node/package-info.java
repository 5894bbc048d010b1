/** Runs the production node of the store on machines, with its threads, TCP transport, HTTP server and files. */
@Internal
@NullMarked
package dev.ariadne.scenarios.node;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
