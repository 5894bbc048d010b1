package dev.ariadne.scenarios.catalog;

import com.google.common.collect.ImmutableList;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.scenarios.workload.ChangeMix;
import dev.ariadne.scenarios.workload.OperationMix;
import dev.ariadne.scenarios.workload.OperatorMix;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import dev.ariadne.sim.nemesis.FaultMix;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A named generator of plans for our key-value store. */
public enum Scenario implements PlanSource {
    /** No faults; a failure here is a bug in normal operation. */
    CALM,
    /** Messages are lost, delayed, duplicated and reordered. */
    LOSSY(FaultKind.NETWORK),
    /** Symmetric and one-way network partitions. */
    PARTITIONS(FaultKind.PARTITION, FaultKind.CUT_LINK),
    /** Processes are killed and machines lose power, at random times and during disk calls. */
    CRASHES(FaultKind.CRASH, FaultKind.CRASH_IN_CALL),
    /** Nodes are added, promoted, demoted, replaced and removed, and leadership is transferred, during partitions. */
    MEMBERS(FaultKind.PARTITION, FaultKind.CUT_LINK, FaultKind.CRASH),
    /** Leaders with a 20% slow clock serve lease reads, transfer leadership and are partitioned. */
    LEASES(FaultKind.CUT_LINK),
    /** Disks are slow and processes pause, so that followers need snapshots. */
    SLOW(FaultKind.SLOW_DISK, FaultKind.PAUSE, FaultKind.NETWORK),
    /** Arbitrary operator requests, including backups and restores, while members are down, lost or never started. */
    OPERATORS(FaultKind.PARTITION, FaultKind.CUT_LINK, FaultKind.CRASH, FaultKind.PAUSE, FaultKind.SLOW_DISK),
    /** Each seed chooses its own kinds of faults, cluster size and settings. */
    SWARM(all()),
    /** A fault-free period, then a burst of all kinds of faults. */
    CATASTROPHE(all()),
    /** Disks fail, fill up, stall, and lose or corrupt data; machines crash during writes and recovery. */
    DISK_AND_CRASH(
            FaultKind.CRASH,
            FaultKind.CRASH_IN_CALL,
            FaultKind.CRASH_IN_RECOVERY,
            FaultKind.POWER_LOSS,
            FaultKind.SYNC_FAILURE,
            FaultKind.READ_FAILURE,
            FaultKind.WRITE_FAILURE,
            FaultKind.SHORT_TRANSFER,
            FaultKind.DISK_FULL,
            FaultKind.DISK_STALL,
            FaultKind.SLOW_DISK,
            FaultKind.BIT_ROT,
            FaultKind.MISDIRECTION,
            FaultKind.WIPE),
    /** Frequent membership changes with random settings, during partitions, crashes and leader failures. */
    RECONFIGURATION(
            FaultKind.CRASH,
            FaultKind.POWER_LOSS,
            FaultKind.ROLLING_RESTART,
            FaultKind.PAUSE,
            FaultKind.PARTITION,
            FaultKind.PARTITION_SHAPE,
            FaultKind.ISOLATION,
            FaultKind.CUT_LINK,
            FaultKind.NETWORK),
    /** Some links are cut in one or both directions for nearly the whole run. */
    LONG_PARTITION(FaultKind.CRASH, FaultKind.PAUSE, FaultKind.BAD_LINK),
    /** Messages and syncs take as long as an election timeout, so leaders change often. */
    SHORT_REIGNS(
            FaultKind.BAD_LINK,
            FaultKind.CLOG,
            FaultKind.PARTITION,
            FaultKind.ISOLATION,
            FaultKind.CRASH,
            FaultKind.DISK_STALL,
            FaultKind.SLOW_DISK),
    /** Too many clients for short queues and slow disks, processors and links. */
    OVERLOAD(
            FaultKind.SLOW_DISK,
            FaultKind.DISK_STALL,
            FaultKind.SLOW_CPU,
            FaultKind.BAD_LINK,
            FaultKind.CLOG,
            FaultKind.PAUSE),
    /** Corruption may affect a majority of the disks, so only safety is checked. */
    UNRESTRICTED(all()),
    /** Leaders resend and overwrite the tail of a follower's log while its disk lags. */
    REWRITES(FaultKind.RESET, FaultKind.CRASH);

    /** Faults from which a disk does not recover. An affected node may be unavailable for the rest of the run. */
    private static final List<FaultKind> DAMAGE = List.of(FaultKind.BIT_ROT, FaultKind.MISDIRECTION, FaultKind.WIPE);

    /** One in this many seeds may corrupt disks. In {@link #UNRESTRICTED}, every seed may. */
    private static final int DAMAGED_ONE_IN = 3;

    private final ImmutableList<FaultKind> kinds;

    /**
     * Returns the fixed list of fault kinds that the scenarios use. Adding a kind would change the run that each seed
     * produces.
     */
    private static FaultKind[] all() {
        return Stream.of(FaultKind.values())
                .filter(kind -> kind.compareTo(FaultKind.CRASH_IN_RECOVERY) <= 0)
                .toArray(FaultKind[]::new);
    }

    Scenario(FaultKind... kinds) {
        this.kinds = Stream.of(kinds)
                .filter(kind -> kind != FaultKind.WALL_CLOCK) // the store's nodes never read the wall clock
                .collect(ImmutableList.toImmutableList());
    }

    @Override
    public boolean hasFaults() {
        return !kinds.isEmpty();
    }

    @Override
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** @throws IllegalArgumentException if the name is unknown; the message lists the valid names */
    public static Scenario named(String name) {
        for (Scenario scenario : values()) {
            if (scenario.text().equals(name)) {
                return scenario;
            }
        }
        throw new IllegalArgumentException("unknown scenario '" + name + "'; the scenarios are "
                + String.join(", ", Arrays.stream(values()).map(Scenario::text).toList()));
    }

    @Override
    public Plan plan(long seed) {
        return plan(seed, knobs(seed), seed);
    }

    @Override
    public Plan continuation(RunSpec spec) {
        Plan given = spec.given();
        return spec.completedWith(plan(given.seed(), Knobs.fromText(given.knobs()), spec.faultSeed())
                .faults());
    }

    /** @param faultSeed determines the faults that do not belong to particular operations */
    private Plan plan(long seed, Knobs knobs, long faultSeed) {
        long duration = knobs.nanos(Knob.DURATION_MILLIS);
        List<Integer> nodes = IntStream.rangeClosed(1, (int) (knobs.get(Knob.NODES) + knobs.get(Knob.SPARES)))
                .boxed()
                .toList();
        List<TimedFault> faults = new ArrayList<>();
        if (!kinds.isEmpty()) {
            FaultLimits limits = limits(seed, knobs);
            faults.addAll(
                    this == CATASTROPHE
                            ? Catastrophe.draw(faultSeed, nodes, limits)
                            : FaultMix.draw(faultSeed, nodes, limits));
        }
        if (this == LONG_PARTITION) {
            faults.addAll(LongPartition.draw(seed, nodes, duration));
        }
        long pause = (this == OVERLOAD ? 10_000_000L : 20_000_000L)
                << Draws.of(seed, "operations.pause").nextInt(4);
        int clients = (int) knobs.get(Knob.CLIENTS);
        List<TimedOperation> operations = new ArrayList<>(OperationMix.draw(seed, clients, duration, pause));
        if (knobs.get(Knob.LEASE) == 2) {
            operations = OperationMix.withLeases(seed, operations);
        }
        if (this == LEASES) {
            LeaseRounds rounds = LeaseRounds.draw(seed, nodes, duration);
            faults.addAll(rounds.faults());
            operations.removeIf(operation -> rounds.isQuiet(operation.at()) && !OperationMix.isRead(operation));
            operations.addAll(rounds.transfers());
        }
        if (this == REWRITES) {
            long election = knobs.get(Knob.ELECTION_TICKS) * knobs.nanos(Knob.TICK_MILLIS);
            RewriteRounds rounds = RewriteRounds.draw(seed, nodes, election, duration);
            faults.addAll(rounds.faults());
            operations.addAll(rounds.transfers());
        }
        if (knobs.get(Knob.SPARES) > 0) {
            operations.addAll(changes(seed, knobs, duration));
        }
        faults.sort(Comparator.comparingLong(TimedFault::at));
        operations.sort(Comparator.comparingLong(TimedOperation::at));
        return new Plan(text(), seed, knobs.toText(), faults, operations);
    }

    private List<TimedOperation> changes(long seed, Knobs knobs, long duration) {
        if (this == OPERATORS) {
            return OperatorMix.draw(seed, (int) (knobs.get(Knob.NODES) + knobs.get(Knob.SPARES)), duration);
        }
        long pause = (this == RECONFIGURATION ? 25_000_000L : 100_000_000L)
                << Draws.of(seed, "operator.pause").nextInt(4);
        return ChangeMix.draw(seed, (int) knobs.get(Knob.NODES), (int) knobs.get(Knob.SPARES), duration, pause);
    }

    private Knobs knobs(long seed) {
        return switch (this) {
            case CALM, LOSSY, PARTITIONS, CRASHES -> Knobs.USUAL;
            case MEMBERS -> Knobs.USUAL.with(Knob.SPARES, 3).with(Knob.READ_ANYWHERE, 1);
            case OPERATORS -> DrawnKnobs.ofOperators(seed);
            // The lease stays safe if one clock is 20% fast and another is 20% slow, because (19 - 7) / 0.8 <= 19 / 1.2
            // (in ticks).
            case LEASES ->
                Knobs.USUAL
                        .with(Knob.LEASE, 1)
                        .with(Knob.ELECTION_TICKS, 20)
                        .with(Knob.LEASE_DRIFT_TICKS, 7)
                        .with(Knob.CLIENTS, 8);
            case SLOW -> Knobs.USUAL.with(Knob.SNAPSHOT_ENTRIES, 20).with(Knob.CATCH_UP_ENTRIES, 2);
            case SWARM, CATASTROPHE, DISK_AND_CRASH, LONG_PARTITION -> DrawnKnobs.draw(seed);
            case RECONFIGURATION -> DrawnKnobs.withSpares(seed);
            case SHORT_REIGNS -> DrawnKnobs.ofShortReigns(seed);
            case REWRITES -> DrawnKnobs.ofRewrites(seed);
            case OVERLOAD -> DrawnKnobs.overloaded(seed);
            case UNRESTRICTED -> DrawnKnobs.draw(seed).with(Knob.SAFETY_ONLY, 1);
        };
    }

    /** In {@link #SWARM} and all scenarios declared after it, each seed omits some of the fault kinds. */
    private FaultLimits limits(long seed, Knobs knobs) {
        boolean lease = knobs.get(Knob.LEASE) > 0; // no lease is safe if a clock stands still
        boolean spared = Draws.of(seed, "damage").nextInt(DAMAGED_ONE_IN) > 0 && this != UNRESTRICTED;
        return new FaultLimits(
                kinds.stream()
                        .filter(kind -> !(lease && kind == FaultKind.CLOCK_JUMP))
                        .filter(kind -> !(spared && DAMAGE.contains(kind)))
                        .toList(),
                compareTo(SWARM) >= 0,
                knobs.nanos(Knob.DURATION_MILLIS),
                this == SHORT_REIGNS ? 10_000_000 : 200_000_000,
                this == SHORT_REIGNS ? 200_000_000 : 5_000_000_000L,
                this == SHORT_REIGNS ? 500_000_000 : 4_000_000_000L,
                10_000,
                List.of(KvCluster.LEADER));
    }
}
