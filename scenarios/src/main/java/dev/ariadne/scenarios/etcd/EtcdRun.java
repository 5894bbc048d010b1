package dev.ariadne.scenarios.etcd;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.scenarios.machines.CheckedWorkload;
import dev.ariadne.scenarios.machines.MachineRun;
import dev.ariadne.scenarios.machines.Polling;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.scenarios.workload.PlannedOperation;
import dev.ariadne.scenarios.workload.PlannedOperation.Kind;
import dev.ariadne.scenarios.workload.Workload;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * One run of an etcd cluster. The history is checked continuously while clients and faults run. After the faults end, all servers must
 * converge on the same keys, and the clients must be able to write and to read every key.
 */
public final class EtcdRun implements CheckedWorkload.Phases {
    /** The time that each step of the recovery may take. It allows for TCP's growing pauses between retransmissions. */
    private static final Duration RECOVERY = Duration.ofMinutes(1);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(250);
    private static final KvOperation LOCAL_KEYS =
            new KvOperation.Stale(new KvOperation.Range(Bytes.EMPTY, null, 1_000));

    private final Sim sim;
    private final Plan plan;
    private final EtcdSettings settings;
    private final Polling recovery;
    private final EtcdServers servers;
    private final CheckedWorkload clients;
    private final Workload workload;

    /** One client for each server, which reads that server's local state. */
    private final List<EtcdClient> inspectors;

    private EtcdRun(Sim sim, Plan plan, EtcdSettings settings, Counts counts) {
        this.sim = sim;
        this.plan = plan;
        this.settings = settings;
        recovery = new Polling(sim, RECOVERY, RETRY_PAUSE);
        sim.diskModel(settings.diskModel());
        Simulator.of(sim).schedule().use(settings.scheduling());
        servers = new EtcdServers(sim, settings);
        clients = new CheckedWorkload(
                sim,
                counts,
                Knobs.USUAL
                        .with(Knob.CLIENTS, settings.clients())
                        .with(Knob.OPERATION_MILLIS, EtcdClient.TIMEOUT_MILLIS),
                number -> new EtcdClient(sim, number, EtcdServers.IDS, settings.serializableReads()));
        workload = clients.workload();
        inspectors = IntStream.range(0, EtcdServers.IDS.size())
                .mapToObj(i -> new EtcdClient(sim, settings.clients() + i, List.of(EtcdServers.IDS.get(i)), true))
                .toList();
    }

    /**
     * Runs a plan.
     *
     * @param until the simulated time at which the run exceeds its budget
     * @throws IllegalArgumentException if the plan is invalid for etcd
     */
    public static MachineRun of(Plan plan, Trace trace, long until) {
        EtcdSettings settings = EtcdSettings.fromText(plan.knobs());
        plan.operations().forEach(timed -> checkOperation(timed, settings));
        return MachineRun.of(plan, trace, until, (sim, counts) -> {
            EtcdRun run = new EtcdRun(sim, plan, settings, counts);
            Simulator.of(sim).atEnd(() -> counts.add(Count.TERMS_WITH_LEADER, run.servers.termsWithLeader()));
            return run;
        });
    }

    /** Returns whether the clients can perform an operation. They have no watches, and etcd has no lease reads. */
    static boolean supports(PlannedOperation operation) {
        return operation.kind() != Kind.WATCH && operation.kind() != Kind.LEASED;
    }

    private static void checkOperation(TimedOperation timed, EtcdSettings settings) {
        PlannedOperation operation = PlannedOperation.parse(timed.operation());
        checkArgument(supports(operation), "operation '%s' is not supported for etcd", timed.operation());
        checkArgument(
                operation.client() < settings.clients(),
                "operation '%s': there are clients 0 to %s",
                timed.operation(),
                settings.clients() - 1);
    }

    @Override
    public CheckedWorkload clients() {
        return clients;
    }

    @Override
    public void runPlan() {
        sim.nemesis().resolveWith(word -> word.equals(KvCluster.LEADER) ? servers.leader() : OptionalInt.empty());
        Simulator.of(sim).faults(plan.faults());
        workload.schedule(plan.operations());
        sim.afterEveryEvent(clients::checkSoFar);
        sim.timeout(RECOVERY);
        sim.awaitReady(); // from now on, a server that exits is restarted
        long end = EtcdSettings.BEGIN_NANOS + settings.durationNanos();
        sim.runFor(Duration.ofNanos(Math.max(0, end - sim.world().now())));
    }

    @Override
    public void recover() {
        Simulator.of(sim).heal();
        sim.awaitReady();
    }

    @Override
    public void checkState() {
        awaitAgreement();
        sim.always(
                "Answers",
                recovery.until(() -> clients.allSucceed(this::readBack)),
                () -> "clients still fail " + RECOVERY.toSeconds() + " s after the servers agreed");
    }

    /** Waits until the clients are idle, and all servers have the same revision, keys and values. */
    private void awaitAgreement() {
        sim.always(
                "Answers",
                Simulator.of(sim).runUntil(workload::isIdle, RECOVERY),
                () -> "clients still have queued operations " + RECOVERY.toSeconds() + " s after the last fault");
        Outcome[] states = new Outcome[inspectors.size()];
        boolean agree = recovery.until(() -> {
            for (int i = 0; i < states.length; i++) {
                int server = i;
                inspectors.get(server).start(LOCAL_KEYS, state -> states[server] = state);
            }
            Simulator.of(sim).runUntil(() -> inspectors.stream().allMatch(EtcdClient::isIdle), RECOVERY);
            return states[0] instanceof Outcome.Done && List.of(states).stream().allMatch(states[0]::equals);
        });
        sim.always(
                "Agreement",
                agree,
                () -> "the servers' states still differ after " + RECOVERY.toSeconds() + " s: " + List.of(states));
    }

    /** Makes every client write, and reads the current key of every slot, so that the history shows a lost write. */
    private void readBack() {
        workload.readBack(plan.operations());
        workload.probe();
        Simulator.of(sim).runUntil(workload::isIdle, RECOVERY);
    }
}
