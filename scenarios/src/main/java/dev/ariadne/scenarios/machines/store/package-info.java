/** The servers, clients and operator of the scenarios that use the store's HTTP API. */
@Internal
@NullMarked
package dev.ariadne.scenarios.machines.store;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
