package dev.ariadne.sim.nemesis;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus.Internal;

/** The fault windows of a run, and the faults that have begun in them. Times are nanoseconds of simulated time. */
@Internal
public final class FaultHistory {
    private final List<Window> windows = new ArrayList<>();
    private final List<Begun> begun = new ArrayList<>();
    private final List<Consumer<Begun>> listeners = new ArrayList<>();

    private final Map<Plan.TimedFault, Plan.TimedFault> atSteps = new LinkedHashMap<>();

    /** The times at which all faults were ended. */
    private final List<Long> heals = new ArrayList<>();

    /** A fault window, and the time at which it opened. */
    public record Window(long from, FaultSpace space) {}

    /**
     * A fault that has begun.
     *
     * @param fault the fault itself, and not a line that waits for a site
     * @param line the plan line that has caused it
     */
    public record Begun(long time, Fault fault, Plan.TimedFault line) {
        /** Returns the time at which the fault ends, unless all faults are ended earlier. */
        public long end() {
            return time + fault.duration().orElse(0);
        }
    }

    public void add(Window window) {
        windows.add(window);
    }

    /** Gives the latest window further kinds of faults. */
    void widenLastWindow(FaultSpace space) {
        windows.set(
                windows.size() - 1, new Window(windows.get(windows.size() - 1).from(), space));
    }

    void add(Begun fault) {
        begun.add(fault);
        listeners.forEach(listener -> listener.accept(fault));
    }

    void resolved(Plan.TimedFault line, Fault.AtSite actual, long time) {
        boolean skipsPasses = ((Fault.AtSite) line.fault()).nth() > 1;
        atSteps.put(line, new Plan.TimedFault(skipsPasses ? Math.max(line.at(), time - 1) : line.at(), actual));
    }

    /** Returns an equivalent plan in which each line that waited for a step names the machine that it has hit, and waits for the next pass. */
    public Plan resolve(Plan plan) {
        return plan.withSortedFaults(Lists.transform(plan.faults(), line -> atSteps.getOrDefault(line, line)));
    }

    void healed(long time) {
        heals.add(time);
    }

    /** Passes each later fault to the listener when it begins. */
    public void listen(Consumer<Begun> listener) {
        listeners.add(listener);
    }

    public List<Window> windows() {
        return Collections.unmodifiableList(windows);
    }

    public List<Begun> begun() {
        return Collections.unmodifiableList(begun);
    }

    /** Returns by how much the faults that are aimed at a machine can have delayed it in an interval. Overlapping faults count once. */
    public long possibleDelay(int machine, long from, long to) {
        long delay = 0;
        long countedUntil = from;
        for (Begun each : begun) {
            if (FaultVariants.nodeOf(each.fault).orElse(-1) != machine) {
                continue;
            }
            if (each.fault instanceof Fault.SetClock step && each.time >= from) {
                delay += Math.max(0, -step.nanos()); // a deadline on the wall clock moves by this much
            }
            // A disk call that has stalled keeps its planned end, even if all faults are ended earlier.
            long healed = each.fault instanceof Fault.StallDisk ? to : healAfter(each.time, to);
            long end = Math.min(each.end(), Math.min(healed, to));
            delay += Math.max(0, end - Math.max(each.time, countedUntil));
            countedUntil = Math.max(countedUntil, end);
        }
        return delay;
    }

    /** Returns the first time after the given one at which all faults were ended, or else the end of the run. */
    public long healAfter(long time, long endOfRun) {
        return heals.stream().filter(heal -> heal > time).findFirst().orElse(endOfRun);
    }

    /** Returns how long the longest crash, pause, network outage or disk stall has actually lasted. */
    public long longestOutage(long endOfRun) {
        return begun.stream()
                .filter(each -> FaultVariants.isOutage(each.fault))
                .mapToLong(each -> Math.min(each.end(), healAfter(each.time, endOfRun)) - each.time)
                .max()
                .orElse(0);
    }
}
