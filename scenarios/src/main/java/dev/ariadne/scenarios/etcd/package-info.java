/** Runs unmodified etcd servers with the workload, the faults and the linearizability check of our own store. */
@Internal
@NullMarked
package dev.ariadne.scenarios.etcd;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
