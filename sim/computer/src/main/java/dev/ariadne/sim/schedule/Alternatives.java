package dev.ariadne.sim.schedule;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.race.ObjectNumbers;
import dev.ariadne.sim.world.Mixer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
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

    /** The search soon reaches the holds of fewer threads one at a time. */
    private static final int GROUP_MIN = 3;

    /** The holds of a group last one {@link #HOLD} longer for every this many threads, so that all of them can arrive. */
    private static final int THREADS_PER_HOLD = 10;

    /** The target of the calls on all locks, executors and futures, because each of them can block a call on another object. */
    public static final Object BLOCKING = new Object();

    /**
     * @param changes one switch, or the holds of a group of threads
     * @param isRace whether the switch is a hold that reverses two conflicting steps
     * @param repetition how often the thread had just passed the same site
     */
    public record Alternative(List<Switch> changes, boolean isRace, int repetition) {}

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
        // A constructor may have published its object. The reads of final fields are invisible, so any thread may
        // conflict.
        step.isRace = target == null && code.isAccess() && code.kind() == CodeSite.Kind.WRITE;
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

    /** Returns the holds of groups, followed by the single switches in the order of the run. */
    public List<Alternative> list() {
        Stream<Alternative> single = steps.stream()
                .filter(step -> step.isRace || step.isContested)
                .map(step -> new Alternative(List.of(step.change), step.isRace, step.repetition));
        return Stream.concat(hasSwitch ? Stream.empty() : groups(), single).toList();
    }

    /** Some bugs need a switch in every thread that runs the same code, as the deadlock of the dining philosophers does. */
    private Stream<Alternative> groups() {
        Map<String, List<Step>> bySite = new LinkedHashMap<>();
        for (Step step : steps) {
            if (step.change.nanos() > 0) {
                bySite.computeIfAbsent(step.change.machine() + " " + step.change.site(), any -> new ArrayList<>())
                        .add(step);
            }
        }
        return bySite.values().stream()
                .filter(passes -> passes.stream().anyMatch(step -> step.isRace))
                .map(this::holdEachThread)
                .filter(holds -> holds.size() >= GROUP_MIN)
                .map(holds -> new Alternative(holds, /* isRace= */ true, 0));
    }

    /** A held thread cannot pass the site again, so consecutive passes belong to different threads. */
    private List<Switch> holdEachThread(List<Step> passes) {
        long threads = passes.stream().mapToLong(step -> step.thread).distinct().count();
        long nanos = Math.min(HOLD.toNanos() * (1 + threads / THREADS_PER_HOLD), schedule.longestHoldNanos());
        Switch first = passes.get(0).change;
        return LongStream.range(0, threads)
                .mapToObj(i -> new Switch(first.machine(), first.site(), first.nth() + i, nanos))
                .toList();
    }

    /** Returns a hash that is equal for two runs if they differ only in the order of steps that do not conflict. */
    public long signature() {
        return signature;
    }
}
