/**
 * The values that pass between the search of {@code -Dsim.all=requests} and the code that records and replays requests. That code runs inside the
 * test's process, and comes from {@code ariadne-sim-requests}.
 */
@Internal
@NullMarked
package dev.ariadne.sim.suite.requests;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
