package dev.ariadne.scenarios.production;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.CheckedWorkload;
import dev.ariadne.scenarios.machines.MachineRun;
import dev.ariadne.scenarios.machines.store.FaultTimeline;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Response;
import dev.ariadne.scenarios.production.Load.Intensity;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;

/**
 * One run of a production scenario. The plan's faults come first. Its situations follow in order, each no earlier than its planned time. Finally,
 * the cluster must be healthy, the clients read their keys back, and all members must have the same state.
 */
public final class ProductionRun implements CheckedWorkload.Phases {
    private final Plan plan;
    private final FaultTimeline faults;
    private final Deployment cluster;

    private ProductionRun(Plan plan, FaultTimeline faults, Deployment cluster) {
        this.plan = plan;
        this.faults = faults;
        this.cluster = cluster;
    }

    /**
     * Runs a plan.
     *
     * @param until the simulated time at which the run exceeds its budget
     * @throws IllegalArgumentException if the plan is invalid for this scenario
     */
    public static MachineRun of(Plan plan, Trace trace, long until) {
        return of(plan, trace, until, new HandoverComparison(() -> withoutHandover(plan)));
    }

    private static List<HandoverComparison.Service> withoutHandover(Plan plan) {
        HandoverComparison reference = new HandoverComparison(List::of);
        of(plan.withKnob(ProductionSettings.HANDOVER, "off"), new Trace(), Long.MAX_VALUE, reference);
        return reference.measured();
    }

    private static MachineRun of(Plan plan, Trace trace, long until, HandoverComparison handovers) {
        ProductionSettings settings = ProductionSettings.fromText(plan.knobs());
        plan.operations().forEach(timed -> Situation.parse(timed.operation()));
        checkArgument(
                plan.faults().isEmpty() || settings.founders() == settings.nodes(),
                "a plan with faults must start all its nodes at once; remove the knob founders");
        FaultTimeline faults = new FaultTimeline(plan.faults(), settings.machines());
        return MachineRun.of(plan, trace, until, (sim, counts) -> {
            sim.diskModel(settings.diskModel());
            Simulator.of(sim).schedule().use(settings.scheduling());
            boolean runsStore = plan.scenario().equals(ProductionScenario.STORE_NAME);
            Deployment cluster = new Deployment(sim, runsStore, settings, faults, handovers, counts);
            cluster.recipes.found(settings.machines().stream()
                    .map(machine -> cluster.newMachine())
                    .toList());
            Simulator.of(sim).faults(plan.faults());
            return new ProductionRun(plan, faults, cluster);
        });
    }

    private boolean isMonitored() {
        return cluster.settings.monitor() == ProductionSettings.Switch.ON;
    }

    @Override
    public CheckedWorkload clients() {
        return cluster.load.checked();
    }

    @Override
    public void runPlan() {
        if (isMonitored()) {
            new Monitor(cluster).scheduleNext();
        }
        if (!plan.faults().isEmpty()) {
            cluster.load.use(Intensity.MANY_READERS);
            cluster.runUntil(faults.end());
            cluster.members.forEach(node -> cluster.diskOf(node).clear());
            ServiceLevel.whenHealthy(cluster);
            cluster.reached(Condition.RECOVERED_FROM_BURST, true);
        }
        cluster.load.use(Intensity.LIGHT);
        cluster.recipes.grow();
        cluster.reached(Condition.GROWN_FROM_ONE_NODE, cluster.settings.founders() == 1);
        for (TimedOperation timed : plan.operations()) {
            cluster.runUntil(timed.at());
            cluster.recipes.grow();
            Situation.parse(timed.operation()).perform(cluster);
            cluster.load.use(Intensity.LIGHT);
        }
        if (cluster.now() == 0) {
            // Shrinking can remove all faults and situations, and no machine has booted then.
            cluster.leader();
        }
    }

    @Override
    public void recover() {
        cluster.interference.changeTo(Overlap.NONE);
        ServiceLevel.whenHealthy(cluster);
        cluster.load.use(Intensity.PAUSED);
    }

    @Override
    public void checkState() {
        cluster.await(() -> clients().allSucceed(this::readBack), () -> "the clients cannot read their keys");
        checkAgreement();
        if (isMonitored()) {
            new IdleAudit(cluster).check();
        }
    }

    private void readBack() {
        cluster.load.readBack();
        cluster.sim.runFor(Deployment.RETRY_PAUSE);
        cluster.await(clients().workload()::isIdle, () -> "the clients' operations do not end");
    }

    private void checkAgreement() {
        List<List<Response>> states = new ArrayList<>();
        List<Bytes> keys = new ArrayList<>(cluster.load.keys());
        keys.add(Bytes.utf8(Registers.DIGEST_KEY));
        long start = cluster.now();
        do {
            cluster.check(
                    "Agreement",
                    cluster.since(start).compareTo(Deployment.STEP_MAX) < 0,
                    () -> "the members have different values for " + keys + ": " + states);
            states.clear();
            cluster.sim.runFor(Deployment.RETRY_PAUSE);
            for (Server node : cluster.members) {
                states.add(keys.stream()
                        .map(key -> cluster.get(node, "/v1/kv/" + key.toUtf8() + "?consistency=stale"))
                        .toList());
            }
        } while (states.stream().distinct().count() > 1);
        cluster.members.forEach(cluster.ballast::check);
    }
}
