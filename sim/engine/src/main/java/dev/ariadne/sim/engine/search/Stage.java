package dev.ariadne.sim.engine.search;

import java.util.List;

/** The parts of a round of the {@link Sweep}, the most important first. */
public enum Stage {
    EFFECTS("one fault at each commit, file change, response and call to another service"),
    OTHER_FAULTS("the other kinds of faults at those points"),
    OTHER_STEPS("faults at the remaining steps and machines"),
    COMBINATIONS("other durations, and combinations of faults");

    public final String description;

    Stage(String description) {
        this.description = description;
    }

    public int number() {
        return List.of(values()).indexOf(this) + 1;
    }
}
