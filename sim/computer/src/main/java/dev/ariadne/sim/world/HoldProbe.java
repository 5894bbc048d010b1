package dev.ariadne.sim.world;

import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Collects what a run does after one pass of a code site, so that a hold at that pass can be moved or shortened. It does not change the run. */
@Internal
public final class HoldProbe {
    public static final int STEPS_MAX = 4_096;
    private static final int CONFLICTS_MAX = 64;

    /**
     * A pass of a code site.
     *
     * @param locks the number of locks that the thread holds, minus their number at the probed pass
     * @param depth the number of frames on the thread's stack
     */
    public record Step(String site, long nth, boolean isCall, int locks, long depth) {}

    private final int machine;
    private final String site;
    private final long nth;
    private final List<Step> steps = new ArrayList<>();
    private final List<Long> conflictNanos = new ArrayList<>();

    public HoldProbe(int machine, String site, long nth) {
        this.machine = machine;
        this.site = site;
        this.nth = nth;
    }

    public boolean isAt(int passingMachine, String passedSite, long pass) {
        return pass == nth && passingMachine == machine && passedSite.equals(site);
    }

    public void addStep(Step step) {
        steps.add(step);
    }

    /** Returns the probed pass and the later accesses of its thread, if the thread was not held. The list ends after {@link #STEPS_MAX} steps. */
    public List<Step> steps() {
        return steps;
    }

    public void addConflict(long nanos) {
        if (conflictNanos.size() < CONFLICTS_MAX && !conflictNanos.contains(nanos)) {
            conflictNanos.add(nanos);
        }
    }

    /** Returns the times after the start of the hold at which other threads made an access that conflicts with the delayed access. */
    public List<Long> conflictNanos() {
        return conflictNanos;
    }
}
