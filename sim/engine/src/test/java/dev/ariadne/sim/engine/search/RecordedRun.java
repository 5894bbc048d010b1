package dev.ariadne.sim.engine.search;

import dev.ariadne.sim.disk.DiskFile;
import dev.ariadne.sim.disk.DiskTiming;
import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Inventory;
import dev.ariadne.sim.nemesis.Costs;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.world.Cursor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Builds the observations of a passing run by hand. Its window lasts 30 s, and has the servers 1 and 2 and the client 3. */
final class RecordedRun {
    static final long SECOND = 1_000_000_000;
    static final long WINDOW = 30 * SECOND;
    static final long OUTAGE = 2 * SECOND;

    final FaultSpace space;
    private final Sim sim = Simulator.open(1);
    private final Schedule schedule = Simulator.of(sim).schedule();
    private final SimDisk disk = new SimDisk(sim.world(), 1, DiskTiming.SSD);
    private final DiskFile file;
    private int changedLine;

    private interface DiskCalls {
        void make() throws IOException;
    }

    RecordedRun(FaultKind... kinds) throws IOException {
        this(FaultSpace.ofServers(List.of(kinds), List.of(1, 2), 3, WINDOW, OUTAGE));
    }

    RecordedRun(FaultSpace space) throws IOException {
        this.space = space;
        sim.nemesis().history().add(new FaultHistory.Window(0, space));
        Cursor cursor = new Cursor();
        disk.attach(cursor, sim.world().draws("disk"));
        cursor.open(0, 0);
        file = disk.create("log");
        schedule.steps().record(machine -> disk.faults());
        schedule.steps().openWindow(List.of(1, 2, 3));
    }

    /** Records the passes of a send, which a line of {@code App.java} makes at the given seconds. */
    RecordedRun sends(int machine, int peer, int line, int... seconds) {
        for (int second : seconds) {
            schedule.steps().pass(machine, step(line, /* isDisk= */ false), peer, second * SECOND);
        }
        return this;
    }

    /** Records a request of machine 1 to a database on machine 2. The ID stands for the frames of the framework. */
    RecordedRun queries(int id, int line, boolean commits, int... seconds) {
        Step step = new Step("%08x".formatted(id), List.of(frame(line)), /* isDisk= */ false, line);
        for (int second : seconds) {
            schedule.steps().pass(1, step, 2, second * SECOND);
        }
        schedule.steps().visitsOf(1, step, 2).decoded(commits);
        return this;
    }

    /** Gives the class of a line another checksum. */
    RecordedRun changes(int line) {
        changedLine = line;
        return this;
    }

    RecordedRun writesAndSyncs(int machine, int line, int second) {
        return usesDisk(machine, line, second, () -> {
            file.append(ByteBuffer.allocate(1));
            file.sync();
        });
    }

    RecordedRun reads(int machine, int line, int second) {
        return usesDisk(machine, line, second, () -> file.read(0, ByteBuffer.allocate(1)));
    }

    private RecordedRun usesDisk(int machine, int line, int second, DiskCalls calls) {
        schedule.steps().pass(machine, step(line, /* isDisk= */ true), Step.NO_PEER, second * SECOND);
        try {
            calls.make();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        schedule.steps().afterDiskCall(() -> false);
        return this;
    }

    RecordedRun waitsAtMost(long nanos) {
        schedule.timeouts().begin(1, nanos, () -> frame(99));
        return this;
    }

    private Step step(int line, boolean isDisk) {
        return new Step("%08x".formatted(line), List.of(frame(line)), isDisk, line == changedLine ? -line : line);
    }

    private static StackTraceElement frame(int line) {
        return new StackTraceElement("App", "run", "App.java", line);
    }

    Survey survey() {
        return new Survey(
                /* hasPassed= */ true,
                schedule,
                sim.nemesis().history(),
                sim.nemesis().diskCalls(),
                WINDOW,
                new Inventory(),
                Costs.UNKNOWN);
    }
}
