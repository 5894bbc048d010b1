package dev.ariadne.scenarios.zookeeper;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.zookeeper.PlannedCall.Kind;
import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import dev.ariadne.sim.nemesis.FaultMix;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.schedule.Scheduling;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates plans for a ZooKeeper ensemble. Each seed has its own faults, ensemble size and settings.
 *
 * @param version the ZooKeeper version
 * @param known texts of violations that runs ignore
 */
public record ZooKeeper(String version, List<String> known) implements PlanSource {
    public static final String NAME = "zookeeper";
    public static final String USUAL_VERSION = "3.9.5";

    /** The fault target that names the current leader. */
    static final String LEADER = "leader";

    /**
     * The time for which the clients use one znode. It is limited so that indeterminate operations do not accumulate
     * and slow down the check.
     */
    private static final long NODE_NANOS = 10_000_000_000L;

    /**
     * The initial period without faults. ZooKeeper does not sync its first snapshot, so faults start only after XFS,
     * the slower file system, has made that snapshot durable.
     */
    private static final int CALM_MILLIS = 70_000;

    private static final long PAUSE_NANOS = 50_000_000;
    private static final int PAUSE_OCTAVES = 5;

    /** All kinds except corruption of durable data, which ZooKeeper is not designed to survive. */
    private static final List<FaultKind> KINDS = Stream.of(FaultKind.values())
            .filter(kind -> !kind.damages() && kind.compareTo(FaultKind.HANG) <= 0)
            .toList();

    /** The kinds that the sweep tries at each step. */
    private static final List<FaultKind> SWEPT = List.of(
            FaultKind.CRASH,
            FaultKind.POWER_LOSS,
            FaultKind.PAUSE,
            FaultKind.PARTITION,
            FaultKind.RESET,
            FaultKind.SYNC_FAILURE,
            FaultKind.WRITE_FAILURE,
            FaultKind.LATE_DELIVERY);

    /** The length of the sweep's fault window. The clients of every seed are busy for longer. */
    private static final long SWEEP_WINDOW_NANOS = 15_000_000_000L;

    private static final long SWEEP_OUTAGE_NANOS = 8_000_000_000L;

    /**
     * One in this many seeds has failing syncs. A known ZooKeeper bug makes such seeds fail early, so they find no
     * other bugs. The bug is that a server continues after a failed sync with transactions that it did not log.
     */
    private static final int SYNCS_FAIL_ONE_IN = 4;

    /** @throws IllegalArgumentException if the version is malformed */
    public ZooKeeper {
        Release.checkVersion(version);
        known = List.copyOf(known);
    }

    /** Creates a source whose runs end at their first violation. */
    public ZooKeeper(String version) {
        this(version, List.of());
    }

    /** Returns the texts of the violations that a run of the plan ignores. */
    public static List<String> known(Plan plan) {
        return plan.scenario().equals(NAME) && plan.knobs().containsKey("version")
                ? EnsembleSettings.fromText(plan.knobs()).known()
                : List.of();
    }

    @Override
    public String text() {
        return NAME;
    }

    @Override
    public List<Count> counts() {
        return Count.ofMachines(Count.QUORUMS_DAMAGED);
    }

    @Override
    public List<String> situations() {
        return List.of();
    }

    @Override
    public Plan plan(long seed) {
        EnsembleSettings settings = settings(seed);
        return new Plan(NAME, seed, knobs(settings), faults(seed, settings, seed), calls(seed, settings));
    }

    @Override
    public Plan continuation(RunSpec spec) {
        EnsembleSettings settings = EnsembleSettings.fromText(spec.given().knobs());
        return spec.completedWith(faults(spec.seed(), settings, spec.faultSeed()));
    }

    /** Generates faults from {@code faultSeed}. Their kinds and rates depend on {@code seed}, so a continuation keeps them. */
    private static List<TimedFault> faults(long seed, EnsembleSettings settings, long faultSeed) {
        boolean spared = Draws.of(seed, "syncs").nextInt(SYNCS_FAIL_ONE_IN) > 0;
        FaultLimits limits = new FaultLimits(
                KINDS.stream()
                        .filter(kind -> !(spared && kind == FaultKind.SYNC_FAILURE))
                        .toList(),
                true,
                settings.end() - settings.begin(),
                spared ? 5_000_000_000L : 2_000_000_000L,
                spared ? 60_000_000_000L : 40_000_000_000L,
                20_000_000_000L,
                10_000,
                List.of(LEADER));
        return FaultMix.draw(faultSeed, servers(settings), limits.focused(seed)).stream()
                .map(timed -> new TimedFault(settings.begin() + timed.at(), timed.fault()))
                .toList();
    }

    @Override
    public Optional<FaultHistory.Window> window(Plan plan) {
        EnsembleSettings settings = EnsembleSettings.fromText(plan.knobs());
        FaultSpace space = FaultSpace.ofServers(
                SWEPT, servers(settings), settings.servers() + 1, SWEEP_WINDOW_NANOS, SWEEP_OUTAGE_NANOS);
        return Optional.of(new FaultHistory.Window(settings.begin(), space));
    }

    private static List<Integer> servers(EnsembleSettings settings) {
        return IntStream.rangeClosed(1, settings.servers()).boxed().toList();
    }

    private static SortedMap<String, String> knobs(EnsembleSettings settings) {
        SortedMap<String, String> knobs = settings.toText();
        knobs.put(Knob.SCHEDULING.label, Scheduling.RANDOM.label());
        return knobs;
    }

    private EnsembleSettings settings(long seed) {
        Draws draws = Draws.of(seed, "zookeeper.settings");
        return new EnsembleSettings(
                version,
                draws.nextInt(3) == 0 ? 5 : 3,
                2 + draws.nextInt(4),
                CALM_MILLIS,
                20_000 + draws.nextInt(60_000),
                250 << draws.nextInt(4),
                10 << draws.nextInt(8),
                draws.nextInt(4) == 0,
                known,
                DiskModel.defaultFor(Draws.of(seed, "disk.model")));
    }

    /**
     * Generates the clients' calls. Each client's mean pause is {@link #PAUSE_NANOS} times 2^n, where n is a random
     * number below {@link #PAUSE_OCTAVES}.
     */
    private static List<TimedOperation> calls(long seed, EnsembleSettings settings) {
        Draws shape = Draws.of(seed, "zookeeper.calls");
        int nodes = 1 + shape.nextInt(4);
        long pause = PAUSE_NANOS << shape.nextInt(PAUSE_OCTAVES);
        List<TimedOperation> calls = new ArrayList<>();
        for (int client = 0; client < settings.clients(); client++) {
            Draws draws = Draws.of(seed, "zookeeper.calls", client);
            int number = 0;
            for (long at = settings.begin() + draws.nextLong(2 * pause);
                    at < settings.end();
                    at += 1 + draws.nextLong(2 * pause)) {
                String node = "n" + draws.nextInt(nodes) + "-" + (at - settings.begin()) / NODE_NANOS;
                calls.add(new TimedOperation(
                        at, call(client, ++number, node, draws).toText()));
            }
        }
        calls.sort(Comparator.comparingLong(TimedOperation::at));
        return calls;
    }

    private static PlannedCall call(int client, int number, String node, Draws draws) {
        String value = "v" + client + "." + number;
        int share = draws.nextInt(100);
        if (share < 20) {
            return new PlannedCall(client, Kind.CREATE, node, value);
        } else if (share < 45) {
            return new PlannedCall(client, Kind.SET, node, value);
        } else if (share < 65) {
            return new PlannedCall(client, Kind.CAS, node, value);
        } else if (share < 70) {
            return new PlannedCall(client, Kind.DELETE, node, null);
        } else {
            return new PlannedCall(client, share < 90 ? Kind.READ : Kind.LOOK, node, null);
        }
    }
}
