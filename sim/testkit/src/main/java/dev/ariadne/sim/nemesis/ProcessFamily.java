package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.nemesis.FaultDescription.crashOf;
import static dev.ariadne.sim.nemesis.FaultDescription.lasting;
import static dev.ariadne.sim.nemesis.FaultDescription.restart;
import static dev.ariadne.sim.nemesis.KindInfo.Need.NOTHING;
import static dev.ariadne.sim.nemesis.KindInfo.Need.SCENARIO;
import static dev.ariadne.sim.nemesis.KindInfo.Need.SERVER;
import static dev.ariadne.sim.nemesis.KindInfo.Place.CHANGE;
import static dev.ariadne.sim.nemesis.KindInfo.Place.SEND;
import static dev.ariadne.sim.nemesis.KindInfo.Usual.ALWAYS;
import static dev.ariadne.sim.nemesis.KindInfo.Usual.NEVER;
import static dev.ariadne.sim.nemesis.KindInfo.Usual.WITH_FILES;
import static dev.ariadne.sim.nemesis.KindInfo.Usual.WITH_PEERS;
import static dev.ariadne.sim.nemesis.KindInfo.row;
import static dev.ariadne.sim.nemesis.StepFaults.EARLY;
import static dev.ariadne.sim.nemesis.StepFaults.FIRST;
import static dev.ariadne.sim.nemesis.StepFaults.LAST;
import static dev.ariadne.sim.nemesis.StepFaults.LATE;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.FaultVariants.Group;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.schedule.StepVisits;
import dev.ariadne.sim.world.Draws;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** The faults that end, suspend or slow a process, and the custom faults of a test. {@link ProcessNemesis} and {@link CustomNemesis} inject them. */
final class ProcessFamily implements FaultFamily {
    @Override
    public List<KindInfo> kinds() {
        return List.of(
                row(FaultKind.CRASH, "Kills a process, or cuts its power.", SERVER, ALWAYS, SEND, CHANGE),
                row(FaultKind.STOP, "Stops a process gracefully.", SERVER, WITH_PEERS, SEND),
                row(FaultKind.PAUSE, "Suspends a process.", NOTHING, WITH_PEERS, SEND, CHANGE),
                row(FaultKind.POWER_LOSS, "Cuts the power of all targeted servers.", SERVER, WITH_FILES, SEND, CHANGE),
                row(FaultKind.KILL, "Kills a process.", SERVER, NEVER, SEND, CHANGE),
                row(
                        FaultKind.CRASH_IN_RECOVERY,
                        "Crashes a process again during recovery.",
                        SERVER,
                        NEVER,
                        SEND,
                        CHANGE),
                row(FaultKind.ROLLING_RESTART, "Kills the servers in turn.", SERVER, NEVER, SEND, CHANGE),
                row(FaultKind.NEW_ADDRESS, "Restarts a server under a new IP address.", SERVER, NEVER),
                row(FaultKind.LATE_START, "Starts servers at different times.", SCENARIO, NEVER),
                row(FaultKind.SLOW_CPU, "Slows a process.", NOTHING, NEVER));
    }

    @Override
    public List<FaultForm> forms() {
        return List.of(
                new FaultForm("crash", Group.CRASH, Fault.Crash.class, "node kind down"),
                new FaultForm(
                        "crash-in-recovery", Group.CRASH, Fault.CrashInRecovery.class, "node count permille kind down"),
                new FaultForm("new-address", Group.CRASH, Fault.NewAddress.class, "node down"),
                new FaultForm("stop", Group.STOP, Fault.Stop.class, "node down"),
                new FaultForm("stop-target", Group.STOP, Fault.StopTarget.class, "target down"),
                new FaultForm("restart", Group.OTHER, Fault.Restart.class, "node"),
                new FaultForm("power-loss", Group.CRASH, Fault.PowerLoss.class, "down"),
                new FaultForm("rolling-restart", Group.CRASH, Fault.RollingRestart.class, "down gap"),
                new FaultForm("pause", Group.PAUSE, Fault.Pause.class, "node for"),
                new FaultForm("slow-cpu", Group.OTHER, Fault.SlowCpu.class, "node factor event for"),
                new FaultForm("deploy", Group.STOP, Fault.Deploy.class, "rollout node program back down gap"),
                new FaultForm("custom", Group.OTHER, Fault.Custom.class, "name node for"));
    }

    // Random faults.

    @Override
    public Fault generate(FaultKind kind, int node, long nanos, RandomFault random) {
        Draws draws = random.draws();
        return switch (kind) {
            case CRASH -> new Fault.Crash(node, random.crash(), nanos);
            case NEW_ADDRESS -> new Fault.NewAddress(node, nanos);
            case PAUSE -> new Fault.Pause(node, nanos);
            case POWER_LOSS -> new Fault.PowerLoss(nanos);
            case KILL -> new Fault.Crash(node, Crash.PROCESS_KILL, nanos);
            case CRASH_IN_RECOVERY ->
                new Fault.CrashInRecovery(
                        node, 1 + draws.nextInt(1 << draws.nextInt(6)), draws.nextInt(1500), random.crash(), nanos);
            case ROLLING_RESTART ->
                new Fault.RollingRestart(
                        nanos / random.nodes().size(),
                        random.outage() / random.nodes().size());
            case SLOW_CPU -> new Fault.SlowCpu(node, 2 << draws.nextInt(7), 10_000L << draws.nextInt(8), nanos);
            default -> throw new AssertionError(kind);
        };
    }

    @Override
    public List<TimedFault> generateInWindow(FaultKind kind, FaultScope scope, RandomFault random) {
        List<Integer> victims = random.nodes();
        long at = random.at();
        long nanos = random.limits().outageMaxNanos();
        return switch (kind) {
            case STOP -> List.of(new TimedFault(at, new Fault.Stop(random.node(), nanos)));
            case CRASH_IN_RECOVERY -> crashInRecovery(random.node(), nanos, random);
            case POWER_LOSS ->
                scope.coversAll(victims)
                        ? List.of(new TimedFault(at, new Fault.PowerLoss(nanos)))
                        : crashes(victims, Crash.POWER_FAILURE, at, 0, nanos);
            case ROLLING_RESTART ->
                crashes(victims, Crash.PROCESS_KILL, at, 2 * nanos / victims.size(), nanos / victims.size());
            default -> generateLines(kind, random);
        };
    }

    /** A machine recovers on its own threads after the boot, so the second crash waits for a disk call that follows the restart. */
    private static List<TimedFault> crashInRecovery(int node, long nanos, RandomFault random) {
        return List.of(
                new TimedFault(random.at(), new Fault.Crash(node, random.crash(), nanos)),
                new TimedFault(random.at() + nanos, random.crashInCall(node, nanos)));
    }

    private static List<TimedFault> crashes(List<Integer> nodes, Crash kind, long at, long stepNanos, long downNanos) {
        return Stream.iterate(0, index -> index < nodes.size(), index -> index + 1)
                .map(index ->
                        new TimedFault(at + index * stepNanos, new Fault.Crash(nodes.get(index), kind, downNanos)))
                .toList();
    }

    // The faults of the sweep.

    @Override
    public void placeOutages(StepFaults step) {
        step.add(StepFaults.PAUSE, FIRST, new Fault.Pause(step.machine, step.outage), FaultKind.PAUSE);
    }

    @Override
    public void placeAtMessage(StepFaults step, int peer) {
        boolean isToClient = step.space.pausableClients().contains(peer);
        if (peer != step.machine && (isToClient || step.space.victims().contains(peer))) {
            // The receiver then acts on a message that has become old, such as the grant of a lease.
            Fault pause = new Fault.Pause(peer, step.outage);
            step.add(StepFaults.RECEIVER_PAUSE, isToClient ? EARLY : LATE, pause, FaultKind.PAUSE);
        }
        if (step.space.pausableClients().contains(step.machine)) {
            step.add(StepFaults.PAUSE, LATE, new Fault.Pause(step.machine, step.outage), FaultKind.PAUSE);
        }
        if (step.space.canCrash(step.machine)) {
            step.add("stop", LATE, new Fault.Stop(step.machine, step.outage), FaultKind.STOP);
        }
    }

    @Override
    public void placeAtChange(StepFaults step, StepVisits visits) {
        step.add(StepFaults.PAUSE, LAST, new Fault.Pause(step.machine, step.outage), FaultKind.PAUSE);
    }

    /** Adds the short crashes, which precede the other faults of a step. */
    static void placeCrashes(StepFaults step, int powerLossRank) {
        if (step.space.canCrash(step.machine)) {
            long down = step.shortDowntime();
            Fault kill = new Fault.Crash(step.machine, Crash.PROCESS_KILL, down);
            step.add(
                    StepFaults.KILL,
                    FIRST,
                    kill,
                    FaultKind.KILL,
                    FaultKind.CRASH,
                    FaultKind.CRASH_IN_RECOVERY,
                    FaultKind.ROLLING_RESTART);
            step.add(
                    StepFaults.POWER_LOSS, powerLossRank, powerLoss(step, down), FaultKind.POWER_LOSS, FaultKind.CRASH);
        }
    }

    /** Adds the faults that keep a server down for long. */
    static void placeDowntimes(StepFaults step) {
        if (step.space.canCrash(step.machine)) {
            Fault crash = new Fault.Crash(step.machine, Crash.PROCESS_KILL, step.outage);
            step.add("downtime", EARLY, crash, FaultKind.KILL, FaultKind.CRASH, FaultKind.ROLLING_RESTART);
            step.add("stop", LATE, new Fault.Stop(step.machine, step.outage), FaultKind.STOP);
            step.add("new address", EARLY, new Fault.NewAddress(step.machine, step.outage), FaultKind.NEW_ADDRESS);
            step.add(StepFaults.POWER_LOSS, LAST, powerLoss(step, step.outage), FaultKind.POWER_LOSS);
        }
    }

    private static Fault powerLoss(StepFaults step, long down) {
        return step.space.has(FaultKind.POWER_LOSS) && step.space.allowsTotalPowerLoss()
                ? new Fault.PowerLoss(down)
                : new Fault.Crash(step.machine, Crash.POWER_FAILURE, down);
    }

    // Descriptions.

    @Override
    public String describe(Fault fault, LongFunction<String> names) {
        if (fault instanceof Fault.Crash f) {
            return crashOf(f.kind(), names.apply(f.node())) + restart(f.downNanos());
        } else if (fault instanceof Fault.CrashInRecovery f) {
            return crashOf(f.kind(), names.apply(f.node())) + ", and again in disk call " + f.count()
                    + " of its recovery" + restart(f.downNanos());
        } else if (fault instanceof Fault.NewAddress f) {
            return crashOf(Crash.PROCESS_KILL, names.apply(f.node())) + restart(f.downNanos())
                    + " under a new IP address";
        } else if (fault instanceof Fault.PowerLoss f) {
            return "power loss on all nodes" + restart(f.downNanos());
        } else if (fault instanceof Fault.Stop f) {
            return "graceful stop of " + names.apply(f.node()) + restart(f.downNanos());
        } else if (fault instanceof Fault.StopTarget f) {
            return "graceful stop of the current " + f.target() + restart(f.downNanos());
        } else if (fault instanceof Fault.Restart f) {
            return "start of " + names.apply(f.node()) + ", if it is down";
        } else if (fault instanceof Fault.RollingRestart f) {
            return "rolling restart, with each node down" + lasting(f.downNanos());
        } else if (fault instanceof Fault.Deploy f) {
            return (f.isBack() ? "rollback of " : "upgrade of ") + names.apply(f.node()) + " to " + f.program()
                    + restart(f.downNanos());
        } else if (fault instanceof Fault.Custom f) {
            return f.name() + " on " + names.apply(f.node()) + lasting(f.nanos());
        } else if (fault instanceof Fault.Pause f) {
            return names.apply(f.node()) + " is paused" + lasting(f.nanos());
        } else if (fault instanceof Fault.SlowCpu f) {
            return names.apply(f.node()) + " runs " + f.factor() + " times slower" + lasting(f.nanos());
        }
        throw new AssertionError(fault);
    }

    @Override
    public boolean isOutage(Fault fault) {
        return FaultVariants.groupOf(fault) != Group.OTHER;
    }

    @Override
    public boolean isPermanent(Fault fault) {
        return fault instanceof Fault.NewAddress;
    }
}
