package dev.ariadne.scenarios.lab.corpus;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.node.NodeScenario;
import dev.ariadne.scenarios.production.ProductionScenario;
import dev.ariadne.scenarios.steps.StepScenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The scenarios whose seeds compete for one budget. */
enum Pool {
    EVENTS(4),
    MACHINES(1);

    /** The seeds of {@code steps} in one turn. They take about as long as one seed of each timed scenario. */
    private static final int STEP_SEEDS = 30;

    /** The number of rounds of a {@link Survey}. */
    final int rounds;

    Pool(int rounds) {
        this.rounds = rounds;
    }

    Pool other() {
        return this == EVENTS ? MACHINES : EVENTS;
    }

    /** Returns the scenarios that get a seed in one turn of a survey. Their order is that of the corpus file. */
    List<PlanSource> turn() {
        if (this == EVENTS) {
            List<PlanSource> turn = new ArrayList<>(Collections.nCopies(STEP_SEEDS, StepScenario.STORE));
            turn.addAll(Collections.nCopies(STEP_SEEDS / 3, StepScenario.REPLICA));
            turn.addAll(List.of(Scenario.values()));
            return turn;
        }
        List<PlanSource> turn = new ArrayList<>(List.of(new NodeScenario()));
        for (String name : List.of(ProductionScenario.STORE_NAME, ProductionScenario.REPLICA_NAME)) {
            turn.addAll(Collections.nCopies(ProductionScenario.THEMES, new ProductionScenario(name)));
        }
        return turn;
    }

    int seedsMin() {
        return rounds * turn().size();
    }
}
