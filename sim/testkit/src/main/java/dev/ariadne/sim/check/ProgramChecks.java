package dev.ariadne.sim.check;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.MachineListener;
import dev.ariadne.sim.machine.ProcessListener;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.machine.Services;
import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Applies the generic checks to the machines of one run. Each process gets its own {@link ProcessAlarms}. */
@Internal
public final class ProgramChecks implements MachineListener {
    final Checks checks;
    final SwallowedAssertions swallowed = new SwallowedAssertions();
    final ListMultimap<Integer, Resources.Activities> activities = LinkedListMultimap.create();
    boolean hasWorkload;
    private final BooleanSupplier isUndisturbed;

    /** @param isUndisturbed returns whether the run has had no fault at all */
    public ProgramChecks(Checks checks, BooleanSupplier isUndisturbed) {
        this.checks = checks;
        this.isUndisturbed = isUndisturbed;
    }

    public static ProgramChecks of(Machine machine) {
        return (ProgramChecks) Services.listenerOf(machine);
    }

    public void addWorkload() {
        hasWorkload = true;
    }

    @Override
    public ProcessListener started(RunningProcess process) {
        return new ProcessAlarms(this, process);
    }

    @Override
    public void restarts(Machine server, int status, boolean hasReadiness, boolean hasFailedStart) {
        String exit = server.name() + " exited with status " + status;
        String restart = exit + " and was restarted.";
        checks.alarms().remarks.note(restart);
        // Without a workload, a server may be a stub that serves one client and then returns.
        if (isUndisturbed.getAsBoolean() && !hasFailedStart && (status != 0 || (hasWorkload && hasReadiness))) {
            Alarm alarm = new Alarm(exit + ", although no fault had happened.");
            checks.alarms().raise(GenericCheck.FAILURE_WITHOUT_FAULT, alarm);
        }
    }

    @Override
    public void differs(String description) {
        checks.alarms().remarks.limit(description);
    }

    /** Must be called when the run has ended, even with a violation. */
    public void reportSwallowedAssertion() {
        swallowed.report(checks.alarms());
    }

    /** Drops the references to the programs' objects. */
    public void close() {
        activities.clear();
    }
}
