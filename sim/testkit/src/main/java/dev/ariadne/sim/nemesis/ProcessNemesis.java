package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.process.SimProcess.State;
import dev.ariadne.sim.process.Supervisor;
import dev.ariadne.sim.world.Variation;
import dev.ariadne.sim.world.World;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/** Injects process and clock faults. */
final class ProcessNemesis {
    private final Agenda agenda;
    private final World world;
    private final Supervisor supervisor;

    /** Crashes that wait for the next boot, by node. */
    private final Map<Integer, FaultCase> inRecovery = new TreeMap<>();

    /** The incarnation that most recently received a stop fault while it was paused, by node. */
    private final Map<Integer, Integer> stoppedWhilePaused = new TreeMap<>();

    /** The event-driven clients that a fault has crashed, and that have not restarted yet. */
    private final Set<Integer> crashedClients = new TreeSet<>();

    private Targets targets = word -> OptionalInt.empty();

    ProcessNemesis(Agenda agenda, World world, Supervisor supervisor) {
        this.agenda = agenda;
        this.world = world;
        this.supervisor = supervisor;
    }

    void resolveWith(Targets words) {
        targets = words;
    }

    /** If the fault is a crash inside a disk call, arms it from the given time on and returns true. Otherwise returns false. */
    boolean declare(long at, FaultCase it) {
        if (it.fault instanceof Fault.CrashInCall f) {
            process(f.node())
                    .disk()
                    .faults()
                    .aim(f.call(), at, f.count(), f.perMille(), crasher(it, f.node(), f.kind(), f.downNanos()));
        } else if (it.fault instanceof Fault.CrashInOperation f) {
            process(f.node())
                    .disk()
                    .faults()
                    .aimAt(f.operation(), at, f.perMille(), crasher(it, f.node(), f.kind(), f.downNanos()));
        } else {
            return false;
        }
        return true;
    }

    /** Returns an action that receives the time at which the current incarnation must crash. */
    private LongConsumer crasher(FaultCase it, int node, Crash kind, long downNanos) {
        return instant -> {
            int incarnation = process(node).incarnations();
            agenda.at(instant, () -> crashIfStill(it, incarnation, node, kind, downNanos));
        };
    }

    /** If the fault is a process or clock fault, begins it and returns true. Otherwise returns false. */
    boolean begin(FaultCase it) {
        Fault fault = it.fault;
        if (fault instanceof Fault.Crash f) {
            crash(it, f.node(), f.kind(), f.downNanos());
        } else if (fault instanceof Fault.NewAddress f) {
            it.feel(true);
            supervisor.moveAtNextStart(f.node());
            crash(it, f.node(), Crash.PROCESS_KILL, f.downNanos());
        } else if (fault instanceof Fault.Stop f) {
            stop(it, f.node(), f.downNanos());
        } else if (fault instanceof Fault.StopTarget f) {
            targets.node(f.target()).ifPresent(node -> stop(it, node, f.downNanos()));
        } else if (fault instanceof Fault.Restart f) {
            it.feel(isDown(f.node()));
            restart(f.node());
        } else if (fault instanceof Fault.Recover f) {
            it.feel(agenda.hasOutage(f.node()));
            agenda.endOutagesOf(f.node());
        } else if (fault instanceof Fault.PowerLoss f) {
            supervisor.exposed().forEach(node -> crash(it, node, Crash.POWER_FAILURE, f.downNanos()));
        } else if (fault instanceof Fault.RollingRestart f) {
            roll(it, f, supervisor.exposed());
        } else if (fault instanceof Fault.CrashInRecovery f) {
            inRecovery.put(f.node(), it);
            supervisor.crash(f.node(), f.kind());
            agenda.after(f.downNanos(), () -> restart(f.node()));
        } else if (fault instanceof Fault.Wipe f) {
            crash(it, f.node(), Crash.POWER_FAILURE, f.downNanos());
            process(f.node()).disk().wipe();
            it.feel(!process(f.node()).disk().damage().isEmpty());
        } else {
            return beginSlowness(it);
        }
        return true;
    }

    private boolean beginSlowness(FaultCase it) {
        Fault fault = it.fault;
        if (fault instanceof Fault.Pause f) {
            pause(it, f);
        } else if (fault instanceof Fault.SlowCpu f) {
            slowDown(it, f);
        } else if (fault instanceof Fault.Drift f) {
            drift(it, f);
        } else if (fault instanceof Fault.SkipClock f) {
            watchClock(it, f.node(), f.nanos() > 0);
            supervisor.skip(f.node(), f.nanos());
        } else if (fault instanceof Fault.SetClock f) {
            watchClock(it, f.node(), f.nanos() != 0 && !process(f.node()).isEventDriven()); // a Host has no wall clock
            supervisor.setWallClock(f.node(), f.nanos());
        } else if (fault instanceof Fault.AdvanceDate f) {
            if (f.epochNanos() > supervisor.date() && world.variations().use(Variation.DATES)) {
                it.feel(true);
                supervisor.advanceDate(f.epochNanos() - supervisor.date());
            }
        } else {
            return false;
        }
        return true;
    }

    /** Restores the clocks and the speed of a process, and resumes it. */
    void heal(int node) {
        supervisor.drift(node, 0);
        long ahead = process(node).wallClockAhead() - supervisor.dateAhead();
        if (ahead != 0) {
            supervisor.setWallClock(node, -ahead);
        }
        supervisor.slowDown(node, 1, 0);
        supervisor.resume(node);
        inRecovery.remove(node);
    }

    /** Kills a paused process that has yet to receive the signal of a stop fault. Otherwise it would resume, exit and stay down. */
    void killIfStopIsHeld(int node) {
        Integer incarnation = stoppedWhilePaused.remove(node);
        if (incarnation != null && incarnation == process(node).incarnations() && isPaused(node)) {
            supervisor.crash(node, Crash.PROCESS_KILL);
        }
    }

    private boolean isPaused(int node) {
        return process(node).state() == State.PAUSED;
    }

    /** Restarts the clients that a fault has crashed. A client that the test has stopped stays down. */
    void restartClients() {
        List.copyOf(crashedClients).forEach(this::restart);
    }

    void restart(int node) {
        crashedClients.remove(node);
        if (!isDown(node) || supervisor.isRetired(node)) {
            return;
        }
        FaultCase it = inRecovery.remove(node);
        if (it == null || !(it.fault instanceof Fault.CrashInRecovery f)) {
            supervisor.start(node);
            return;
        }
        boolean[] boots = {true};
        int incarnation = process(node).incarnations() + 1;
        process(node).disk().faults().aim(null, world.now(), f.count(), f.perMille(), instant -> {
            if (boots[0]) {
                agenda.at(instant, () -> crashIfStill(it, incarnation, node, f.kind(), f.downNanos()));
            }
        });
        supervisor.start(node); // This call runs the whole boot.
        boots[0] = false;
    }

    private void crash(FaultCase it, int node, Crash kind, long downNanos) {
        it.feel(!isDown(node));
        if (supervisor.isClient(node) && !isDown(node)) {
            crashedClients.add(node);
        }
        supervisor.crash(node, kind);
        agenda.endOutageAfter(downNanos, id -> id == node, () -> restart(node));
    }

    private void stop(FaultCase it, int node, long downNanos) {
        it.feel(!isDown(node));
        int incarnation = process(node).incarnations();
        if (isPaused(node)) {
            stoppedWhilePaused.put(node, incarnation);
        }
        supervisor.stop(node);
        agenda.after(downNanos, () -> {
            if (process(node).incarnations() == incarnation) {
                supervisor.crash(node, Crash.PROCESS_KILL);
            }
            restart(node);
        });
    }

    private void crashIfStill(FaultCase it, int incarnation, int node, Crash kind, long downNanos) {
        if (process(node).incarnations() == incarnation && !isDown(node)) {
            crash(it, node, kind, downNanos);
        }
    }

    private void roll(FaultCase it, Fault.RollingRestart f, List<Integer> left) {
        if (!left.isEmpty()) {
            crash(it, left.get(0), Crash.PROCESS_KILL, f.downNanos());
            agenda.after(f.downNanos() + f.gapNanos(), () -> roll(it, f, left.subList(1, left.size())));
        }
    }

    private void pause(FaultCase it, Fault.Pause f) {
        SimProcess process = process(f.node());
        long before = process.eventsHeld();
        it.watch(() -> process.eventsHeld() > before);
        supervisor.pause(f.node());
        agenda.endOutageAfter(f.nanos(), id -> id == f.node(), () -> {
            it.close();
            supervisor.resume(f.node());
        });
    }

    private void slowDown(FaultCase it, Fault.SlowCpu f) {
        SimProcess process = process(f.node());
        long before = process.eventsDelayed();
        it.watch(() -> process.eventsDelayed() > before);
        supervisor.slowDown(f.node(), f.factor(), f.eventNanos());
        agenda.restoreAfter(f.nanos(), it, "speed " + f.node(), () -> supervisor.slowDown(f.node(), 1, 0));
    }

    private void drift(FaultCase it, Fault.Drift f) {
        watchClock(it, f.node(), f.ppm() != 0);
        supervisor.drift(f.node(), f.ppm());
        agenda.restoreAfter(f.nanos(), it, "drift " + f.node(), () -> supervisor.drift(f.node(), 0));
    }

    /** A changed clock affects a process that is running now, and any process that starts while the change lasts. */
    private void watchClock(FaultCase it, int node, boolean isChanged) {
        int incarnations = process(node).incarnations();
        it.feel(isChanged && !isDown(node));
        it.watch(() -> isChanged && process(node).incarnations() > incarnations);
    }

    private boolean isDown(int node) {
        return process(node).state() == State.DOWN;
    }

    private SimProcess process(int node) {
        return supervisor.process(node);
    }
}
