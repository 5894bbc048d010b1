package dev.ariadne.scenarios.production;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.production.ProductionSettings.Commands;
import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import dev.ariadne.sim.nemesis.FaultMix;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.schedule.Scheduling;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Generates the plans of the scenarios {@code production} and {@code production-replica}. Consecutive seeds cycle through the themes, so that a
 * short batch has all of them. The parameters and the overlaps of a theme's situations are random.
 */
public record ProductionScenario(String text) implements PlanSource {
    public static final String STORE_NAME = "production";
    public static final String REPLICA_NAME = "production-replica";

    /** This many consecutive seeds have every theme. */
    public static final int THEMES = Theme.values().length;

    private static final long SECOND = 1_000_000_000L;

    /** The founders have usually elected a leader by this time. */
    private static final long BURST_START = 2 * SECOND;

    private static final long BURST_NANOS = 7 * SECOND;

    private static final List<FaultKind> BURST_KINDS = List.of(
            FaultKind.CRASH,
            FaultKind.CRASH_IN_CALL,
            FaultKind.POWER_LOSS,
            FaultKind.PAUSE,
            FaultKind.PARTITION,
            FaultKind.PARTITION_SHAPE,
            FaultKind.CUT_LINK,
            FaultKind.CLOG,
            FaultKind.RESET,
            FaultKind.BAD_LINK,
            FaultKind.SYNC_FAILURE,
            FaultKind.DISK_FULL,
            FaultKind.DISK_STALL);

    public ProductionScenario {
        checkArgument(text.equals(STORE_NAME) || text.equals(REPLICA_NAME), "unknown scenario '%s'", text);
    }

    @Override
    public List<Count> counts() {
        return Count.ofMachines(
                Count.OPERATIONS_REFUSED,
                Count.SNAPSHOTS_INSTALLED,
                Count.MEMBERSHIP_CHANGES,
                Count.CLUSTERS_REPLACED,
                Count.FAIL_STOPS);
    }

    @Override
    public List<String> situations() {
        return Stream.of(Condition.values()).map(Parameters::word).toList();
    }

    @Override
    public Plan plan(long seed) {
        Draws draws = Draws.of(seed, text + ".plan");
        Theme theme = List.of(Theme.values()).get(Math.floorMod(seed - 1, THEMES));
        boolean hasBurst = theme.hasBurst();
        int nodes = theme.nodes(draws);
        Draws replicaDraws = Draws.of(seed, "production.replica");
        ProductionSettings settings = new ProductionSettings(
                nodes,
                theme.grows(draws) ? 1 : nodes,
                theme.snapshotEntries(draws),
                1024 >> (2 * draws.nextInt(3)),
                replicaDraws.nextInt(theme == Theme.OUTAGES ? 2 : 3) == 0 ? Commands.SUBMIT : Commands.EXECUTE,
                theme == Theme.SESSIONS
                        ? 16
                        : theme == Theme.MEMBERS && text.equals(REPLICA_NAME) && replicaDraws.nextBoolean() ? 3 : 1_000,
                ProductionSettings.Switch.ON,
                ProductionSettings.Switch.ON,
                DiskModel.defaultFor(Draws.of(seed, "disk.model")),
                Scheduling.RANDOM,
                ClientSettings.generate(seed, text.equals(STORE_NAME)));

        List<String> situations = theme.generate(text.equals(STORE_NAME), nodes, draws);
        return new Plan(
                text,
                seed,
                settings.toText(),
                hasBurst ? burst(settings, draws) : List.of(),
                Stream.concat(situations.stream(), settings.clients().situations(seed, settings.sessions()))
                        .map(line -> new TimedOperation(0, line))
                        .toList());
    }

    /** Returns short faults of the ordinary kinds. Some aim at the leader, whose pending requests are the hardest to get right. */
    private static List<TimedFault> burst(ProductionSettings settings, Draws draws) {
        FaultLimits limits =
                new FaultLimits(BURST_KINDS, true, BURST_NANOS, 3 * SECOND, 15 * SECOND, 3 * SECOND, 0, List.of());
        List<TimedFault> faults = new ArrayList<>(FaultMix.draw(draws.nextLong(), settings.machines(), limits));
        for (int i = 0; i < 2; i++) {
            long nanos = draws.nextLong(SECOND, 3 * SECOND);
            Fault fault = switch (draws.nextInt(4)) {
                case 0 -> new Fault.StopTarget(KvCluster.LEADER, nanos);
                case 1 -> new Fault.Pause(1 + draws.nextInt(settings.nodes()), nanos);
                default -> new Fault.Isolate(KvCluster.LEADER, nanos);
            };
            faults.add(new TimedFault(draws.nextLong(BURST_NANOS), fault));
        }
        // The readers' requests overlap only on a node whose responses from the leader are late.
        LinkQuality late = Deployment.latency(draws.nextLong(SECOND / 5, SECOND / 2));
        long lateFrom = draws.nextLong(BURST_NANOS / 2);
        for (int machine : settings.machines()) {
            if (machine != Load.FIRST_FOCUS) {
                faults.add(
                        new TimedFault(lateFrom, new Fault.BadLink(machine, Load.FIRST_FOCUS, late, BURST_NANOS / 2)));
            }
        }
        return faults.stream()
                .map(timed -> new TimedFault(BURST_START + timed.at(), timed.fault()))
                .sorted(Comparator.comparingLong(TimedFault::at))
                .toList();
    }
}
