package dev.ariadne.scenarios.lab.corpus;

import com.google.common.base.Splitter;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Feature;
import dev.ariadne.scenarios.production.ProductionScenario;
import dev.ariadne.scenarios.run.RunReport;
import dev.ariadne.scenarios.run.SeedCorpus;
import dev.ariadne.scenarios.run.TestedSystem;
import dev.ariadne.sim.nemesis.Plan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The features of a seed on machines. Its run changes with the JDK and with every change of the node, but its plan does not. Most goals therefore come
 * from the plan, and rare conditions only add to a seed's value.
 */
final class MachineFeatures {
    /** An event of a store's node takes the CPU time of this many events of an event-driven scenario. */
    private static final int STORE_EVENT_COST = 16;

    /** Most events of the service on {@code Replica} are cheap polls. */
    private static final int REPLICA_EVENT_COST = 4;

    /** The store and {@code Replica} have separate code for these situations, so both must run them. */
    private static final List<String> PROGRAM_SPECIFIC = List.of("backup", "learner");

    private MachineFeatures() {}

    static long cost(RunReport run) {
        return run.counts().get(Count.EVENTS) * (isReplica(run.plan()) ? REPLICA_EVENT_COST : STORE_EVENT_COST);
    }

    private static boolean isReplica(Plan plan) {
        return plan.scenario().equals(ProductionScenario.REPLICA_NAME);
    }

    /** Returns the requests and routes that the run has used, its TLS, and the kinds of its situations. */
    static Map<Feature, Integer> goals(RunReport run) {
        Plan plan = run.plan();
        List<String> names = new ArrayList<>();
        run.situations().forEach((name, times) -> {
            if (times > 0 && (name.startsWith("request ") || name.startsWith("route "))) {
                names.add(name);
            }
        });
        if ("tls".equals(plan.knobs().get("security"))) {
            names.add(SeedCorpus.PLANNED + plan.scenario() + " with TLS");
        }
        for (List<String> words : situations(plan)) {
            String kind = words.get(1);
            names.add(SeedCorpus.PLANNED + kind);
            if (PROGRAM_SPECIFIC.contains(kind)) {
                names.add(SeedCorpus.PLANNED + kind + " in " + plan.scenario());
            }
        }
        Map<Feature, Integer> goals = new LinkedHashMap<>();
        names.forEach(name -> goals.put(new Feature(name, ""), 1));
        return goals;
    }

    /** Returns the variants and overlaps of the plan's situations. */
    static Map<Feature, Integer> choices(Plan plan) {
        Map<Feature, Integer> choices = new LinkedHashMap<>();
        for (List<String> words : situations(plan)) {
            words.stream()
                    .filter(word -> word.matches(".*=\\D+"))
                    .forEach(word -> choices.put(new Feature(words.get(1) + " " + word, ""), 1));
        }
        return choices;
    }

    private static List<List<String>> situations(Plan plan) {
        return TestedSystem.of(plan.scenario()) == TestedSystem.PRODUCTION
                ? plan.operations().stream()
                        .map(timed -> Splitter.on(' ').splitToList(timed.operation()))
                        .toList()
                : List.of();
    }
}
