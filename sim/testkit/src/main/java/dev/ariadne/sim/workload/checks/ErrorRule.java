package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.check.Gap;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultReach;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.schedule.HeldTime;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.workload.load.Call;
import dev.ariadne.sim.workload.load.Failure;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.workload.load.LoadCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the rule that an error needs a fault that can explain it, to the failed operations of one load. Times are nanoseconds.
 *
 * <p>A fault can make an operation fail if it {@linkplain FaultReach reaches} the workload, and its effects last until the system has recovered.
 */
public final class ErrorRule implements LoadCheck {
    private final Load load;
    private final Harness harness;
    private final HeldTime held;
    private final SilentClient silence;

    /** Whether holds have made an operation time out. That can break a connection, like any other fault. */
    private boolean hasForcedTimeout;

    /** The failures long after the last fault. They are findings only if the load recovers. */
    private final List<Failure> lateFailures = new ArrayList<>();

    /** A machine that is down cannot connect, so the reach of a fault is known only at the end. */
    private final List<Excused> afterFaults = new ArrayList<>();

    private @Nullable Failure firstInSilence;

    /** The operations of dense rounds that have failed with a declared exception, and those that have succeeded. */
    private int declaredInRounds;

    private int successesInRounds;

    /** A failure, and the recent faults of which one must explain it. */
    private record Excused(Failure failure, List<Fault> faults) {}

    public ErrorRule(Load load) {
        this.load = load;
        harness = load.harness();
        silence = new SilentClient(load, harness);
        held = harness.schedule().heldTime();
    }

    @Override
    public void operationEnded(Call call, @Nullable Throwable thrown, boolean counts) {
        if (thrown == null) {
            successesInRounds += load.hasDenseRoundsLeft() ? 1 : 0;
            silence.succeeded(call);
        }
    }

    @Override
    public void operationFailed(Call call, Failure failure, boolean needsCause) {
        if (!needsCause) {
            declaredInRounds += load.hasDenseRoundsLeft() && load.settings().expects(failure.thrown()) ? 1 : 0;
            return;
        }

        hasForcedTimeout |= held.hasForcedTimeoutSince(call.start());
        long recoveryNanos = Math.max(
                Recovery.LIMIT.toNanos(), load.settings().recoveryLimit().toNanos());
        if (hasForcedTimeout || hasFaultSince(call.start() - recoveryNanos)) {
            if (!hasForcedTimeout && !held.hasStalledSince(0) && !harness.hasUnlistedFaults()) {
                List<Fault> faults = faultsSince(call.start() - recoveryNanos).toList();
                if (afterFaults.isEmpty() || !faults.containsAll(afterFaults.get(afterFaults.size() - 1).faults)) {
                    afterFaults.add(new Excused(failure, faults));
                }
                firstInSilence = firstInSilence == null && silence.isShownBy(call) ? failure : firstInSilence;
            }
        } else if (hasFaultSince(0)) {
            lateFailures.add(failure);
        } else {
            unexplained(failure, "No fault can explain that.");
        }
    }

    @Override
    public void loadEnded() {
        if (declaredInRounds > successesInRounds && harness.isUndisturbed()) {
            String text = "Most operations of " + load.name()
                    + " fail with a declared exception in the dense runs, so those runs check little";
            harness.alarms().remarks.add(new Gap(Gap.Kind.LIMIT, text));
        }
        if (!load.isBroken()) {
            lateFailures.forEach(failure ->
                    unexplained(failure, "No fault can explain that, because the last one had ended minutes earlier."));
        }
    }

    /** Reports the failures that have followed faults which cannot have caused them. */
    @Override
    public void testEnded() {
        if (load.isBroken()) {
            return;
        }
        Optional<Excused> unrelated = firstUnreached();

        if (unrelated.isPresent()) {
            unexplained(
                    unrelated.get().failure,
                    "No fault can explain that, because the recent faults hit no machine or link that " + load.name()
                            + " depends on.");
        } else if (firstInSilence != null) {
            unexplained(
                    firstInSilence,
                    "No fault can explain that at " + Quantities.seconds(firstInSilence.at()) + ", because "
                            + load.name() + " had reconnected, and then sent nothing for seconds.");
        }
    }

    /** Returns the first failure that none of its faults can reach through messages, or through shared variables. */
    private Optional<Excused> firstUnreached() {
        if (afterFaults.isEmpty()) {
            return Optional.empty();
        }
        FaultReach reach = new FaultReach(harness.network(), load.machine(), harness.machines());
        return afterFaults.stream()
                .filter(each -> each.faults.stream().noneMatch(reach::includes))
                .findFirst();
    }

    private void unexplained(Failure failure, String reason) {
        if (load.mayBeDueToPace(failure.text())) {
            return;
        }
        LoadAlarms.raiseAt(
                harness,
                failure,
                GenericCheck.FAILURE_WITHOUT_FAULT,
                "The operation " + failure.id() + " failed with " + failure.text() + "\n" + reason
                        + LoadAlarms.DECLARE);
    }

    private boolean hasFaultSince(long time) {
        return held.hasStalledSince(time)
                || harness.hasUnlistedFaults()
                || faultsSince(time).findAny().isPresent();
    }

    private Stream<Fault> faultsSince(long time) {
        return harness.faults().begun().stream()
                .filter(begun ->
                        begun.end() >= time || FaultVariants.isPermanent(FaultVariants.immediate(begun.fault())))
                .map(begun -> begun.fault());
    }
}
