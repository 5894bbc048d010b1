package dev.ariadne.sim.workload;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.Streams;
import dev.ariadne.sim.check.ProgramChecks;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.schedule.DenseSchedule;
import dev.ariadne.sim.workload.checks.Aftermath;
import dev.ariadne.sim.workload.checks.CapacityProbe;
import dev.ariadne.sim.workload.checks.CheckedLoad;
import dev.ariadne.sim.workload.checks.IdleInspection;
import dev.ariadne.sim.workload.checks.Recovery;
import dev.ariadne.sim.workload.checks.RecoveryConfirmation;
import dev.ariadne.sim.workload.checks.SuccessRate;
import dev.ariadne.sim.workload.checks.Symptoms;
import dev.ariadne.sim.workload.load.ClientRounds;
import dev.ariadne.sim.workload.load.EffectsReference;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.workload.load.LoadCheck;
import dev.ariadne.sim.workload.load.Phase;
import dev.ariadne.sim.workload.load.Turns;
import dev.ariadne.sim.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Leads the workloads of a run through the phases of one {@code Sim.run}. The test's thread calls the methods, in the order of their declaration. */
@Internal
public final class Workloads {
    /** Recovery is checked at this interval, because the check reads all recent operations. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    /** The rounds of a dense run end early after this many events or this time, so that costly operations do not make the run much dearer than others. */
    private static final long DENSE_EVENTS_MAX = 100_000;

    private static final Duration DENSE_TIME_MAX = Duration.ofMinutes(10);

    private final Aftermath aftermath;
    private final Harness harness;

    /** The workloads of the next or the current {@code Sim.run}. */
    private final List<WorkloadRun> current = new ArrayList<>();

    private final List<WorkloadRun> all = new ArrayList<>();
    private final List<SuccessRate> successRates = new ArrayList<>();

    /** The loads of the current {@code Sim.run}, once they have started. */
    private List<Load> loads = List.of();

    public Workloads(Harness harness) {
        this.harness = harness;
        aftermath = new Aftermath(harness, () -> count(true) + count(false));
    }

    /** @param install makes the machine run the given code, as a client or as a server */
    public Workload add(
            String name, Machine machine, Workload.Setup setup, boolean isEmbedded, Consumer<Task> install) {
        WorkloadRun run = new WorkloadRun(new Workload(name, machine, setup), isEmbedded, harness, aftermath);
        install.accept(run::runOnMachine);
        if (isEmbedded) {
            Services.notReadyWhile(machine, () -> !run.isOpen());
        }
        ProgramChecks.of(machine).addWorkload();
        current.add(run);
        all.add(run);
        return run.workload;
    }

    /** Returns the names of the workloads that have not run yet. */
    public List<String> names() {
        return current.stream().map(run -> run.workload.name).toList();
    }

    /** Returns the machines of the workloads that are clients. */
    public List<Machine> clients() {
        return current.stream()
                .filter(run -> !run.isEmbedded)
                .map(run -> run.workload.machine)
                .toList();
    }

    public List<SuccessRate> successRates() {
        return successRates;
    }

    public boolean hasAny() {
        return !all.isEmpty();
    }

    public boolean hasEmbedded() {
        return current.stream().anyMatch(run -> run.isEmbedded);
    }

    public boolean hasLightLoad() {
        return loadsOf(all).stream().anyMatch(Load::isLight);
    }

    public boolean areOpen() {
        return current.stream().allMatch(WorkloadRun::isOpen);
    }

    private static List<Load> loadsOf(List<WorkloadRun> runs) {
        return runs.stream().filter(WorkloadRun::hasLoad).map(WorkloadRun::load).toList();
    }

    private List<WorkloadRun> checkingEffects() {
        return current.stream().filter(run -> run.workload.checksEffects()).toList();
    }

    /** Returns whether any workload so far checks its effects. */
    public boolean checkEffects() {
        return all.stream().anyMatch(run -> run.workload.checksEffects());
    }

    /**
     * Performs the learning run if necessary. If the servers have not started yet, they can reuse the classes of that run.
     *
     * @return whether this run learns the effects itself instead, and therefore must have no faults
     */
    public boolean learnEffects() {
        checkState(
                checkingEffects().size() <= 1,
                "Only one workload of a sim.run can check its effects, but %s do. Join their requests in one script, which can have several URLs.",
                checkingEffects().size());
        if (harness.effects().reference instanceof EffectsReference.Checking checking) {
            for (WorkloadRun run : checkingEffects()) {
                if (CheckedLoad.learnsEffects(harness)) {
                    return true;
                }
                var unused = checking.learned().apply(run.workload.name);
            }
        }
        return false;
    }

    /** Prepares the check of effects, and returns whether this run has had its races, which replace its faults. */
    public boolean prepareEffects(List<Machine> restartable) {
        boolean hasRaced = false;
        for (WorkloadRun run : checkingEffects()) {
            Optional<CheckedLoad> effects = run.prepareEffects(restartable);
            hasRaced = effects.isPresent() && harness.choosesRaces();
            if (hasRaced) {
                effects.get().race();
            }
        }
        return hasRaced;
    }

    public void start() {
        loads = loadsOf(current);
        loads.forEach(Load::start);
        harness.briefTurns().ifPresent(turns -> loadsOf(checkingEffects()).forEach(load -> load.limitTurns(turns)));
    }

    /** Returns the turns of the latest load that checks its effects. */
    public Optional<Turns> turnsOfCheckedLoad() {
        return Streams.findLast(all.stream().filter(run -> run.workload.checksEffects() && run.hasLoad()))
                .map(run -> run.load().turns());
    }

    /** Returns whether all workloads so far allow dense runs. */
    public boolean allowDenseRuns() {
        return all.stream().allMatch(run -> run.workload.allowsDenseRuns);
    }

    /** Waits until the loads and the other clients have ended the rounds of a dense run, or have used the given events or simulated nanoseconds. */
    public void awaitDenseRounds(DenseSchedule dense, List<ClientRounds> others, long eventsMax, long nanosMax) {
        World world = harness.world();
        long lastEvent = world.steps() + Math.min(eventsMax, DENSE_EVENTS_MAX);
        long end = world.now() + Math.min(nanosMax, DENSE_TIME_MAX.toNanos());
        BooleanSupplier isOver = () -> (loads.stream().noneMatch(Load::hasDenseRoundsLeft)
                        && others.stream().noneMatch(ClientRounds::hasRoundsLeft))
                || world.steps() >= lastEvent
                || world.now() >= end;
        boolean hasAdvanced = true;
        while (hasAdvanced && !isOver.getAsBoolean()) {
            int round = dense.round();
            long waitStart = world.now();
            hasAdvanced =
                    harness.poll(Recovery.ENDLESS.dividedBy(2), () -> dense.round() > round || isOver.getAsBoolean())
                            || others.stream().anyMatch(rounds -> rounds.latestStart() > waitStart);
        }
        harness.schedule().calm();
        dense.endRounds();
        others.forEach(ClientRounds::end);
        pause("the other operations of its round ended");
    }

    /** Runs the phases after the faults, and ends the workloads. The servers must be ready. */
    public void finish(String event) {
        if (loads.isEmpty()) {
            return;
        }
        harness.enter(Phase.of("recovery"));
        if (harness.briefTurns().isPresent() && !checkingEffects().isEmpty()) {
            finishBriefly(event);
        } else {
            checkRecovery(event);
        }
        if (!harness.reference().isBeingMeasured()) {
            notifyChecks(LoadCheck::loadEnded);
            current.forEach(WorkloadRun::checkFinally);
        }
        reopenEmbedded();
        current.clear();
        loads = List.of();
    }

    /** Each thread runs one more operation, because a service may complete its interrupted work only when it gets another request. */
    private void finishBriefly(String event) {
        long now = harness.world().now();
        loads.forEach(Load::resume);
        harness.poll(Recovery.ENDLESS, () -> loads.stream().allMatch(load -> load.hasEveryThreadWorkedSince(now)));
        pause(event);
    }

    private void checkRecovery(String event) {
        boolean isReference = harness.reference().isBeingMeasured();

        List<RecoveryConfirmation> confirmations = new ArrayList<>();
        if (harness.schedule().dense().isEmpty()) {
            recover(event)
                    .forEach(recovery ->
                            confirmations.add(recovery.confirmation(workloadOf(recovery.load()).confirmingOperations)));
        } else if (!harness.isUndisturbed() || loads.stream().anyMatch(load -> load.lastFailure() != null)) {
            // Otherwise, further operations could only repair the damage before the test checks the final state.
            loads.forEach(Load::resume);
            recover(event);
        }

        confirmations.forEach(RecoveryConfirmation::runSeries);
        boolean isPaused = pause(event);
        confirmations.forEach(RecoveryConfirmation::reportGap);
        for (Load load : loads) {
            if (isReference) {
                Recovery.measure(load);
            }
            if (isPaused && workloadOf(load).probesCapacity) {
                CapacityProbe.run(load);
                isPaused = pause("the probe of its capacity began");
            }
        }
        IdleInspection idle = new IdleInspection(harness, aftermath);
        if (isPaused && idle.isDue()) {
            idle.run();
            aftermath.beforeRestart(
                    current.stream().flatMap(WorkloadRun::restartedAtEnd).toList(), loads);
            loads.forEach(Load::resume);
            recover("a minute without operations");
            pause("a minute without operations");
        }
    }

    private void notifyChecks(Consumer<LoadCheck> event) {
        loads.forEach(load -> load.notifyChecks(event));
    }

    private Workload workloadOf(Load load) {
        return current.get(loads.indexOf(load)).workload;
    }

    /** Returns the recoveries that have met their limits. */
    private List<Recovery> recover(String event) {
        if (harness.reference().isBeingMeasured()) {
            harness.poll(Duration.ofSeconds(2), () -> false);
            return List.of();
        }
        List<Recovery> recoveries =
                new ArrayList<>(loads.stream().map(Recovery::new).toList());
        List<Runnable> tasks =
                current.stream().flatMap(WorkloadRun::beginRecovery).toList();
        // A server that exits just after it has become ready would otherwise boot hundreds of times.
        harness.machines().forEach(machine -> Services.setRestartBackoff(machine, true));
        while (recoveries.stream().filter(Recovery::isDecided).count() < recoveries.size()) {
            // The loads can have different limits.
            recoveries.stream().filter(Recovery::isOverdue).forEach(recovery -> recovery.check(event));
            recoveries.removeIf(Recovery::isOverdue);
            harness.poll(CHECK_INTERVAL, () -> false);
            tasks.forEach(Runnable::run);
        }
        recoveries.forEach(recovery -> recovery.check(event));
        harness.machines().forEach(machine -> Services.setRestartBackoff(machine, false));
        recoveries.removeIf(Recovery::isOverdue);
        recoveries.forEach(recovery -> successRates.add(recovery.successRate()));
        return recoveries;
    }

    /** Stops the loads, and returns whether all their operations have ended. */
    private boolean pause(String event) {
        loads.forEach(Load::pause);
        harness.poll(Recovery.ENDLESS, () -> loads.stream().allMatch(this::isIdleOrEndless));
        for (Load load : loads) {
            load.oldestCall().ifPresent(call -> Recovery.raiseEndless(load, call, "minutes after " + event));
        }
        return loads.stream().allMatch(load -> load.oldestCall().isEmpty());
    }

    private boolean isIdleOrEndless(Load load) {
        return load.oldestCall()
                .filter(call -> harness.world().now() - call.start() < Recovery.ENDLESS.toNanos())
                .isEmpty();
    }

    /** The damage of a disk error often stays hidden while a process has its data in memory, so each embedded store is opened once more. */
    private void reopenEmbedded() {
        for (Load load : loads) {
            if (load.settings().isEmbedded()) {
                Services.discard(load.machine());
                load.machine().start();
            }
        }
        harness.awaitReady();
    }

    /** Raises the alarms that wait for the end of the test. */
    public void testEnded() {
        aftermath.report(loadsOf(all));
        loadsOf(all).forEach(load -> load.notifyChecks(LoadCheck::testEnded));
    }

    /** Returns the operations that a failure concerns. The predicate selects the IDs that its message disputes. */
    public List<Symptoms.Symptom> symptoms(Predicate<String> isDisputed) {
        return all.stream().flatMap(run -> run.symptoms(isDisputed)).toList();
    }

    /** Returns the number of operations of all workloads that have succeeded or failed. */
    public long count(boolean isSuccess) {
        return loadsOf(all).stream()
                .map(load -> load.outcomes().share(0, Long.MAX_VALUE))
                .mapToLong(share -> isSuccess ? share.successes() : share.all() - share.successes())
                .sum();
    }
}
