package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.nemesis.FaultDescription.crashOf;
import static dev.ariadne.sim.nemesis.FaultDescription.lasting;
import static dev.ariadne.sim.nemesis.FaultDescription.restart;
import static dev.ariadne.sim.nemesis.KindInfo.Need.NOTHING;
import static dev.ariadne.sim.nemesis.KindInfo.Need.SERVER;
import static dev.ariadne.sim.nemesis.KindInfo.Place.CHANGE;
import static dev.ariadne.sim.nemesis.KindInfo.Place.READ;
import static dev.ariadne.sim.nemesis.KindInfo.Usual.NEVER;
import static dev.ariadne.sim.nemesis.KindInfo.Usual.WITH_FILES;
import static dev.ariadne.sim.nemesis.KindInfo.row;
import static dev.ariadne.sim.nemesis.StepFaults.EARLY;
import static dev.ariadne.sim.nemesis.StepFaults.LATE;
import static dev.ariadne.sim.text.Quantities.duration;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.nemesis.FaultVariants.Group;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.schedule.StepVisits;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;

/** The faults of disks, and the crashes inside disk calls. {@link DiskNemesis} injects them, except that {@link ProcessNemesis} ends processes. */
final class DiskFamily implements FaultFamily {
    /** Kinds that may make a process stop itself. */
    private static final List<FaultKind> STOPS =
            List.of(FaultKind.SYNC_FAILURE, FaultKind.WRITE_FAILURE, FaultKind.SHORT_TRANSFER, FaultKind.DISK_FULL);

    /** Kinds that may take effect only when a process recovers. */
    private static final List<FaultKind> NEEDS_RECOVERY =
            List.of(FaultKind.READ_FAILURE, FaultKind.BIT_ROT, FaultKind.MISDIRECTION);

    /** A disk error lasts just long enough to hit the call of its step. */
    private static final long DISK_ERROR_NANOS = 1_000_000;

    @Override
    public List<KindInfo> kinds() {
        return List.of(
                row(FaultKind.CRASH_IN_CALL, "Crashes a process inside a disk call.", SERVER, WITH_FILES, CHANGE),
                row(FaultKind.WRITE_FAILURE, "Fails a write.", NOTHING, WITH_FILES, CHANGE),
                row(FaultKind.SYNC_FAILURE, "Fails a sync.", NOTHING, WITH_FILES, CHANGE),
                row(FaultKind.DISK_FULL, "Leaves little free space.", NOTHING, WITH_FILES, CHANGE),
                row(FaultKind.READ_FAILURE, "Fails reads.", SERVER, NEVER, READ),
                row(FaultKind.SHORT_TRANSFER, "Reads or writes only some bytes.", NOTHING, NEVER, CHANGE),
                row(FaultKind.SLOW_DISK, "Slows disk calls.", NOTHING, NEVER),
                row(FaultKind.DISK_STALL, "Blocks disk calls.", NOTHING, NEVER, CHANGE),
                row(FaultKind.BIT_ROT, "Corrupts synced data.", SERVER, NEVER),
                row(FaultKind.MISDIRECTION, "Reads or writes the wrong sector.", SERVER, NEVER),
                row(FaultKind.WIPE, "Erases a disk.", SERVER, NEVER));
    }

    @Override
    public List<FaultForm> forms() {
        return List.of(
                new FaultForm(
                        "crash-in-call", Group.CRASH, Fault.CrashInCall.class, "node call count permille kind down"),
                new FaultForm("fail-disk", Group.DISK, Fault.FailDisk.class, "node call times for"),
                new FaultForm("slow-disk", Group.DISK, Fault.SlowDisk.class, "node factor for"),
                new FaultForm("stall-disk", Group.DISK, Fault.StallDisk.class, "node for"),
                new FaultForm("fill-disk", Group.DISK, Fault.FillDisk.class, "node room for"),
                new FaultForm("short-transfers", Group.DISK, Fault.ShortTransfers.class, "node call times thrown for"),
                new FaultForm("bit-rot", Group.DISK, Fault.BitRot.class, "node sectors"),
                new FaultForm("misdirected-write", Group.DISK, Fault.MisdirectedWrite.class, "node"),
                new FaultForm("misdirected-reads", Group.DISK, Fault.MisdirectedReads.class, "node times for"),
                new FaultForm("wipe", Group.CRASH, Fault.Wipe.class, "node down"));
    }

    // Random faults.

    @Override
    public Fault generate(FaultKind kind, int node, long nanos, RandomFault random) {
        Draws draws = random.draws();
        return switch (kind) {
            case CRASH_IN_CALL -> random.crashInCall(node, nanos);
            case WRITE_FAILURE -> new Fault.FailDisk(node, DiskCall.WRITE, 1, nanos);
            case SYNC_FAILURE -> new Fault.FailDisk(node, DiskCall.SYNC, 1, nanos);
            case DISK_FULL -> new Fault.FillDisk(node, draws.nextLong(1L << draws.nextInt(15)), nanos);
            case READ_FAILURE -> new Fault.FailDisk(node, DiskCall.READ, 1 + draws.nextInt(3), nanos);
            case SHORT_TRANSFER -> shortTransfers(node, nanos, draws);
            case SLOW_DISK -> new Fault.SlowDisk(node, 2 << draws.nextInt(7), nanos);
            case DISK_STALL -> new Fault.StallDisk(node, nanos);
            case BIT_ROT -> new Fault.BitRot(node, 1 << draws.nextInt(4));
            case MISDIRECTION ->
                draws.nextBoolean()
                        ? new Fault.MisdirectedWrite(node)
                        : new Fault.MisdirectedReads(node, 1 + draws.nextInt(3), nanos);
            case WIPE -> new Fault.Wipe(node, nanos);
            default -> throw new AssertionError(kind);
        };
    }

    @Override
    public List<TimedFault> generateLines(FaultKind kind, RandomFault random) {
        int node = random.node();
        long nanos = random.outage();
        List<TimedFault> lines = new ArrayList<>();
        lines.add(new TimedFault(random.at(), generate(kind, node, nanos, random)));
        if (NEEDS_RECOVERY.contains(kind)) { // Most systems read their data only during recovery.
            Fault crash = new Fault.Crash(node, random.crash(), random.outage() / 4);
            lines.add(new TimedFault(random.after(nanos / 2), crash));
        }
        if (STOPS.contains(kind) || NEEDS_RECOVERY.contains(kind)) { // Restart a process that has stopped itself.
            lines.add(new TimedFault(random.at() + nanos + random.outage(), new Fault.Restart(node)));
        }
        return lines;
    }

    private static Fault shortTransfers(int node, long nanos, Draws draws) {
        DiskCall call = draws.nextInt(4) == 0 ? DiskCall.READ : DiskCall.WRITE;
        boolean thrown = call == DiskCall.WRITE && draws.nextInt(4) == 0;
        return new Fault.ShortTransfers(node, call, 1 + draws.nextInt(8), thrown, nanos);
    }

    // The faults of the sweep.

    @Override
    public void placeAtChange(StepFaults step, StepVisits visits) {
        step.add("disk stall", LATE, new Fault.StallDisk(step.machine, step.outage), FaultKind.DISK_STALL);
        if (visits.makes(DiskCall.WRITE)) {
            step.add("failed write", EARLY, diskError(step, DiskCall.WRITE), FaultKind.WRITE_FAILURE);
            step.add("full disk", EARLY, new Fault.FillDisk(step.machine, 0, step.outage), FaultKind.DISK_FULL);
            Fault partial = new Fault.ShortTransfers(step.machine, DiskCall.WRITE, 1, false, DISK_ERROR_NANOS);
            step.add("short write", EARLY, partial, FaultKind.SHORT_TRANSFER);
        }
        if (visits.makes(DiskCall.SYNC)) {
            step.add("failed sync", EARLY, diskError(step, DiskCall.SYNC), FaultKind.SYNC_FAILURE);
        }
        DiskCall call = visits.makes(DiskCall.SYNC) ? DiskCall.SYNC : DiskCall.WRITE;
        if (visits.makes(call) && step.space.canCrash(step.machine)) {
            long down = step.shortDowntime();
            Fault torn = new Fault.CrashInCall(step.machine, call, 1, 500, Crash.POWER_FAILURE, down);
            step.add("crash in the call", EARLY, torn, FaultKind.CRASH_IN_CALL);
        }
    }

    @Override
    public void placeAtRead(StepFaults step) {
        step.add("failed read", EARLY, diskError(step, DiskCall.READ), FaultKind.READ_FAILURE);
    }

    private static Fault diskError(StepFaults step, DiskCall call) {
        return new Fault.FailDisk(step.machine, call, 1, DISK_ERROR_NANOS);
    }

    // Descriptions.

    @Override
    public String describe(Fault fault, LongFunction<String> names) {
        if (fault instanceof Fault.CrashInCall f) {
            String call =
                    f.count() == 1 ? "its next " + call(f.call()) : call(f.call()) + " " + f.count() + " from now";
            return crashOf(f.kind(), names.apply(f.node()))
                    + (f.perMille() > 1_000 ? " just after " : " during ")
                    + call
                    + restart(f.downNanos());
        } else if (fault instanceof Fault.FailDisk f) {
            return disk(f.node(), names) + " fails " + calls(f.times(), f.call()) + within(f.nanos());
        } else if (fault instanceof Fault.ShortTransfers f) {
            return disk(f.node(), names) + " transfers only a part of " + calls(f.times(), f.call()) + within(f.nanos())
                    + (f.thrown() ? " and reports an error" : "");
        } else if (fault instanceof Fault.SlowDisk f) {
            return disk(f.node(), names) + " is " + f.factor() + " times slower" + lasting(f.nanos());
        } else if (fault instanceof Fault.StallDisk f) {
            return disk(f.node(), names) + " stalls" + lasting(f.nanos());
        } else if (fault instanceof Fault.FillDisk f) {
            return disk(f.node(), names) + " has only " + Quantities.count(f.roomBytes(), "byte") + " free"
                    + lasting(f.nanos());
        } else if (fault instanceof Fault.BitRot f) {
            return "bit rot in " + Quantities.count(f.sectors(), "sector") + " on " + names.apply(f.node());
        } else if (fault instanceof Fault.MisdirectedWrite f) {
            return disk(f.node(), names) + " overwrites one sector with another";
        } else if (fault instanceof Fault.MisdirectedReads f) {
            return disk(f.node(), names) + " returns a wrong sector in " + calls(f.times(), DiskCall.READ)
                    + within(f.nanos());
        } else if (fault instanceof Fault.Wipe f) {
            return names.apply(f.node()) + " loses its whole disk" + restart(f.downNanos());
        }
        throw new AssertionError(fault);
    }

    private static String disk(int node, LongFunction<String> names) {
        return "the disk of " + names.apply(node);
    }

    private static String call(DiskCall call) {
        return call == DiskCall.META ? "metadata call" : call.name().toLowerCase(Locale.ROOT);
    }

    private static String calls(int times, DiskCall call) {
        return times == 1 ? "the next " + call(call) : "the next " + Quantities.count(times, call(call));
    }

    private static String within(long nanos) {
        return " within " + duration(nanos);
    }

    @Override
    public boolean isOutage(Fault fault) {
        return fault instanceof Fault.StallDisk || fault instanceof Fault.Wipe;
    }

    @Override
    public boolean isPermanent(Fault fault) {
        return fault instanceof Fault.BitRot || fault instanceof Fault.MisdirectedWrite || fault instanceof Fault.Wipe;
    }
}
