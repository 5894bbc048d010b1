package dev.ariadne.scenarios.lab.corpus;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.node.NodeScenario;
import dev.ariadne.scenarios.production.ProductionScenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The scenarios whose seeds compete for one budget. */
enum Pool {
    EVENTS(4),
    MACHINES(1);

    /** The number of rounds of a {@link Survey}. */
    final int rounds;

    Pool(int rounds) {
        this.rounds = rounds;
    }

    static Pool of(PlanSource scenario) {
        return scenario instanceof Scenario ? EVENTS : MACHINES;
    }

    /** Returns the scenarios that get a seed in one turn of a survey. Their order is that of the corpus file. */
    List<PlanSource> turn() {
        if (this == EVENTS) {
            return List.of(Scenario.values());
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
