package dev.ariadne.scenarios.lab.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.oracle.Feature;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SelectionTest {
    private final FeatureTable table = new FeatureTable();
    private final List<Candidate> candidates = new ArrayList<>();

    @Test
    void seed_with_a_rare_feature_beats_further_seeds_with_common_ones() {
        for (int seed = 1; seed <= 9; seed++) {
            add(seed, 10, "a", "b");
        }
        add(10, 10, "c");

        assertThat(select(30)).containsExactly(1L, 2L, 10L);
    }

    @Test
    void cheap_seeds_beat_one_seed_that_reaches_the_same_features_for_more() {
        add(1, 30, "a", "b");
        add(2, 10, "a");
        add(3, 10, "b");

        assertThat(select(30)).containsExactlyInAnyOrder(2L, 3L);
    }

    @Test
    void more_hits_and_the_liveness_check_each_make_a_seed_more_valuable() {
        add(Scenario.SWARM, 1, new Observation(10, null, true, false, Map.of(), hits(100, "a"), Map.of()));
        add(2, 10, "a");
        add(Scenario.SWARM, 3, new Observation(10, null, true, true, Map.of(), hits(100, "a"), Map.of()));

        assertThat(select(10)).containsExactly(3L);
    }

    @Test
    void every_goal_and_every_scenario_is_covered_even_beyond_the_budget() {
        add(1, 10, "a", "b");
        add(Scenario.SWARM, 2, new Observation(900, null, true, true, hits(1, "goal"), Map.of(), Map.of()));
        add(Scenario.CALM, 3, new Observation(900, null, true, true, Map.of(), Map.of(), Map.of()));

        assertThat(select(10)).containsExactly(2L, 3L);
    }

    @Test
    void seed_beyond_the_budget_is_dropped_if_later_choices_cover_its_goals() {
        add(Scenario.SWARM, 1, new Observation(10, null, true, true, hits(1, "goal"), Map.of(), Map.of()));
        add(Scenario.SWARM, 2, new Observation(900, null, true, true, hits(1, "goal", "later"), Map.of(), Map.of()));
        add(Scenario.SWARM, 3, new Observation(2_000, null, true, true, hits(1, "later"), Map.of(), Map.of()));

        assertThat(select(10)).containsExactly(2L);
    }

    private void add(long seed, long cost, String... features) {
        add(Scenario.SWARM, seed, new Observation(cost, null, true, true, Map.of(), hits(1, features), Map.of()));
    }

    private void add(Scenario scenario, long seed, Observation run) {
        candidates.add(table.add(scenario, seed, run));
    }

    private static Map<Feature, Integer> hits(int times, String... families) {
        Map<Feature, Integer> hits = new LinkedHashMap<>();
        List.of(families).forEach(family -> hits.put(new Feature(family, ""), times));
        return hits;
    }

    private List<Long> select(long budget) {
        return Selection.of(table, candidates, budget).stream()
                .map(candidate -> candidate.seed)
                .toList();
    }
}
