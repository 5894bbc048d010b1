package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.KindInfo.Need;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.Draws;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Generates single faults for {@link Faults}, and rejects the kinds that cannot occur on the test's machines. */
final class FaultGenerator {
    private static final long STARTUP_DOWN_MAX_NANOS = 1_000_000_000;

    private Faults faults;
    private final FaultScope scope;

    FaultGenerator(Faults faults, FaultScope scope) {
        this.faults = faults;
        this.scope = scope;
    }

    /** Replaces the faults with others that differ only in further kinds. */
    void widen(Faults more) {
        faults = more;
    }

    boolean canOccur(FaultKind kind) {
        return obstacle(kind) == null;
    }

    /** @throws IllegalArgumentException if a requested fault cannot occur */
    void checkKinds() {
        checkArgument(
                !faults.names().isEmpty() || (!faults.rollouts().isEmpty() && !faults.coversStartup()),
                "Faults.of has no fault kinds. Name some, or call run() without an argument.");
        checkArgument(
                !scope.victims().isEmpty(),
                "There is no running server to inject faults into. Add one with sim.server.");
        for (FaultKind kind : faults.kinds()) {
            String obstacle = obstacle(kind);
            checkArgument(obstacle == null, "The fault kind %s cannot occur in this test: %s", kind, obstacle);
        }
        faults.custom()
                .forEach((name, custom) -> checkArgument(
                        !victimsOf(custom).isEmpty(),
                        "The fault %s cannot occur in this test: %s",
                        name,
                        custom instanceof CustomFault.OfProgram
                                ? "it needs an event-driven program. For machines, call Faults.plus."
                                : "it needs a machine. For event-driven programs, call Faults.plusOnProcess."));
    }

    private List<Integer> victimsOf(CustomFault custom) {
        if (custom instanceof CustomFault.OfOneMachine own) {
            return List.of(own.fault().machine().id());
        }
        return scope.victims().stream()
                .filter(id -> scope.programs().contains(id) == custom instanceof CustomFault.OfProgram)
                .toList();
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

    static boolean endsProcess(FaultKind kind) {
        return KindInfo.of(kind).need() == Need.SERVER;
    }

    /** Returns the plan lines of one fault that begins at the given time, in order of time. */
    List<TimedFault> generate(String name, long at, Draws draws) {
        return generate(name, at, outage(draws), OptionalInt.empty(), draws);
    }

    /** @param preferred the victim, if the fault has a single victim and can hit that node */
    List<TimedFault> generate(String name, long at, long nanos, OptionalInt preferred, Draws draws) {
        CustomFault custom = faults.custom().get(name);
        if (custom != null) {
            List<Integer> nodes = narrowed(victimsOf(custom), preferred);
            int node = custom instanceof CustomFault.OfOneMachine ? nodes.get(0) : RandomFault.any(nodes, draws);
            return List.of(new TimedFault(at, new Fault.Custom(name, node, nanos)));
        }
        FaultKind kind = FaultKind.valueOf(name);
        List<Integer> victims = endsProcess(kind) ? crashable() : scope.victims();
        if (kind != FaultKind.POWER_LOSS && kind != FaultKind.ROLLING_RESTART) {
            victims = narrowed(victims, preferred);
        }
        FaultLimits limits = FaultLimits.upTo(Long.MAX_VALUE)
                .lasting(Duration.ofNanos(nanos))
                .withTargets(List.copyOf(faults.roles().keySet()));
        RandomFault random = new RandomFault(victims, scope.all(), limits, /* outageOctaves= */ 1, at, draws);
        // Servers that exit are restarted anyway.
        return FaultFamilies.of(kind).generateInWindow(kind, scope, random).stream()
                .filter(timed -> !(timed.fault() instanceof Fault.Restart))
                .toList();
    }

    private static List<Integer> narrowed(List<Integer> nodes, OptionalInt preferred) {
        return preferred.isPresent() && nodes.contains(preferred.getAsInt()) ? List.of(preferred.getAsInt()) : nodes;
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
        if (faults.custom().containsKey(name)) {
            return aimedAt(node, name, draws);
        }
        return switch (FaultKind.valueOf(name)) {
            case CRASH, CRASH_IN_CALL, CRASH_IN_RECOVERY -> new Fault.Crash(node, RandomFault.crash(draws), down);
            case POWER_LOSS -> new Fault.Crash(node, Crash.POWER_FAILURE, down);
            case KILL, ROLLING_RESTART -> new Fault.Crash(node, Crash.PROCESS_KILL, down);
            default -> aimedAt(node, name, draws);
        };
    }

    private Fault aimedAt(int node, String name, Draws draws) {
        // A custom fault for event-driven programs cannot hit the starting machine.
        FaultGenerator one = faults.custom().get(name) instanceof CustomFault.OfProgram
                ? this
                : new FaultGenerator(faults, scope.aimedAt(node));
        return FaultCounts.principal(name, one.generate(name, 0, draws)).fault();
    }

    /** Half of the outages have a uniformly random length up to the limit, so that they can outlast timeouts. The other outages are mostly short. */
    long outage(Draws draws) {
        long limit = faults.outageMaxNanos() >>> (draws.nextBoolean() ? 0 : draws.nextInt(1, 10));
        return 1 + draws.nextLong(limit);
    }

    List<Integer> crashable() {
        return scope.victims().stream().filter(scope.servers()::contains).toList();
    }
}
