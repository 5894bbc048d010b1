package dev.ariadne.sim.search;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Script.Line;
import dev.ariadne.sim.schedule.StepVisits;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists the requested faults that can make a difference at a step or on a machine. */
final class StepFaults {
    /** Most crashes are short, so that several fit into one run. */
    private static final long SHORT_DOWN_NANOS = 100_000_000;

    /** A disk error lasts just long enough to hit the call of its step. */
    private static final long DISK_ERROR_NANOS = 1_000_000;

    static final String KILL = "kill";
    static final String POWER_LOSS = "power loss";
    static final String PAUSE = "pause";
    static final String RECEIVER_PAUSE = "pause of the receiver";
    static final String PARTITION = "partition";
    static final String LATE_DELIVERY = "late delivery";

    private final FaultSpace space;
    private final int machine;
    private final long outage;
    private final List<Choice> choices = new ArrayList<>();

    /**
     * A fault to try.
     *
     * @param kind the requested kind that permits it
     * @param label its name in the coverage report
     * @param rank see {@link Ranks}
     */
    record Choice(String kind, String label, Fault fault, int rank) {
        Choice lasting(long nanos, int otherRank) {
            return new Choice(kind, label, FaultVariants.withDuration(fault, nanos), otherRank);
        }

        Line at(long offset) {
            return new Line(offset, kind, fault);
        }

        long nanos() {
            return fault.duration().orElse(0);
        }
    }

    private StepFaults(FaultSpace space, int machine, long outage) {
        this.space = space;
        this.machine = machine;
        this.outage = outage;
    }

    /** @param outage the duration of the faults that are not short by nature */
    static List<Choice> at(StepVisits visits, FaultSpace space, long outage) {
        StepFaults faults = new StepFaults(space, visits.machine(), outage);
        if (!visits.step().isDisk()) {
            faults.addCrashes(Ranks.LATE);
            faults.addAtSend(visits);
        } else if (visits.hasEffect()) {
            faults.addCrashes(Ranks.EARLY); // a crash at a read has the same effect as a crash at the next change
            faults.addAtDiskCall(visits);
        } else if (visits.makes(DiskCall.READ) && space.canCrash(visits.machine())) {
            faults.add("failed read", Ranks.EARLY, faults.diskError(DiskCall.READ), FaultKind.READ_FAILURE);
        }
        return faults.choices;
    }

    /** Returns the outages of a victim that need no step. The first is the one that most programs notice. */
    static List<Choice> outagesOf(int machine, FaultSpace space, long outage) {
        StepFaults faults = new StepFaults(space, machine, outage);
        faults.add(PAUSE, Ranks.FIRST, new Fault.Pause(machine, outage), FaultKind.PAUSE);
        faults.addPartitions();
        if (space.canCrash(machine)) {
            Fault crash = new Fault.Crash(machine, Crash.PROCESS_KILL, outage);
            faults.add("downtime", Ranks.EARLY, crash, FaultKind.KILL, FaultKind.CRASH, FaultKind.ROLLING_RESTART);
            faults.add("stop", Ranks.LATE, new Fault.Stop(machine, outage), FaultKind.STOP);
            faults.add(POWER_LOSS, Ranks.LAST, faults.powerLoss(outage), FaultKind.POWER_LOSS);
        }
        return faults.choices;
    }

    /** Returns the short crashes of a victim. */
    static List<Choice> crashesOf(int machine, FaultSpace space, long outage) {
        StepFaults faults = new StepFaults(space, machine, outage);
        faults.addCrashes(Ranks.LATE);
        return faults.choices;
    }

    private void addCrashes(int powerLossRank) {
        if (space.canCrash(machine)) {
            long down = Math.min(SHORT_DOWN_NANOS, outage);
            Fault kill = new Fault.Crash(machine, Crash.PROCESS_KILL, down);
            add(
                    KILL,
                    Ranks.FIRST,
                    kill,
                    FaultKind.KILL,
                    FaultKind.CRASH,
                    FaultKind.CRASH_IN_RECOVERY,
                    FaultKind.ROLLING_RESTART);
            add(POWER_LOSS, powerLossRank, powerLoss(down), FaultKind.POWER_LOSS, FaultKind.CRASH);
        }
    }

    private Fault powerLoss(long down) {
        return space.has(FaultKind.POWER_LOSS) && space.allowsTotalPowerLoss()
                ? new Fault.PowerLoss(down)
                : new Fault.Crash(machine, Crash.POWER_FAILURE, down);
    }

    private void addAtSend(StepVisits visits) {
        int peer = visits.peer();
        boolean isVictim = space.victims().contains(machine);
        if (isVictim) {
            add(PAUSE, Ranks.FIRST, new Fault.Pause(machine, outage), FaultKind.PAUSE);
            addPartitions();
            add("clock jump", Ranks.LATE, new Fault.SkipClock(machine, outage), FaultKind.CLOCK_JUMP);
            add("wall clock forward", Ranks.LATE, new Fault.SetClock(machine, outage), FaultKind.WALL_CLOCK);
            add("wall clock back", Ranks.LATE, new Fault.SetClock(machine, -outage), FaultKind.WALL_CLOCK);
        }
        if (peer != machine && space.victims().contains(peer)) {
            // The receiver then acts on a message that has become old, such as the grant of a lease.
            add(RECEIVER_PAUSE, Ranks.LATE, new Fault.Pause(peer, outage), FaultKind.PAUSE);
        }
        if (space.canCrash(machine)) {
            add("stop", Ranks.LATE, new Fault.Stop(machine, outage), FaultKind.STOP);
        }
        if (space.takesPart(peer) && (isVictim || space.victims().contains(peer))) {
            Fault late = new Fault.LateDelivery(machine, peer, outage);
            add(LATE_DELIVERY, Ranks.EARLY, late, FaultKind.LATE_DELIVERY, FaultKind.CLOG, FaultKind.HANG);
            add("lost connection", Ranks.EARLY, new Fault.BlackHole(machine, peer), FaultKind.BLACK_HOLE);
            add("outgoing cut", Ranks.EARLY, new Fault.CutLink(machine, peer, outage), FaultKind.CUT_LINK);
            add("incoming cut", Ranks.LATE, new Fault.CutLink(peer, machine, outage), FaultKind.CUT_LINK);
            add("reset", Ranks.LATE, new Fault.Reset(machine, peer), FaultKind.RESET);
            Fault clog = new Fault.Clog(List.of(new Fault.Direction(machine, peer)), outage);
            add("clog", Ranks.LAST, clog, FaultKind.CLOG, FaultKind.HANG);
        }
        for (String kind : space.customKinds()) {
            int target = space.customMachines().getOrDefault(kind, machine);
            boolean isTargeted =
                    space.customMachines().containsKey(kind) ? target == machine || target == peer : isVictim;
            if (isTargeted) {
                choices.add(new Choice(kind, kind, new Fault.Custom(kind, target, outage), Ranks.LATE));
            }
        }
    }

    /** Clients that still reach an isolated server can observe its stale state, so that partition comes first. */
    private void addPartitions() {
        List<Integer> servers = others(space.servers().stream());
        List<Integer> all = others(Stream.concat(space.servers().stream(), space.clients().stream()));
        boolean keepsClients = space.servers().contains(machine) && !servers.isEmpty();
        if (keepsClients) {
            add(PARTITION, Ranks.EARLY, partition(servers), FaultKind.PARTITION, FaultKind.PARTITION_SHAPE);
        }
        if (!all.isEmpty() && !(keepsClients && all.equals(servers))) {
            add(
                    keepsClients ? "total partition" : PARTITION,
                    keepsClients ? Ranks.LATE : Ranks.EARLY,
                    partition(all),
                    FaultKind.PARTITION);
        }
    }

    private List<Integer> others(Stream<Integer> machines) {
        return machines.filter(other -> other != machine).distinct().sorted().toList();
    }

    private Fault partition(List<Integer> others) {
        return new Fault.Partition(List.of(List.of(machine), others), outage);
    }

    private void addAtDiskCall(StepVisits visits) {
        if (!space.victims().contains(machine)) {
            return;
        }
        add(PAUSE, Ranks.LAST, new Fault.Pause(machine, outage), FaultKind.PAUSE);
        add("disk stall", Ranks.LATE, new Fault.StallDisk(machine, outage), FaultKind.DISK_STALL);
        if (visits.makes(DiskCall.WRITE)) {
            add("failed write", Ranks.EARLY, diskError(DiskCall.WRITE), FaultKind.WRITE_FAILURE);
            add("full disk", Ranks.EARLY, new Fault.FillDisk(machine, 0, outage), FaultKind.DISK_FULL);
            Fault partial = new Fault.ShortTransfers(machine, DiskCall.WRITE, 1, false, DISK_ERROR_NANOS);
            add("short write", Ranks.EARLY, partial, FaultKind.SHORT_TRANSFER);
        }
        if (visits.makes(DiskCall.SYNC)) {
            add("failed sync", Ranks.EARLY, diskError(DiskCall.SYNC), FaultKind.SYNC_FAILURE);
        }
        DiskCall call = visits.makes(DiskCall.SYNC) ? DiskCall.SYNC : DiskCall.WRITE;
        if (visits.makes(call) && space.canCrash(machine)) {
            long down = Math.min(SHORT_DOWN_NANOS, outage);
            Fault torn = new Fault.CrashInCall(machine, call, 1, 500, Crash.POWER_FAILURE, down);
            add("crash in the call", Ranks.EARLY, torn, FaultKind.CRASH_IN_CALL);
        }
    }

    private Fault diskError(DiskCall call) {
        return new Fault.FailDisk(machine, call, 1, DISK_ERROR_NANOS);
    }

    /** Adds a fault if the test has requested one of the kinds. */
    private void add(String label, int rank, Fault fault, FaultKind... kinds) {
        Stream.of(kinds)
                .filter(space::has)
                .findFirst()
                .ifPresent(kind -> choices.add(new Choice(kind.name(), label, fault, rank)));
    }
}
