package dev.ariadne.sim.effects.rows;

import dev.ariadne.sim.effects.DataStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The parts of a test that its check of effects needs.
 *
 * @param workload the name with which the ID of each operation begins
 * @param constants the values that all operations use, by a name that is the same in every run
 * @param compensated further statuses of work that the service has undone
 */
public record Settings(
        String workload,
        List<Request> requests,
        Map<String, DataStore> stores,
        Map<String, String> constants,
        List<String> machines,
        List<String> ignored,
        List<String> compensated,

        Duration recoveryLimit) {}
