package dev.ariadne.scenarios.lab.corpus;

import dev.ariadne.scenarios.oracle.Feature;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The features that the run of one seed has reached, each with its number of hits.
 *
 * @param cost estimates the CPU time of the run, in events
 * @param failure describes the violation and the command that replays it; null if the run passed
 * @param isUsable whether the run passes the checks of a batch on its own: it did useful work, and the checker reached a verdict
 * @param checksLiveness whether the run ended with the liveness check
 */
public record Observation(
        long cost,
        @Nullable String failure,
        boolean isUsable,
        boolean checksLiveness,
        Map<Feature, Integer> goals,
        Map<Feature, Integer> protocol,
        Map<Feature, Integer> code) {}
