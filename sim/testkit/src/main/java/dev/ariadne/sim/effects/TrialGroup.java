package dev.ariadne.sim.effects;

import java.util.List;
import java.util.function.Function;

/** Several trials of one order, which should have equal results. */
record TrialGroup(List<Trial> trials) {
    Trial first() {
        return trials.get(0);
    }

    boolean agreesOn(Function<Trial, Counts> result) {
        return trials.stream().map(result).distinct().count() == 1;
    }
}
