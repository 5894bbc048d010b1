package dev.ariadne.sim.engine.search;

import dev.ariadne.sim.nemesis.FaultHistory.Window;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.schedule.StepVisits;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the sends and file changes that the sweep's runs have passed, but at which no shard plans a fault. */
public final class OmittedSteps {
    private final Map<String, Omitted> candidates = new LinkedHashMap<>();
    private final Set<String> planned = new LinkedHashSet<>();

    /** The reason why a step gets no fault. The results file contains these names. */
    public enum Reason {
        AFTER_WINDOW,
        BEFORE_WINDOW,
        SPARED_MACHINE,
        NO_SUITABLE_FAULT,
        OTHER_RUNS,
        SIMILAR_QUERY,
    }

    /** @param machine the name of the first machine that has passed the step */
    public record Omitted(Step step, Reason reason, String machine) {}

    OmittedSteps() {}

    void planned(Step step) {
        planned.add(step.id());
        planned.add(callersOf(step));
    }

    /** Returns the ID without the number of a repetition, which the steps outside the windows lack. */
    private static String callersOf(Step step) {
        int dot = step.id().indexOf('.');
        return dot < 0 ? step.id() : step.id().substring(0, dot);
    }

    void add(Survey run) {
        List<Window> windows = run.faults().windows();
        if (windows.isEmpty()) {
            return;
        }
        Set<String> watched = new LinkedHashSet<>();
        for (StepVisits visits : run.schedule().steps().visits()) {
            if (visits.window() < windows.size() && isSendOrChange(visits)) {
                watched.add(callersOf(visits.step()));
                add(visits, reasonIn(windows.get(visits.window()), visits), run);
            }
        }
        for (StepVisits visits : run.inventory().allSteps().visits()) {
            int machine = visits.machine();
            Optional<Window> first = windows.stream()
                    .filter(window -> window.space().victims().contains(machine))
                    .findFirst();
            if (!isSendOrChange(visits) || watched.contains(visits.step().id())) {
                continue;
            }
            if (first.isPresent()) {
                boolean isEarly = Collections.max(visits.times()) <= first.get().from();
                add(visits, isEarly ? Reason.BEFORE_WINDOW : Reason.AFTER_WINDOW, run);
            } else if (run.inventory().isServer(machine) || visits.step().isDisk()) {
                // The remaining steps are the requests with which a test prepares and checks its servers.
                add(visits, Reason.SPARED_MACHINE, run);
            }
        }
    }

    private static boolean isSendOrChange(StepVisits visits) {
        return !visits.step().isDisk() || visits.hasEffect();
    }

    private static Reason reasonIn(Window window, StepVisits visits) {
        FaultSpace space = window.space();
        if (Collections.max(visits.times()) < window.from()) {
            return Reason.BEFORE_WINDOW;
        } else if (visits.times().get(0) - window.from() >= space.timing().window()) {
            return Reason.AFTER_WINDOW;
        } else if (TrialFinder.choicesAt(visits, space, space.timing().outage()).isEmpty()) {
            return space.victims().contains(visits.machine()) ? Reason.NO_SUITABLE_FAULT : Reason.SPARED_MACHINE;
        }
        return visits.hasEffect() ? Reason.OTHER_RUNS : Reason.SIMILAR_QUERY;
    }

    private void add(StepVisits visits, Reason reason, Survey run) {
        candidates.putIfAbsent(
                visits.step().id(),
                new Omitted(visits.step(), reason, run.inventory().nameOf(visits.machine())));
    }

    List<Omitted> report() {
        return candidates.values().stream()
                .filter(each -> !planned.contains(each.step.id()))
                .toList();
    }

    void restore(SavedTables tables) {
        for (List<String> row : tables.rows("omitted")) {
            Step step = SavedTables.stepOf(row.get(0));
            candidates.putIfAbsent(step.id(), new Omitted(step, Reason.valueOf(row.get(1)), row.get(2)));
        }
    }

    void save(SavedTables tables) {
        report().forEach(each ->
                tables.add("omitted", List.of(SavedTables.fieldOf(each.step), each.reason, each.machine)));
    }
}
