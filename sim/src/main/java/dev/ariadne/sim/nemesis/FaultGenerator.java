package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.KindInfo.Need;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.Draws;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Generates single faults for {@link Faults}, and rejects the kinds that cannot occur on the test's machines. */
final class FaultGenerator {
    private static final long STARTUP_DOWN_MAX_NANOS = 1_000_000_000;

    private final Faults faults;
    private final FaultScope scope;

    FaultGenerator(Faults faults, FaultScope scope) {
        this.faults = faults;
        this.scope = scope;
        checkArgument(
                !faults.names().isEmpty() || (!faults.rollouts().isEmpty() && !faults.coversStartup()),
                "Faults.of has no fault kinds. Name some, or call sim.run() without faults.");
        checkArgument(
                !scope.victims().isEmpty(),
                "There is no running server to inject faults into. Add one with sim.server.");
        for (FaultKind kind : faults.kinds()) {
            String obstacle = obstacle(kind);
            checkArgument(obstacle == null, "The fault kind %s cannot occur in this test: %s", kind, obstacle);
        }
    }

    private @Nullable String obstacle(FaultKind kind) {
        Need need = KindInfo.of(kind).need();
        if (need == Need.SCENARIO) {
            return "sim.run starts faults only after the servers are ready. Use CRASH instead.";
        } else if (need == Need.SERVER && crashable().isEmpty()) {
            return "Faults.on names only clients, which cannot be restarted. Name a server.";
        } else if (need == Need.ROLE && faults.roles().isEmpty()) {
            return "it needs a role to isolate. Call Faults.targeting, or use PARTITION.";
        } else if ((need == Need.ROLE || need == Need.TWO_SERVERS)
                && scope.servers().size() < 2) {
            return "it needs at least two servers. Use PARTITION to separate a server from its clients.";
        } else if (need.includesLink() && scope.all().size() < 2) {
            return "it needs a link between two machines. Add a client or another server.";
        }
        return null;
    }

    private static boolean endsProcess(FaultKind kind) {
        return KindInfo.of(kind).need() == Need.SERVER;
    }

    /** Returns the plan lines of one fault that begins at the given time, in order of time. */
    List<TimedFault> generate(String name, long at, Draws draws) {
        long nanos = outage(draws);
        Faults.CustomFault custom = faults.custom().get(name);
        if (custom != null) {
            Machine only = custom.machine();
            int node = only == null ? any(scope.victims(), draws) : only.id();
            return List.of(new TimedFault(at, new Fault.Custom(name, node, nanos)));
        }
        FaultKind kind = FaultKind.valueOf(name);
        List<Integer> victims = endsProcess(kind) ? crashable() : scope.victims();
        return switch (kind) {
            case PARTITION -> List.of(new TimedFault(at, partition(any(victims, draws), nanos, draws)));
            case STOP -> List.of(new TimedFault(at, new Fault.Stop(any(victims, draws), nanos)));
            case CRASH_IN_RECOVERY -> crashInRecovery(any(victims, draws), at, nanos, draws);
            case POWER_LOSS -> powerLoss(at, nanos);
            case ROLLING_RESTART ->
                crashes(victims, Crash.PROCESS_KILL, at, 2 * nanos / victims.size(), nanos / victims.size());
            case PARTITION_SHAPE -> fromMix(kind, scope.servers(), at, nanos, draws);
            default -> fromMix(kind, victims, at, nanos, draws);
        };
    }

    /** Returns a fault for a server that is starting. Crashes are preferred, because they leave a migration half done. */
    Fault duringStartup(int node, Draws draws) {
        List<String> crashes = faults.kinds().stream()
                .filter(FaultGenerator::endsProcess)
                .map(FaultKind::name)
                .toList();
        List<String> names = crashes.isEmpty() || draws.nextInt(4) == 0 ? faults.names() : crashes;
        String name = names.get(draws.nextInt(names.size()));
        long down = 1 + draws.nextLong(Math.min(faults.outageMaxNanos(), STARTUP_DOWN_MAX_NANOS));
        return switch (faults.custom().containsKey(name) ? "custom" : name) {
            case "CRASH", "CRASH_IN_CALL", "CRASH_IN_RECOVERY" -> new Fault.Crash(node, FaultMix.crash(draws), down);
            case "POWER_LOSS" -> new Fault.Crash(node, Crash.POWER_FAILURE, down);
            case "KILL", "ROLLING_RESTART" -> new Fault.Crash(node, Crash.PROCESS_KILL, down);
            default -> {
                FaultScope one = new FaultScope(scope.servers(), scope.clients(), List.of(node), scope.exposed());
                yield FaultCounts.principal(name, new FaultGenerator(faults, one).generate(name, 0, draws))
                        .fault();
            }
        };
    }

    private List<TimedFault> powerLoss(long at, long nanos) {
        return scope.coversAll(crashable())
                ? List.of(new TimedFault(at, new Fault.PowerLoss(nanos)))
                : crashes(crashable(), Crash.POWER_FAILURE, at, 0, nanos);
    }

    /** Half of the outages have a uniformly random length up to the limit, so that they can outlast timeouts. The other outages are mostly short. */
    private long outage(Draws draws) {
        long limit = faults.outageMaxNanos() >>> (draws.nextBoolean() ? 0 : draws.nextInt(1, 10));
        return 1 + draws.nextLong(limit);
    }

    private List<TimedFault> fromMix(FaultKind kind, List<Integer> nodes, long at, long nanos, Draws draws) {
        FaultLimits limits = FaultLimits.upTo(Long.MAX_VALUE)
                .lasting(Duration.ofNanos(nanos))
                .withTargets(List.copyOf(faults.roles().keySet()));
        // Servers that exit are restarted anyway.
        return FaultMix.single(kind, nodes, scope.all(), limits, at, draws).stream()
                .filter(timed -> !(timed.fault() instanceof Fault.Restart))
                .toList();
    }

    /**
     * Separates some victims, including the given one, from the other servers. Each client either joins one side or keeps its links to both sides. The second case
     * matters because a stale leader is detectable only if a client can still reach it.
     */
    private Fault partition(int first, long nanos, Draws draws) {
        List<Integer> others =
                scope.servers().stream().filter(id -> id != first).toList();
        int second = any(
                others.isEmpty()
                        ? scope.all().stream().filter(id -> id != first).toList()
                        : others,
                draws);
        List<List<Integer>> sides = List.of(new ArrayList<>(List.of(first)), new ArrayList<>(List.of(second)));
        for (int id : scope.all()) {
            int side = draws.nextInt(scope.servers().contains(id) ? 2 : 4);
            if (id != first && id != second && side < 2) {
                boolean mayBeCutOff =
                        scope.victims().contains(id) || scope.clients().contains(id);
                sides.get(mayBeCutOff ? side : 1).add(id);
            }
        }
        return new Fault.Partition(
                sides.stream().map(side -> side.stream().sorted().toList()).toList(), nanos);
    }

    /** A machine recovers on its own threads after the boot, so the second crash waits for a disk call that follows the restart. */
    private static List<TimedFault> crashInRecovery(int node, long at, long nanos, Draws draws) {
        return List.of(
                new TimedFault(at, new Fault.Crash(node, FaultMix.crash(draws), nanos)),
                new TimedFault(at + nanos, FaultMix.crashInCall(node, nanos, draws)));
    }

    private static List<TimedFault> crashes(List<Integer> nodes, Crash kind, long at, long stepNanos, long downNanos) {
        return Stream.iterate(0, index -> index < nodes.size(), index -> index + 1)
                .map(index ->
                        new TimedFault(at + index * stepNanos, new Fault.Crash(nodes.get(index), kind, downNanos)))
                .toList();
    }

    List<Integer> crashable() {
        return scope.victims().stream().filter(scope.servers()::contains).toList();
    }

    private static int any(List<Integer> nodes, Draws draws) {
        return nodes.get(draws.nextInt(nodes.size()));
    }
}
