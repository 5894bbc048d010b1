package dev.ariadne.sim.machine;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.disk.DiskRules;
import dev.ariadne.sim.file.SimFiles;
import dev.ariadne.sim.loading.ProgramSource;
import dev.ariadne.sim.process.Booted;
import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.process.Program;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.world.World;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The supervisor's view of a machine: a program that boots a {@link MachineProcess}. */
final class MachineProgram implements Program {
    private final Machine machine;
    private final ProgramSource source;

    /** The value of the local monotonic clock at the start of the run. The first boot sets it. */
    private long clockOrigin = Long.MIN_VALUE;

    private long epochOfRun;

    private @Nullable MachineProcess last;

    MachineProgram(Machine machine, ProgramSource source) {
        this.machine = machine;
        this.source = source;
    }

    @Override
    public Booted boot(Host host) throws IOException {
        Agent.checkAllClassesRewritten();
        if (last != null) {
            last.ended(); // the supervisor does not notify a process that crashes before its boot completes
        }
        ThreadedHost threaded = (ThreadedHost) host;
        if (clockOrigin == Long.MIN_VALUE) {
            clockOrigin = host.now() - threaded.worldNow();
            epochOfRun = threaded.epochNanos();
            host.disk().follow(DiskRules.JOURNALED);
        }
        host.disk().tellTime(() -> epochNanos(host.now()) / 1_000_000);
        SimFiles.prepare(host.disk(), machine.body().workingDirectory());
        MachineProcess process = new MachineProcess(this, machine, threaded);
        if (last != null && machine.machines().supervisor().exposed().contains(host.id())) {
            process.reportSharedState();
        }
        last = process;
        return process;
    }

    /** The last process that was booted, whether or not it still runs. */
    @Nullable
    MachineProcess last() {
        return last;
    }

    ProgramSource source() {
        return machine.body() instanceof Body.Installed installed
                ? source.withParent(installed.installation().loader())
                : source;
    }

    /** Returns the current time of the wall clock, even before the first boot. */
    long epochNanosAt(World world) {
        return clockOrigin == Long.MIN_VALUE
                ? world.epochNanos() + world.now() + machine.process().wallClockAhead()
                : epochNanos(machine.process().clockAt(world.now()));
    }

    /** Converts a time of the local monotonic clock to wall clock time, in nanoseconds since the epoch. */
    long epochNanos(long nanoTime) {
        return epochOfRun + nanoTime - clockOrigin + machine.process().wallClockAhead();
    }
}
