/**
 * The workloads of simulated clients and operators. Client operations are chosen so that their history is quick to
 * check. The operator reconfigures the cluster while the clients run.
 */
@Internal
@NullMarked
package dev.ariadne.scenarios.workload;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
