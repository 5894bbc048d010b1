package dev.ariadne.sim.harness;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.check.Observation;
import dev.ariadne.sim.machine.DeadlockError;
import dev.ariadne.sim.machine.Failures;
import dev.ariadne.sim.machine.Machines;
import dev.ariadne.sim.world.Frames;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Links a run that has ended at a deadlock with a repetition that ignores the cycles that version 0.7.0 did not see, and therefore shows the symptoms of that deadlock. */
@Internal
public final class PastDeadlock {
    private static final List<String> OF_WAITS = List.of(
            Waits.SERVER_NOT_READY,
            Waits.UNFINISHED_CLIENT,
            TestMachine.ENDS,
            FailureType.BUDGET.label,
            GenericCheck.RECOVERY.title,
            GenericCheck.CAPACITY.title,
            GenericCheck.TIME_LIMIT.title,
            GenericCheck.UNFINISHED_OPERATION.title);

    private boolean ignoresCycles;
    private @Nullable Sim repetition;

    /** Makes this run such a repetition. Must be called before the test adds a machine. */
    public void ignoreCycles() {
        ignoresCycles = true;
    }

    void applyTo(Machines machines) {
        if (ignoresCycles) {
            machines.reportOnlyCyclesOfLocks();
        }
    }

    public void setRepetition(Sim ended) {
        repetition = ended;
    }

    /** Returns whether a failure says that a wait has not ended. Any other failure, such as a wrong value, may be unrelated to a deadlock. */
    public static boolean isSymptom(Sim run, Observation seen) {
        Machines machines = run.simulator.machines;
        return OF_WAITS.contains(seen.violation().check())
                || (machines != null && machines.followsTimeout(seen.where()))
                || Failures.chain(seen.where()).stream().anyMatch(PastDeadlock::isOfWait);
    }

    private static boolean isOfWait(Throwable thrown) {
        return thrown instanceof DeadlockError
                || Frames.isA(thrown, "java.util.concurrent.TimeoutException")
                || thrown instanceof SocketTimeoutException
                || Frames.isA(thrown, "java.net.http.HttpTimeoutException")
                || Frames.isA(thrown, "org.awaitility.core.ConditionTimeoutException")
                || Stream.of(thrown.getStackTrace())
                        .limit(1)
                        .anyMatch(frame -> frame.getClassName().equals(Waits.class.getName()));
    }

    public Optional<Sim> repetition() {
        return Optional.ofNullable(repetition);
    }
}
