package dev.ariadne.sim.schedule;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.race.ObjectNumbers;
import dev.ariadne.sim.world.Mixer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lists the switches that would turn a planned run into a different one. Each switch follows the run's last planned switch, so a search that adds them
 * one at a time reaches each set of switches once.
 *
 * <p>All holds have the same short duration. A held thread therefore continues when the other threads have blocked or have been held too, as in
 * delay-bounded scheduling (Emmi et al., POPL 2011). A hold is promising if another thread later makes a conflicting step.
 */
public final class Alternatives {
    /** This is long enough for fifty turns of other threads, and too short for a test's timeouts. */
    private static final Duration HOLD = Duration.ofNanos(50_000);

    /** Later steps are ignored, so that a long run costs little more than a short one. */
    private static final int STEPS_MAX = 4_000;

    private static final int PASSES_MAX = 64;

    /** The target of the calls on all locks, executors and futures, because each of them can block a call on another object. */
    public static final Object BLOCKING = new Object();

    /**
     * @param isRace whether the switch is a hold that reverses two conflicting steps
     * @param repetition how often the thread had just passed the same site
     */
    public record Alternative(Switch change, boolean isRace, int repetition) {}

    private static final class Step {
        final Switch change;
        final long thread;
        final boolean writes;
        final int repetition;
        boolean isContested;
        boolean isRace;

        Step(Switch change, long thread, boolean writes, int repetition) {
            this.change = change;
            this.thread = thread;
            this.writes = writes;
            this.repetition = repetition;
        }
    }

    private static final class Variable {
        /** The steps that no later step has conflicted with. */
        final List<Step> open = new ArrayList<>();

        /** Hashes of the writes so far, and of the reads since the last write. */
        long writes;

        long reads;
    }

    private final Schedule schedule;
    private final ObjectNumbers objects = new ObjectNumbers();
    private final Map<Long, Variable> variables = new LinkedHashMap<>();

    /** The steps since the last planned switch. */
    private final List<Step> steps = new ArrayList<>();

    private int counted;
    private boolean hasSwitch;
    private long signature;

    Alternatives(Schedule schedule) {
        this.schedule = schedule;
    }

    /** Counts a pass, and returns whether {@link #step} wants it. This method allocates nothing. */
    public boolean admits(Site site, int thread) {
        site.passesOfThread = site.latestThread == thread ? site.passesOfThread + 1 : 1;
        site.latestThread = thread;
        return site.isOwn && site.passesOfThread <= PASSES_MAX && counted < STEPS_MAX;
    }

    /**
     * Adds a pass at the moment of its effect.
     *
     * @param target the accessed object, or null if it is unknown
     * @param isContested whether another thread is ready
     * @param wasHeld whether the plan already holds the thread at this pass
     */
    public void step(Site site, int thread, @Nullable Object target, int part, boolean isContested, boolean wasHeld) {
        counted++;
        CodeSite code = site.code;
        long nanos = Math.min(HOLD.toNanos(), schedule.longestHoldNanos());
        Step step = new Step(
                new Switch(site.machine, site.name, site.passes, nanos),
                ((long) site.machine << Integer.SIZE) + thread,
                !code.onlyReads() || BLOCKING.equals(target),
                site.passesOfThread - 1);
        // The first hold can reveal conflicts that this run lacks, for example by letting a pool take a task.
        step.isContested = isContested && !hasSwitch;
        if (!wasHeld) {
            steps.add(step);
        }
        boolean isCallOfProgram = code.isAccess() && code.kind() == CodeSite.Kind.CALL && part != 0;
        if (target != null && !isCallOfProgram && !code.releasesLock()) {
            long key = ((long) objects.of(target) << Integer.SIZE) + part;
            access(variables.computeIfAbsent(key, any -> new Variable()), step, site);
        }
    }

    private void access(Variable variable, Step step, Site site) {
        for (Step earlier : variable.open) {
            earlier.isRace = earlier.thread != step.thread && (earlier.writes || step.writes);
        }
        variable.open.removeIf(earlier -> earlier.isRace);
        variable.open.add(step);
        long hash = Mixer.mix(site.key + Mixer.mix(step.thread) + variable.writes + (step.writes ? variable.reads : 0));
        variable.reads = step.writes ? 0 : variable.reads + hash;
        variable.writes = step.writes ? hash : variable.writes;
        signature += hash;
    }

    /** Adds a read that could be stale. */
    public void read(Site site, long nth) {
        offer(new Switch(site.machine, site.name, nth, Switch.STALE_READ), site.staleChoices++);
    }

    /** Adds the wait that has just been counted. */
    public void waits(Site site) {
        if (site.isOwn && schedule.permitsWakeUps()) {
            offer(new Switch(site.machine, site.name, site.waits, Switch.WAKE_UP), site.waits - 1);
        }
    }

    private void offer(Switch change, long repetition) {
        if (repetition < PASSES_MAX && counted++ < STEPS_MAX) {
            Step step = new Step(change, 0, /* writes= */ false, (int) repetition);
            step.isContested = true;
            steps.add(step);
        }
    }

    /** Must be called at each planned switch. A hold shows in the order of the steps, so only another kind of switch has a site. */
    public void switched(@Nullable Site site) {
        hasSwitch = true;
        steps.clear();
        signature += site == null ? 0 : Mixer.mix(site.key + site.passes + site.waits);
    }

    /** Returns the alternatives in the order of the run. */
    public List<Alternative> list() {
        return steps.stream()
                .filter(step -> step.isRace || step.isContested)
                .map(step -> new Alternative(step.change, step.isRace, step.repetition))
                .toList();
    }

    /** Returns a hash that is equal for two runs if they differ only in the order of steps that do not conflict. */
    public long signature() {
        return signature;
    }
}
