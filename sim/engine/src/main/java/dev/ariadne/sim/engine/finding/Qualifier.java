package dev.ariadne.sim.engine.finding;

import java.util.Locale;

/** A word that may follow a finding's ID in the {@link AcceptedFile}. {@code -Dsim.accept} writes only {@link #AFTER_FAULTS}. */
public enum Qualifier {
    /** The entry covers only the occurrences after a fault. The same symptom without any fault is probably another bug. */
    AFTER_FAULTS,
    /** A run that ends at the finding counts as complete. */
    ENDS_EVERY_RUN,
    /** The test may pass without a completed operation, if every run shows the finding. */
    FAILS_EVERY_OPERATION;

    /** Returns the sentence that suggests this qualifier for a finding, with a leading space. */
    public String advice(Finding finding) {
        return " To let the test pass nevertheless, write " + this + " after the ID " + finding.id + " in "
                + AcceptedFile.NAME + ".";
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
