package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.HandlerShape.Handled;
import dev.ariadne.sim.process.Supervisor;
import dev.ariadne.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Delays the jobs of event-driven programs, and starts the plan lines that wait for their handlers. */
final class ProgramNemesis {
    final ProgramActivity activity;

    private final World world;
    private final Supervisor supervisor;
    private final Agenda agenda;
    private final List<Trigger> triggers = new ArrayList<>();
    private final List<JobDelay> jobDelays = new ArrayList<>();

    private final List<DelayedJob> delayedJobs = new ArrayList<>();

    private @Nullable Consumer<Handled> listener;

    private record Trigger(long from, Fault.AtHandler line, Runnable begin) {}

    private record DelayedJob(int node, long until, Runnable resume) {}

    private record JobDelay(int node, long from, long until, FaultCase it) {}

    ProgramNemesis(World world, Supervisor supervisor, Agenda agenda) {
        this.world = world;
        this.supervisor = supervisor;
        this.agenda = agenda;
        activity = new ProgramActivity(world, this::handled);
    }

    /** Begins to observe a process as an event-driven program, unless it is observed already. */
    void watch(int node) {
        if (!supervisor.process(node).isEventDriven()) {
            supervisor.declareEventDriven(node, activity.observerOf(node, resume -> delaysJob(node, resume)));
        }
    }

    /** Passes each finished handler to a listener, until the faults end. */
    void listen(Consumer<Handled> next) {
        listener = next;
    }

    /** Runs an action at the first matching handler from the given time on. This schedules no event, so a replay has the hash of its seed. */
    void await(long from, Fault.AtHandler line, Runnable begin) {
        int position = triggers.size();
        while (position > 0 && triggers.get(position - 1).from > from) {
            position--;
        }
        triggers.add(position, new Trigger(from, line, begin));
    }

    private void handled(Handled handler) {
        if (listener != null) {
            listener.accept(handler);
        }
        // The triggers are in order of time.
        for (int i = 0; i < triggers.size() && triggers.get(i).from <= world.now(); i++) {
            Fault.AtHandler line = triggers.get(i).line;
            if (line.node() == handler.node() && line.handler().equals(handler.shape().text)) {
                triggers.remove(i--).begin.run();
            }
        }
    }

    /**
     * If the fault delays a job, arms it from the given time on and returns true. Otherwise returns false. The fault is armed in advance, because
     * an actor wakes up before a fault at the submitting handler begins.
     */
    boolean declare(long at, FaultCase it) {
        if (it.fault instanceof Fault.DelayJob f) {
            jobDelays.add(new JobDelay(f.node(), at, at + f.nanos(), it));
        }
        return it.fault instanceof Fault.DelayJob;
    }

    private boolean delaysJob(int node, Runnable resume) {
        for (int i = 0; i < jobDelays.size(); i++) {
            JobDelay delay = jobDelays.get(i);
            if (delay.until <= world.now()) {
                jobDelays.remove(i--);
            } else if (delay.node == node && delay.from <= world.now()) {
                jobDelays.remove(i);
                delay.it.feel(true);
                DelayedJob job = new DelayedJob(node, delay.until, resume);
                delayedJobs.add(job);
                agenda.at(delay.until, () -> {
                    if (delayedJobs.remove(job)) {
                        resume.run();
                    }
                });
                return true;
            }
        }
        return false;
    }

    /** Starts the delayed jobs of a node, and returns whether it had any. */
    boolean release(int node) {
        delayedJobs.stream().filter(job -> job.node == node).forEach(job -> world.schedule(world.now(), job.resume));
        return delayedJobs.removeIf(job -> job.node == node);
    }

    void endAll() {
        listener = null;
        triggers.clear();
        jobDelays.clear();
        delayedJobs.forEach(job -> world.schedule(world.now(), job.resume));
        delayedJobs.clear();
    }
}
