package dev.ariadne.sim.nemesis;

import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A restart that a rollout has begun. A traced run attaches it to its chronicle, so that the cause analysis knows which version each process ran.
 *
 * @param time nanoseconds of simulated time
 * @param servers all nodes of the rollout, including those that it has not restarted
 */
@Internal
public record RolloutRestart(long time, Fault.Deploy line, List<Integer> servers) {}
