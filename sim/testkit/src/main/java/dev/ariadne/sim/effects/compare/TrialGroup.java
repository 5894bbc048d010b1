package dev.ariadne.sim.effects.compare;

import dev.ariadne.sim.effects.rows.Counts;
import java.util.List;
import java.util.function.Function;

/** Several trials of one order, which should have equal results. */
public record TrialGroup(List<Trial> trials) {
    Trial first() {
        return trials.get(0);
    }

    public boolean agreesOn(Function<Trial, Counts> result) {
        return trials.stream().map(result).distinct().count() == 1;
    }
}
