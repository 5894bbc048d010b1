/**
 * The workloads of simulated clients and operators. Client operations are chosen so that their history is quick to
 * check, while the operator reconfigures the cluster.
 */
@NullMarked
package dev.ariadne.scenarios.workload;

import org.jspecify.annotations.NullMarked;
