package dev.ariadne.sim.check;

import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.MachineFailure;
import dev.ariadne.sim.machine.TestProcess;
import java.util.List;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Separates the checks of several tests that share one process. */
@Internal
public final class TestBoundary {
    private TestBoundary() {}

    /** Removes and returns the observations of the test that has just ended on a machine. The checks then start afresh for the next test. */
    public static List<Observation> takeObservations(Machine machine) {
        ProgramChecks run = ProgramChecks.of(machine);
        Alarms alarms = run.checks.alarms();
        for (MachineFailure failure : TestProcess.takeFailures(machine)) {
            alarms.survive(
                    FailureType.UNCAUGHT.label,
                    String.valueOf(failure.getMessage()),
                    Objects.requireNonNull(failure.getCause()));
        }
        run.reportSwallowedAssertion();
        run.swallowed.forget();
        for (Resources.Activities each : run.activities.values()) {
            each.tasks().forget();
            each.threads().forget();
        }
        return alarms.takeSurvived();
    }
}
