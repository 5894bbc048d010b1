/**
 * The workloads of simulated clients and operators. Client operations are chosen so that their history is quick to
 * check, while the operator reconfigures the cluster.
 */
@Internal
@NullMarked
package dev.ariadne.scenarios.workload;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
