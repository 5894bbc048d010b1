package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.workload.load.Harness;
import java.time.Duration;

/** Lets the system idle, and then compares the {@linkplain Aftermath resources} of each process with those of the reference run. */
public final class IdleInspection {
    private static final Duration IDLE = Duration.ofSeconds(65);

    private final Harness harness;
    private final Aftermath aftermath;

    public IdleInspection(Harness harness, Aftermath aftermath) {
        this.aftermath = aftermath;
        this.harness = harness;
    }

    public boolean isDue() {
        return harness.reference().isBeingMeasured()
                || harness.alarms().settings.isRequested(GenericCheck.LEAK)
                || harness.chooses(Knob.IDLE_INSPECTION)
                || (harness.nanosLeft() >= 2 * (IDLE.toNanos() + Recovery.LIMIT.toNanos()) && aftermath.hasSurplus());
    }

    public void run() {
        if (harness.reference().isBeingMeasured()) {
            aftermath.measure(); // a pool may shrink later in another run
        }
        harness.poll(IDLE, () -> false);
        aftermath.compareIdleSystem();
        for (Machine machine : harness.machines()) {
            if (RunningProcess.of(machine)
                    .filter(process -> !process.isInfrastructure())
                    .isPresent()) {
                aftermath.compareFiles(machine);
            }
        }
    }
}
