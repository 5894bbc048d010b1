package dev.ariadne.sim.workload;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.check.Tolerated;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultReach;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.schedule.HeldTime;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.thread.Stacks;
import dev.ariadne.sim.workload.Load.Call;
import dev.ariadne.sim.workload.Load.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the rule that an error needs a fault that can explain it, to the failed and the late operations of one load. Times are nanoseconds.
 *
 * <p>A fault can make an operation fail if it {@linkplain FaultReach reaches} the workload, and its effects last until the system has recovered. Only a
 * fault or a hold on the workload's own machine can delay a timeout, and only for as long as it lasts.
 */
final class ErrorRule {
    /** Many timers check their deadlines only every 100 ms. */
    private static final long TIMER_SLACK = TimeUnit.MILLISECONDS.toNanos(250);

    private static final String DECLARE = "\nIf the failure is intended, declare it with Workload.expecting.";
    private static final String LOWER_LOAD =
            "\nIf the service limits its rate, lower the load with Workload.threads or Workload.every.";

    private final Load load;
    private final Harness harness;
    private final HeldTime held;
    final HeldTime heldLocally;
    final SilentClient silence;

    /** Whether holds have made an operation time out. That can break a connection, like any other fault. */
    private boolean hasForcedTimeout;

    /** The first failure that preceded all faults of a run at the usual pace. */
    private @Nullable Failure unprovoked;

    /** The failures long after the last fault. They are findings only if the load recovers. */
    private final List<Failure> lateFailures = new ArrayList<>();

    /** A machine that is down cannot connect, so the reach of a fault is known only at the end. */
    private final List<Excused> afterFaults = new ArrayList<>();

    private @Nullable Failure firstInSilence;

    /** The operations that have raised an alarm because they were still running after their limit. */
    private final Set<String> overdue = new TreeSet<>();

    /** A failure, and the recent faults of which one must explain it. */
    private record Excused(Failure failure, List<Fault> faults) {}

    ErrorRule(Load load, Harness harness) {
        this.load = load;
        this.harness = harness;
        silence = new SilentClient(load, harness);
        held = harness.schedule().heldTime();
        heldLocally = harness.schedule().sitesOf(load.workload.machine.id()).heldTime;
    }

    /** Checks an ordinary failure that the test has not declared. */
    void failed(Call call, Failure failure) {
        if (unprovoked == null
                && harness.isUndisturbed()
                && harness.schedule().dense().isEmpty()) {
            unprovoked = failure;
        }
        hasForcedTimeout |= held.hasForcedTimeoutSince(call.start());
        long recoveryNanos = Math.max(Recovery.LIMIT.toNanos(), load.workload.recoveryLimit.toNanos());
        if (hasForcedTimeout || hasFaultSince(call.start() - recoveryNanos)) {
            if (!hasForcedTimeout && !held.hasStalledSince(0) && !harness.hasUnlistedFaults()) {
                List<Fault> faults = faultsSince(call.start() - recoveryNanos).toList();
                if (afterFaults.isEmpty() || !faults.containsAll(afterFaults.get(afterFaults.size() - 1).faults)) {
                    afterFaults.add(new Excused(failure, faults));
                }
                firstInSilence = firstInSilence == null && silence.isShownBy(call) ? failure : firstInSilence;
            }
        } else if (hasFaultSince(0) && harness.alarms().mergesFindings()) {
            lateFailures.add(failure);
        } else {
            unexplained(failure, "No fault can explain that.");
        }
    }

    /** Must be called when the load has ended. */
    void reportLateFailures() {
        if (!load.isBroken) {
            lateFailures.forEach(failure ->
                    unexplained(failure, "No fault can explain that, because the last one had ended minutes earlier."));
        }
    }

    /** Reports the failures that have followed faults which cannot have caused them. Must be called when the test has reached its end. */
    void reportUnrelatedFailures() {
        if (load.isBroken) {
            return;
        }
        Optional<Excused> unrelated = firstUnreached(harness.machines());
        if (unrelated.isEmpty()) {
            firstUnreached(List.of()).ifPresent(each -> listFailureWithSharedVariable(each.failure));
        }
        if (unrelated.isPresent()) {
            unexplained(
                    unrelated.get().failure,
                    "No fault can explain that, because the recent faults hit no machine or link that "
                            + load.workload.name + " depends on.");
        } else if (firstInSilence != null) {
            unexplained(
                    firstInSilence,
                    "No fault can explain that at " + Quantities.seconds(firstInSilence.at()) + ", because "
                            + load.workload.name + " had reconnected, and then sent nothing for seconds.");
        }
    }

    /** Returns the first failure that none of its faults can reach through messages, or through the variables of the given machines. */
    private Optional<Excused> firstUnreached(List<Machine> sharing) {
        if (afterFaults.isEmpty()) {
            return Optional.empty();
        }
        FaultReach reach = new FaultReach(harness.network(), load.workload.machine, sharing);
        return afterFaults.stream()
                .filter(each -> each.faults.stream().noneMatch(reach::includes))
                .findFirst();
    }

    /** The clients may only write the variable, as in a list of results. The fault would then not explain the failure. */
    private void listFailureWithSharedVariable(Failure failure) {
        Services.tolerate(
                load.workload.machine,
                new Tolerated(
                        Tolerated.Kind.SHARED_VARIABLE,
                        "shared variable of " + load.workload.name,
                        "A fault can explain the failure of " + failure.id()
                                + " only through a variable that two clients share: " + failure.text()));
    }

    private void unexplained(Failure failure, String reason) {
        suspect(failure, "The operation " + failure.id() + " failed with " + failure.text() + "\n" + reason + DECLARE);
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

    /** Must be called when a recovery has accepted failures because the reference run has some too. */
    void failsWithoutFaults(Failure failure, long successesPerMille) {
        boolean isDeclared = !load.workload.expected.isEmpty();
        suspect(
                failure,
                "Only " + successesPerMille / 10 + "% of the operations of " + load.workload.name
                        + " succeed without faults" + (isDeclared ? ", so the test checks little" : "")
                        + ". One failed with " + failure.text() + (isDeclared ? LOWER_LOAD : DECLARE));
    }

    private void suspect(Failure failure, String detail) {
        harness.alarms()
                .suspect(GenericCheck.FAILURE_WITHOUT_FAULT, detail, Stacks.of(failure.thrown()), failure.thrown());
    }

    /** A failure that depends on the schedule is certain enough to fail a test that is not strict. Only the test's thread may call this. */
    void compareWithReference() {
        Failure failure = unprovoked;
        if (failure != null
                && harness.alarms().fails(GenericCheck.FAILURE_WITHOUT_FAULT)
                && Recovery.usualPerMille(load, harness).orElse(0) == 1_000) {
            load.raiseAt(
                    failure,
                    GenericCheck.FAILURE_WITHOUT_FAULT,
                    "The operation " + failure.id() + " failed at " + Quantities.seconds(failure.at())
                            + ", before any fault, with " + failure.text()
                            + "\nNo operation fails in the reference run, whose threads are not held.");
        }
    }

    /** Raises an alarm if an operation that begins now is still running well after its limit. */
    void limitTime(Call call, Duration limit, BooleanSupplier isRunning) {
        long tolerated = limit.toNanos() + Math.max(TimeUnit.SECONDS.toNanos(1), limit.toNanos() / 10);
        LongSupplier left = () -> tolerated
                - elapsed(call)
                + excused(call)
                + (harness.schedule().dense().isPresent() ? heldDuring(call) : 0);
        harness.world().schedule(harness.world().now() + Math.max(left.getAsLong(), TIMER_SLACK), () -> {
            if (!isRunning.getAsBoolean()) {
                return;
            } else if (left.getAsLong() > 0) {
                limitTime(call, limit, isRunning);
            } else {
                overdue.add(call.id());
                load.raiseAt(call, GenericCheck.TIME_LIMIT, "has been running for " + describeExcess(call, limit));
            }
        });
    }

    /** Checks the duration of an operation that has just ended. */
    void ended(Call call, Duration limit, @Nullable Throwable thrown) {
        boolean isReported = overdue.remove(call.id()) && harness.alarms().mergesFindings();
        if (!isReported && elapsed(call) - heldDuring(call) - excused(call) > limit.toNanos() + TIMER_SLACK) {
            harness.alarms()
                    .suspect(
                            GenericCheck.TIME_LIMIT,
                            "The operation " + call.id() + " ended after " + describeExcess(call, limit),
                            thrown == null ? new StackTraceElement[0] : Stacks.of(thrown),
                            thrown);
        }
    }

    private String describeExcess(Call call, Duration limit) {
        return elapsed(call) / 1_000_000 + " ms, but its limit is " + limit.toMillis() + " ms."
                + (excused(call) > 0
                        ? " Faults of its machine explain at most " + excused(call) / 1_000_000 + " ms."
                        : "")
                + (heldLocally.hasStalledSince(call.start())
                        ? " Stalled threads explain at most " + heldDuring(call) / 1_000_000 + " ms."
                        : "");
    }

    private long elapsed(Call call) {
        return harness.world().now() - call.start();
    }

    private long heldDuring(Call call) {
        return heldLocally.nanos() - call.heldBefore();
    }

    /** Returns the part of an operation's duration that faults of the workload's own machine, such as a pause, can explain. */
    private long excused(Call call) {
        return harness.faults()
                .possibleDelay(
                        load.workload.machine.id(),
                        call.start(),
                        harness.world().now());
    }
}
