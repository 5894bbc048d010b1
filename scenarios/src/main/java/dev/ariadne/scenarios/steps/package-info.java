/**
 * Runs the store or a {@code Replica} under a scheduler that has no latencies.
 *
 * <p>A run alternates between <em>steps</em> of the cluster and <em>moves</em> of an adversary. A step starts a node,
 * delivers one message, runs one batch of disk jobs, or delivers one disk result. A move is anything that comes from
 * outside: a tick of a clock, a request, or a fault. The nodes' clocks advance only in moves, so no time is spent on
 * waiting, and a fault can follow any single step.
 *
 * <p>The {@code Adversary} chooses its moves while it watches the run, and the run records them as the operations of a
 * plan. The plan omits the steps, because the seed determines their order. A step takes one millisecond of the plan's
 * time, so the distance between two moves is the number of steps that may run between them. A move that found the
 * cluster idle gets the next whole second. This encoding suits shrinking: after the removal of a move, the cluster still
 * finishes its work before each such move, and the rest of the plan keeps its meaning.
 */
@Internal
@NullMarked
package dev.ariadne.scenarios.steps;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
