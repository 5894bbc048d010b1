package dev.ariadne.sim.harness;

import com.google.common.math.LongMath;
import dev.ariadne.sim.check.Alarms;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.nemesis.FaultWindow;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Phase;
import dev.ariadne.sim.workload.load.Reference;
import dev.ariadne.sim.workload.load.RunEffects;
import dev.ariadne.sim.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Connects the workloads to their run. */
record WorkloadHarness(Sim sim) implements Harness {
    @Override
    public World world() {
        return sim.world();
    }

    @Override
    public SimNetwork network() {
        return sim.network();
    }

    @Override
    public FaultHistory faults() {
        return sim.nemesis().history();
    }

    @Override
    public Schedule schedule() {
        return sim.simulator.schedule;
    }

    @Override
    public Alarms alarms() {
        return sim.simulator.alarms;
    }

    @Override
    public Reference reference() {
        return sim.simulator.reference;
    }

    @Override
    public RunEffects effects() {
        return sim.simulator.effects;
    }

    @Override
    public List<Machine> unobservedServersOf(Machine client) {
        List<Machine> reached = new ArrayList<>(List.of(client));
        for (int i = 0; i < reached.size(); i++) {
            Set<Integer> peers = network().peersOf(reached.get(i).id());
            for (Machine machine : machines()) {
                if (peers.contains(machine.id())
                        && Services.isServer(machine)
                        && !sim.simulator.effects.observedHosts.contains(machine.name())
                        && !reached.contains(machine)) {
                    reached.add(machine);
                }
            }
        }
        // A server that the client calls itself is the service, unless it is a database.
        Set<Integer> called = network().peersOf(client.id());
        return reached.stream()
                .skip(1)
                .filter(machine -> !called.contains(machine.id())
                        || sim.simulator.participants.bootOrder.isInfrastructure(machine))
                .toList();
    }

    @Override
    public void inconclusiveIf(BooleanSupplier condition) {
        sim.simulator.progress.doubts.add(condition);
    }

    @Override
    public void idle(Duration time) {
        ParallelRuns.timeLimitRenewal().run();
        sim.runFor(time);
    }

    @Override
    public void renewTimeLimit() {
        sim.simulator.progress.renewTimeLimit();
    }

    @Override
    public void runUnchecked(Runnable phase) {
        alarms().discardObservationsOf(() -> {
            try {
                phase.run();
            } catch (Stopped | AssertionError | RuntimeException e) {
                // The test has not requested this phase, so even its own scheduled steps must not fail the run.
            }
        });
    }

    @Override
    public List<Machine> machines() {
        return sim.simulator.added;
    }

    @Override
    public boolean isUndisturbed() {
        return faults().begun().isEmpty()
                && !schedule().heldTime().hasStalledSince(0)
                && Switches.otherFaults(sim.simulator.faults.plan).isEmpty() // the restarts of a rolling upgrade
                && !sim.simulator.machines().hasScriptedFaults();
    }

    @Override
    public boolean hasUnlistedFaults() {
        return sim.simulator.machines().hasScriptedFaults()
                || sim.simulator.faults.plan.faults().stream().anyMatch(FaultWindow::isDeploymentLine);
    }

    @Override
    public boolean faultsAreActive() {
        return sim.simulator.participants.faultsAreActive();
    }

    @Override
    public boolean requestsLightLoad() {
        return sim.simulator.faults.hasLightLoad;
    }

    @Override
    public boolean pausesRounds() {
        return sim.simulator.spec.pausesRounds();
    }

    @Override
    public boolean tolerateFailure() {
        boolean isTolerated =
                sim.simulator.spec.toleratesFailures() && alarms().settings.isOn(GenericCheck.FAILURE_WITHOUT_FAULT);
        if (isTolerated) {
            sim.simulator.faults.saveKnob(Knob.TOLERATED_FAILURES, "true");
        }
        return isTolerated;
    }

    @Override
    public OptionalInt briefTurns() {
        return sim.simulator.faults.briefTurns();
    }

    @Override
    public boolean chooses(Knob knob) {
        return sim.simulator.faults.chooses(knob);
    }

    @Override
    public boolean choosesRaces() {
        return sim.simulator.faults.choosesRaces(isUndisturbed());
    }

    @Override
    public <T> T asReference(Supplier<T> work) {
        Budget usual = sim.simulator.budget;
        long firstEvent = world().steps();
        long start = world().now();
        sim.simulator.budget = References.forLearning(usual);
        alarms().settings.mute(true);
        try {
            return work.get();
        } finally {
            alarms().settings.mute(false);
            sim.simulator.budget = new Budget(
                    LongMath.saturatedAdd(usual.events(), world().steps() - firstEvent),
                    LongMath.saturatedAdd(usual.nanos(), world().now() - start));
        }
    }

    @Override
    public void enter(Phase phase) {
        sim.simulator.progress.enter(() -> phase);
    }

    @Override
    public void announce(List<String> lines) {
        sim.simulator.progress.announce(lines);
    }

    @Override
    public void operationSucceeded() {
        sim.simulator.participants.operationSucceeded();
    }

    @Override
    public boolean poll(Duration timeout, BooleanSupplier condition) {
        sim.simulator.stopIfViolated();
        ParallelRuns.timeLimitRenewal().run(); // the limit on real time is meant for a run of the usual length
        return Waits.poll(sim, timeout, condition);
    }

    @Override
    public void awaitReady() {
        sim.simulator.participants.awaitReady();
    }

    @Override
    public long nanosLeft() {
        return sim.simulator.budget.nanos() - sim.world().now();
    }
}
