package dev.ariadne.sim.world;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A discrete-event simulation with its own clock. It runs events one at a time, ordered by time and then by the order
 * in which they were scheduled. The clock jumps from each event to the next.
 *
 * <p>All times are nanoseconds since the start of the simulation. An exception from an event propagates out of {@link
 * #runUntil} immediately.
 */
public final class World {
    /** The reason for which a run stopped. */
    public enum Stop {
        /** The condition holds. */
        CONDITION,
        /** The deadline was reached, and the clock is set to it. */
        TIME,
        /** The step budget is exhausted. */
        STEPS,
    }

    /** The start of 2026, in nanoseconds since the epoch. */
    private static final long USUAL_EPOCH_NANOS = 1_767_225_600_000_000_000L;

    private final long seed;
    private final Trace trace;
    private final List<Reseed> reseeds;

    /** Tracks the cause of each event; null if the trace has no chronicle. */
    private final @Nullable Chronicle chronicle;

    private final EventQueue queue = new EventQueue();
    private final List<Runnable> afterEveryEvent = new ArrayList<>();
    private final List<Runnable> beforeEveryRun = new ArrayList<>();

    /** The time of the current event, or the deadline that was reached. It never decreases. */
    private long now;

    private boolean keysLatenciesByTime;

    private long steps;
    private long epochNanos = USUAL_EPOCH_NANOS;
    private Variations variations = Variations.none();
    private final Addresses addresses = new Addresses();

    // State of the current run.

    private long deadline;
    private long stepsMax;

    /** The run's stop condition; null before the first run. */
    private @Nullable BooleanSupplier isOver;

    /** Whether another thread must imitate the driver (the thread that started the run) while it evaluates the stop condition. */
    private boolean needsDriverContext;

    /**
     * The value of the condition after the last event, if another thread has evaluated it. The value is kept because
     * evaluating the condition again could repeat its side effects.
     */
    private @Nullable Boolean verdict;

    private boolean isEvaluating;

    /** Null outside {@link #polling}. */
    private @Nullable Poll poll;

    /** A condition that is evaluated at regular times. */
    private static final class Poll {
        final BooleanSupplier condition;
        final long interval;
        long next;
        boolean hasHeld;

        Poll(BooleanSupplier condition, long interval, long next) {
            this.condition = condition;
            this.interval = interval;
            this.next = next;
        }
    }

    private final EventSamples samples = new EventSamples(this);

    /** Set when another thread starts to run events, and cleared when the driver has completed the work that thread left for it. */
    private boolean hasMoved;

    /** Whether the event in which the driver resumes is already complete. */
    private boolean isEventOver;

    private boolean isMoved;

    /** Whether {@link #runPartOfEvent} is running. */
    private boolean isUnfinished;

    /** The work that the other thread has left for the driver. */
    private @Nullable Runnable rest;

    public World(long seed) {
        this(seed, new Trace());
    }

    public World(long seed, Trace trace) {
        this(seed, trace, List.of());
    }

    /** @param reseeds in order of time */
    public World(long seed, Trace trace, List<Reseed> reseeds) {
        this.seed = seed;
        this.reseeds = List.copyOf(reseeds);
        this.trace = trace;
        chronicle = trace.chronicle();
    }

    public long seed() {
        return seed;
    }

    /** Returns the wall clock time at which the run begins, in nanoseconds since the epoch. */
    @Internal
    public long epochNanos() {
        return epochNanos;
    }

    /** Sets the wall clock time at which the run begins. No process may have started. */
    @Internal
    public void beginAt(long epochNanos) {
        this.epochNanos = epochNanos;
    }

    @Internal
    public Variations variations() {
        return variations;
    }

    /** Sets the variations of the run. No process may have started. */
    @Internal
    public void vary(Variations selected) {
        variations = selected;
    }

    @Internal
    public Addresses addresses() {
        return addresses;
    }

    public long now() {
        return now;
    }

    /** Returns the number of events that have run. */
    public long steps() {
        return steps;
    }

    @Internal
    public EventSamples samples() {
        return samples;
    }

    public Trace trace() {
        return trace;
    }

    /**
     * Returns a new random stream for a purpose and an entity. Its n-th value depends only on the seed, the label, the
     * entity, n and the current {@link Reseed}. Streams with equal keys yield equal values, so independent streams need different keys.
     */
    public Draws draws(String label, long... entity) {
        return new Draws(Draws.key(seed, label, entity), reseeds.isEmpty() ? null : () -> maskAt(now));
    }

    /**
     * From now on, the latency and the loss of a message or a disk call depend on its time, instead of on the number of earlier ones. An operation
     * then meets the same latencies when shrinking has removed other operations.
     */
    @Internal
    public void keyLatenciesByTime() {
        keysLatenciesByTime = true;
    }

    /** Must be called before a stream generates the latency of something that begins at the given time. */
    @Internal
    public void align(Draws latencies, long time) {
        if (keysLatenciesByTime) {
            latencies.restartAt(time);
        }
    }

    /** Like {@link #draws}, for choices that belong to the given time but may be computed earlier or later. */
    public Draws drawsAt(long time, String label, long... entity) {
        return new Draws(Draws.key(seed, label, entity), reseeds.isEmpty() ? null : () -> maskAt(time));
    }

    private long maskAt(long time) {
        for (int i = reseeds.size() - 1; i >= 0; i--) {
            if (reseeds.get(i).at() <= time) {
                return reseeds.get(i).mask();
            }
        }
        return 0;
    }

    /** Schedules an event, at the current time or later. */
    public void schedule(long at, Runnable event) {
        checkArgument(at >= now, "event at %s lies before now, %s", at, now);
        queue.add(at, chronicle == null ? event : chronicle.scheduled(event));
    }

    /** Schedules an event that the latest record causes, such as the arrival of a message that was just sent. */
    public void scheduleOutcome(long at, Runnable event) {
        checkArgument(at >= now, "event at %s lies before now, %s", at, now);
        queue.add(at, chronicle == null ? event : chronicle.outcome(event));
    }

    /**
     * Schedules an event in a lane. Among events with equal times, the events without a lane run first, followed by the
     * events of each lane in lane order. Use lanes when the moment of scheduling must not affect the order, as in code
     * that runs ahead of the world's clock.
     */
    public void schedule(long at, int lane, Runnable event) {
        checkArgument(at >= now, "event at %s lies before now, %s", at, now);
        queue.add(at, lane, chronicle == null ? event : chronicle.scheduled(event));
    }

    /** Schedules an event that can be cancelled. */
    public Timer scheduleTimer(long at, Runnable event) {
        checkArgument(at >= now, "event at %s lies before now, %s", at, now);
        Timer timer = new Timer(chronicle == null ? event : chronicle.scheduled(event));
        queue.add(at, timer);
        return timer;
    }

    /** Wraps an action that is queued outside the world's queue, so that it keeps the current cause. */
    public Runnable following(Runnable event) {
        return chronicle == null ? event : chronicle.following(event);
    }

    /** Runs a check after every event from now on, in the order in which the checks were added. */
    public void afterEveryEvent(Runnable check) {
        afterEveryEvent.add(check);
    }

    /** Runs an action whenever the driver continues the simulation. */
    @Internal
    public void beforeEveryRun(Runnable action) {
        beforeEveryRun.add(action);
    }

    /** Runs all events up to and including a time. */
    public void runUntil(long time) {
        runUntil(() -> false, time, Long.MAX_VALUE);
    }

    /**
     * Runs until the condition holds, all events up to the deadline have run, or {@code maxSteps} events have run. The
     * condition is evaluated before the first event and after each event.
     */
    public Stop runUntil(BooleanSupplier condition, long deadline, long maxSteps) {
        needsDriverContext = true;
        return run(condition, deadline, maxSteps);
    }

    /**
     * Like {@link #runUntil}, for a condition that does not depend on the state of the thread that evaluates it.
     */
    public Stop runAnywhereUntil(BooleanSupplier condition, long deadline, long maxSteps) {
        needsDriverContext = false;
        return run(condition, deadline, maxSteps);
    }

    /**
     * Performs runs that end at the first multiple of an interval at which a condition holds. That equals a loop of short runs, but any thread can
     * evaluate the condition, so the driver need not resume. The condition must have no side effects.
     */
    @Internal
    public void polling(long intervalNanos, BooleanSupplier condition, Runnable runs) {
        poll = new Poll(condition, intervalNanos, now + intervalNanos);
        try {
            runs.run();
        } finally {
            poll = null;
        }
    }

    /** Returns whether the condition of {@link #polling} has held. */
    @Internal
    public boolean hasPollHeld() {
        return poll != null && poll.hasHeld;
    }

    /** Makes the polls that precede the next event, and returns whether that event belongs to this run. */
    private boolean hasDueEvent() {
        dropCancelled();
        Poll due = poll;
        while (due != null && due.next < deadline && (queue.size() == 0 || due.next < queue.firstTime())) {
            now = due.next;
            due.hasHeld = due.condition.getAsBoolean();
            if (due.hasHeld) {
                deadline = now;
            } else {
                due.next += due.interval;
                beforeEveryRun.forEach(Runnable::run);
            }
        }
        return queue.size() > 0 && queue.firstTime() <= deadline;
    }

    private Stop run(BooleanSupplier condition, long until, long maxSteps) {
        checkArgument(until >= now, "deadline %s lies before now, %s", until, now);
        beforeEveryRun.forEach(Runnable::run);
        isOver = condition;
        verdict = null;
        deadline = hasPollHeld() ? now : until;
        stepsMax = maxSteps > Long.MAX_VALUE - steps ? Long.MAX_VALUE : steps + maxSteps;
        while (true) {
            Boolean known = verdict;
            verdict = null;
            if (known == null ? condition.getAsBoolean() : known) {
                return Stop.CONDITION;
            }
            if (!hasDueEvent()) {
                now = deadline;
                return Stop.TIME;
            }
            if (steps >= stepsMax) {
                return Stop.STEPS;
            }
            step();
        }
    }

    /** Discards cancelled events, which neither advance the clock nor trigger checks. */
    private void dropCancelled() {
        while (queue.first() instanceof Timer timer && !timer.isPending()) {
            queue.removeFirst();
        }
    }

    private void step() {
        now = queue.firstTime();
        queue.removeFirst().run();
        if (hasMoved && isSettled()) {
            return;
        }
        steps++;
        for (int i = 0; i < afterEveryEvent.size(); i++) {
            afterEveryEvent.get(i).run();
        }
    }

    // Running events on other threads.

    /** Returns whether events may run on a thread other than the driver, which is the thread that started the run. */
    public boolean canRunOn() {
        return isOver != null && afterEveryEvent.isEmpty() && !isUnfinished;
    }

    /** Runs a part of an event that has more work to do afterwards. No other thread may continue the run meanwhile. */
    @Internal
    public void runPartOfEvent(Runnable part) {
        boolean wasUnfinished = isUnfinished;
        isUnfinished = true;
        try {
            part.run();
        } finally {
            isUnfinished = wasUnfinished;
        }
    }

    /**
     * Continues the run on another thread while the driver waits inside the current event. This call completes that
     * event. Events then run as usual until the run ends, the next event {@linkplain MovableEvent cannot move}, or
     * {@code isBreak} returns true after an event.
     *
     * @param asDriver evaluates the run's condition as the driver would
     * @return whether {@code isBreak} stopped the loop; if not, the driver must resume
     */
    @Internal
    public boolean runOn(BooleanSupplier isBreak, Predicate<BooleanSupplier> asDriver) {
        hasMoved = true;
        isEventOver = false;
        isMoved = true;
        try {
            steps++;
            // A poll advances the clock, so it must not precede the end of the run.
            while (poll == null ? hasMovableEvent() && !mustStop(asDriver) : !mustStop(asDriver) && hasMovableEvent()) {
                now = queue.firstTime();
                queue.removeFirst().run();
                if (rest != null || isBreak.getAsBoolean()) {
                    return rest == null;
                }
                steps++;
            }
            isEventOver = true;
        } catch (Throwable e) {
            rest = () -> rethrow(e);
        } finally {
            isMoved = false;
        }
        return false;
    }

    /** A condition that is written in another JVM language can throw checked exceptions. */
    @SuppressWarnings("unchecked")
    private static <E extends Throwable> void rethrow(Throwable thrown) throws E {
        throw (E) thrown;
    }

    private boolean hasMovableEvent() {
        return steps < stepsMax && hasDueEvent() && queue.first() instanceof MovableEvent event && event.canMove();
    }

    private boolean mustStop(Predicate<BooleanSupplier> asDriver) {
        BooleanSupplier condition = Objects.requireNonNull(isOver);
        if (!needsDriverContext) {
            return condition.getAsBoolean();
        }
        boolean holds;
        isEvaluating = true;
        try {
            holds = asDriver.test(condition);
        } finally {
            isEvaluating = false;
        }
        // The condition may have scheduled or cancelled events.
        if (holds || rest != null || !hasMovableEvent()) {
            verdict = holds;
        }
        return verdict != null;
    }

    /** Returns whether a thread other than the driver is evaluating the condition. That thread can leave work to the driver with {@link #finish}. */
    @Internal
    public boolean isEvaluatingElsewhere() {
        return isEvaluating;
    }

    /** Runs the final part of an event on the driver thread. */
    public void finish(Runnable last) {
        if (isMoved) {
            Runnable earlier = rest;
            rest = earlier == null
                    ? last
                    : () -> {
                        earlier.run();
                        last.run();
                    };
        } else {
            last.run();
        }
    }

    /** Completes the work that another thread has left for the driver. Returns whether the event is complete. */
    private boolean isSettled() {
        hasMoved = false;
        Runnable left = rest;
        rest = null;
        if (left != null) {
            left.run();
        }
        return isEventOver;
    }
}
