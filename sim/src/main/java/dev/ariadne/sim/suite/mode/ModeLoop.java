package dev.ariadne.sim.suite.mode;

import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.suite.run.Examination;
import dev.ariadne.sim.suite.run.Mode;
import dev.ariadne.sim.suite.summary.Endpoint;
import java.util.List;

/** The runs that one {@link Mode} performs before and after the verdicts. */
public interface ModeLoop {
    /** @param faults the name of each injected fault that has had an effect */
    record Coverage(List<String> faults, List<Endpoint> endpoints) {}

    static ModeLoop of(Examination examination) {
        return switch (examination.settings.mode) {
            case OFF, SEEDS, FAST -> examination::runSeeds;
            case HUNT, REPRODUCE -> new Hunt(examination);
            case FAULTS -> new FaultSweep(examination);
            case REQUESTS -> new RequestSearch(examination);
        };
    }

    /** Performs the runs on which the verdicts rest. */
    void collectEvidence();

    /** Looks for bugs of the main code with the tests that have passed on a machine, and adds the findings to the outcomes of those tests. */
    default Coverage search(List<SelectedTest> passed) {
        return new Coverage(List.of(), List.of());
    }
}
