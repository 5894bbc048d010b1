package dev.ariadne.scenarios.etcd;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.workload.OperationMix;
import dev.ariadne.scenarios.workload.PlannedOperation;
import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import dev.ariadne.sim.nemesis.FaultMix;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.schedule.Scheduling;
import dev.ariadne.sim.world.Draws;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Generates plans for an etcd cluster. A seed has the same faults and operations with both kinds of reads.
 *
 * @param serializableReads whether the clients request serializable reads, which the checker should reject
 */
public record Etcd(boolean serializableReads) implements PlanSource {
    public static final String NAME = "etcd";
    public static final String SERIALIZABLE_NAME = "etcd-serializable";

    private static final int DURATION_MILLIS = 8_000;

    /** All kinds except corruption of durable data, from which etcd recovers only with the help of an operator. */
    private static final List<FaultKind> KINDS = Stream.of(FaultKind.values())
            .filter(kind -> !kind.damages() && kind.compareTo(FaultKind.HANG) <= 0)
            .toList();

    /** Returns why this computer cannot run etcd on a machine. The result is empty if it can. */
    public static Optional<String> whyUnavailable() {
        return Linux.whyUnavailable(EtcdServers.PROGRAM);
    }

    @Override
    public String text() {
        return serializableReads ? SERIALIZABLE_NAME : NAME;
    }

    @Override
    public List<Count> counts() {
        return Count.ofMachines(Count.OPERATIONS_REFUSED);
    }

    @Override
    public List<String> situations() {
        return List.of();
    }

    @Override
    public Plan plan(long seed) {
        Draws draws = Draws.of(seed, "etcd.settings");
        EtcdSettings settings = new EtcdSettings(
                3 + draws.nextInt(2),
                DURATION_MILLIS,
                10 << draws.nextInt(5),
                draws.nextBoolean(),
                serializableReads,
                DiskModel.defaultFor(Draws.of(seed, "disk.model")),
                Scheduling.RANDOM);
        long pauseNanos = draws.nextLong(200_000_000, 400_000_000);
        List<TimedOperation> operations =
                OperationMix.draw(seed, settings.clients(), settings.durationNanos(), pauseNanos).stream()
                        .filter(timed -> EtcdRun.supports(PlannedOperation.parse(timed.operation())))
                        .map(timed -> new TimedOperation(EtcdSettings.BEGIN_NANOS + timed.at(), timed.operation()))
                        .toList();
        return new Plan(text(), seed, settings.toText(), faults(seed, settings), operations);
    }

    @Override
    public Plan continuation(RunSpec spec) {
        Plan given = spec.given();
        return spec.completedWith(faults(spec.faultSeed(), EtcdSettings.fromText(given.knobs())));
    }

    /** Generates faults less often than for our own store, because etcd's election timeout is longer. */
    private static List<TimedFault> faults(long seed, EtcdSettings settings) {
        FaultLimits limits = new FaultLimits(
                KINDS,
                true,
                settings.durationNanos(),
                4_000_000_000L,
                30_000_000_000L,
                4_000_000_000L,
                10_000,
                List.of(KvCluster.LEADER));
        return FaultMix.draw(seed, EtcdServers.IDS, limits).stream()
                .map(timed -> new TimedFault(EtcdSettings.BEGIN_NANOS + timed.at(), timed.fault()))
                .toList();
    }
}
