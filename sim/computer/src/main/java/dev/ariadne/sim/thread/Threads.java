package dev.ariadne.sim.thread;

import static com.google.common.base.Verify.verify;

import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.schedule.Frameworks;
import dev.ariadne.sim.schedule.LagGenerator;
import dev.ariadne.sim.schedule.MachineSites;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.schedule.ScheduleCost;
import dev.ariadne.sim.schedule.Scheduling;
import dev.ariadne.sim.schedule.Site;
import dev.ariadne.sim.text.Secrets;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.HoldProbe;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The threads of one incarnation of a process, and their scheduler. */
public final class Threads {
    /** The minimum duration of a slice, so that time passes in every program. */
    private static final long SLICE_NANOS = 1_000;

    /** The simulated duration of reading a clock. */
    private static final long READING_NANOS = 20;

    /** A thread yields after this many clock readings, because it may be waiting for time to pass. */
    private static final int READINGS_MAX = 2_000;

    /** A traced run samples the stack for at most this many clock readings in one slice, so that a busy wait stays cheap. */
    private static final int READINGS_OBSERVED = 32;

    /** Some bugs need frequent thread switches, and others need one thread to run far ahead of another. */
    private static final int[] PLACES_PER_PREEMPTION = {3, 8, 24, 72};

    /**
     * Half of the processes switch threads at each of their first scheduling points in user code, up to this number. This finds races that need
     * several switches.
     */
    private static final int EAGER_PREEMPTIONS = 100;

    /**
     * A thread switch is the most expensive step of a run. Preemptions at a site therefore become rarer each time it has been passed this many more
     * times, down to a minimum rate.
     */
    private static final int HOT_SITE_PASSES = 128;

    private static final int HOT_SITE_RARITY = 16;

    final ThreadedHost host;
    final ThreadOwner owner;
    final Monitors monitors;

    /** The JDK's monitors, which all processes of a run share. */
    final Monitors shared;

    final Relay relay;
    public final FrozenTime frozenTime = new FrozenTime(this);
    final Schedule schedule;
    final MachineSites sites;
    final Callers callers;
    final WorkCounter work = new WorkCounter();

    /** Null unless the run has a probe, or has a planned schedule and is traced or lists its alternatives. */
    final @Nullable AccessListener accesses;

    /** Null unless the threads of this process may stall. */
    final @Nullable TestTiming timing;

    private final Predicate<String> isUserClass;

    /** The number of static initializers that the process has run. */
    int initializers;

    private final Trace trace;
    private final ActivityRecorder activities;

    /** The identity token of the process. */
    final Object process = new Object();

    private final Draws choice;
    private final Draws preemption;

    /** On average, one in this many scheduling points preempts the running thread. */
    private final int placesPerPreemption;

    private int eagerPreemptions;

    private final ArrayList<SimThread> ready = new ArrayList<>();

    /** Each access asks whether that list is empty, and a call of the list would run the hooks of its steps. */
    private boolean hasReady;

    /** The live threads, in the order in which they were started. */
    private final ArrayList<SimThread> all = new ArrayList<>();

    private @Nullable SimThread running;

    /** The position of the thread that {@link #isStuck} last found able to continue. */
    private int lastIndependent;

    private boolean sliceIsDue;
    boolean ended;

    /** The number of clock readings in this slice. */
    private int readings;

    private long lastReading = Long.MIN_VALUE;
    private @Nullable VariedClocks clocks;
    private int started;
    private long backgroundTurns;
    private int peak;

    /** The time of the local monotonic clock at which the process started. */
    final long startNanos;

    /** The simulated processor time of all threads. */
    long cpuNanos;

    /**
     * @param owner the process that owns the threads
     * @param shared the JDK's monitors, which all processes of a run share
     * @param relay shared by all processes of a run
     */
    public Threads(ThreadedHost host, ThreadOwner owner, Monitors shared, Relay relay) {
        this.host = host;
        this.owner = owner;
        this.shared = shared;
        this.relay = relay;
        trace = host.trace();
        Frameworks frameworks = new Frameworks();
        // One jar can contain both a service and its libraries.
        Predicate<String> isLibrary = name -> !owner.runsTestCode()
                && frameworks.contain(name)
                && !relay.schedule().isFocused(name)
                && !frameworks.contain(owner.command().get(0));
        isUserClass = name -> owner.isUserClass(name) && !isLibrary.test(name);
        activities = new ActivityRecorder(host, isUserClass, isLibrary);
        callers = new Callers(owner, isUserClass, relay.schedule().lines());
        schedule = relay.schedule();
        sites = schedule.sitesOf(host.id());
        HoldProbe probe = trace.probe();
        if (probe != null) {
            accesses = new ProbeRecorder(host, probe);
        } else if (schedule.scheduling() != Scheduling.PLANNED) {
            accesses = null;
        } else if (activities.isOn()) {
            accesses = new SwitchRecorder(host, schedule);
        } else {
            accesses = schedule.listsAlternatives() ? new AlternativeRecorder(schedule.alternatives()) : null;
        }
        timing = schedule.permitsStalls(host.id()) ? new TestTiming(this) : null;
        startNanos = host.now();
        monitors = new Monitors(host.draws("thread.notify"), false);
        choice = host.draws("thread.choice");
        preemption = host.draws("thread.preemption");
        placesPerPreemption = PLACES_PER_PREEMPTION[preemption.nextInt(PLACES_PER_PREEMPTION.length)];
        eagerPreemptions =
                schedule.currentScheduling() == Scheduling.RANDOM && preemption.chance(0.5) ? EAGER_PREEMPTIONS : 0;
    }

    public ActivityRecorder activities() {
        return activities;
    }

    /** Returns whether the search prefers a class, because it belongs to the user or the test focuses on it. */
    boolean isOwn(String className) {
        return isUserClass.test(className) || schedule.isFocused(className);
    }

    boolean isAnyRunnable(Predicate<SimThread> selected) {
        return all.stream().anyMatch(thread -> (!thread.isWaiting() || thread.waits.isHeld()) && selected.test(thread));
    }

    /** Returns the bit {@code 1L << number} of each thread, other than the running one, that can run within the given time. */
    long runnableWithin(long nanos) {
        long mask = 0;
        for (SimThread thread : all) {
            if (thread != running && (!thread.isWaiting() || thread.waits.remaining() <= nanos)) {
                mask |= 1L << thread.number();
            }
        }
        return mask;
    }

    void releaseUsedObjects() {
        for (SimThread thread : all) {
            if (thread.used != null) {
                thread.used.clear();
            }
        }
    }

    boolean areSeveral() {
        return all.size() > 1;
    }

    /** Returns the time until the last thread that is about to end a sleep does so, or 0 if there is no such thread. */
    long remainingShortSleep() {
        long longest = 0;
        for (SimThread thread : all) {
            long left = thread.waits.remainingSleep();
            longest = left > LagGenerator.LONGEST_SLEEP_NANOS ? longest : Math.max(longest, left);
        }
        return longest;
    }

    /** Returns the time until the first sleep of a thread ends. Returns 0 if no thread sleeps, or if a wait with a timeout is in progress. */
    long untilFirstSleepEnds() {
        long first = Long.MAX_VALUE;
        for (SimThread thread : all) {
            long sleep = thread.waits.remainingSleep();
            if (sleep > 0) {
                first = Math.min(first, sleep);
            } else if (thread.waits.remaining() != Long.MAX_VALUE && !thread.computation.isComputing()) {
                return 0;
            }
        }
        return first == Long.MAX_VALUE ? 0 : first;
    }

    /** Returns the time until each timer of this process fires, which is negative if it has fired. */
    LongStream timers() {
        return all.stream().mapToLong(thread -> thread.waits.untilLatestTimeout());
    }

    /** Returns the time until the next timer of another thread that uses files, or {@code Long.MAX_VALUE} if there is none. */
    long untilFilePoll(SimThread current) {
        return all.stream()
                .filter(thread -> thread != current && thread.passes.hasUsedDisk)
                .mapToLong(thread -> thread.waits.untilLatestTimeout())
                .filter(nanos -> nanos > 0)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Starts a thread from outside the process, such as its main thread. */
    public SimThread start(Thread thread) {
        SimThread simulated = add(thread, null);
        thread.start();
        return simulated;
    }

    SimThread add(Thread thread, @Nullable SimThread parent) {
        SimThread simulated = new SimThread(this, thread, ++started);
        simulated.follow(parent);
        simulated.settle(thread);
        all.add(simulated);
        work.changeBacklog(1);
        schedule.addOverhead(ScheduleCost.THREAD);
        peak = Math.max(peak, all.size());
        makeReady(simulated);
        return simulated;
    }

    public int started() {
        return started;
    }

    /** Returns a number that grows whenever a thread other than the first one is started or runs. */
    public long backgroundActivity() {
        return Math.max(0, started - 1) + backgroundTurns;
    }

    public long cpuNanos() {
        return cpuNanos;
    }

    int peak() {
        return peak;
    }

    void resetPeak() {
        peak = all.size();
    }

    /** Returns whether the given threads belong to this run, rather than to another run in the same JVM. */
    boolean areOfSameRun(Threads others) {
        return trace == others.trace;
    }

    public List<SimThread> alive() {
        return List.copyOf(all);
    }

    /** Returns whether any thread keeps the process alive. */
    boolean isAnyoneLeft() {
        return all.stream().anyMatch(thread -> !thread.thread().isDaemon());
    }

    /** Returns whether every thread is in a wait that only another thread of the process could end. */
    public boolean isStuck() {
        if (ended || !ready.isEmpty() || all.isEmpty()) {
            return false;
        }
        if (lastIndependent < all.size() && !all.get(lastIndependent).waits.dependsOnThreads) {
            return false; // this method runs after every slice
        }
        for (lastIndependent = 0; lastIndependent < all.size(); lastIndependent++) {
            if (!all.get(lastIndependent).waits.dependsOnThreads) {
                return false;
            }
        }
        return true;
    }

    void makeReady(SimThread thread) {
        detail("wakes", thread.label());
        thread.cause = trace.cause();
        if (running != null && running != thread) {
            running.waits.ticks.hasEffect();
        }
        ThreadObserver woken = thread.observer;
        ThreadObserver waker = woken == null || running == null ? null : running.observer;
        if (woken != null && waker != null && waker != woken && waker == ActivityRecorder.currentObserver()) {
            SimThread.simulate(() -> woken.wokenBy(waker));
        }
        ready.add(thread);
        hasReady = true;
        callSlice();
    }

    boolean isAnyReady() {
        return hasReady;
    }

    boolean isReady(SimThread thread) {
        return ready.contains(thread);
    }

    void callSlice() {
        if (!sliceIsDue && !ready.isEmpty() && !frozenTime.isActive()) {
            sliceIsDue = true;
            host.laterAnywhere(SLICE_NANOS + readings * READING_NANOS, "slice", this::slice);
        }
    }

    private void slice() {
        sliceIsDue = false;
        if (ended || ready.isEmpty()) {
            return;
        }
        int at = ready.size() == 1 ? 0 : choice.nextInt(ready.size());
        SimThread next = ready.get(at);
        ready.set(at, ready.get(ready.size() - 1));
        ready.remove(ready.size() - 1);
        hasReady = !ready.isEmpty();
        trace.mark(host.worldNow(), next.label(), host.id());
        trace.continueFrom(next.cause);
        readings = 0;
        verify(running == null, "%s runs, %s cannot", running, next);
        running = next;
        backgroundTurns += next.number() == 1 ? 0 : 1;
        next.computation.useProcessor(SLICE_NANOS);
        if (next.takesTurn()) {
            relay.turn(next);
        } else {
            turnIsOver();
        }
    }

    /** Gives turns outside the event loop until no thread is ready; see {@link FrozenTime}. */
    void runReadyThreads() {
        SimThread interrupted = running;
        while (!ready.isEmpty()) {
            SimThread next = ready.remove(0);
            hasReady = !ready.isEmpty();
            running = next;
            if (next.takesTurn()) {
                relay.lendTurn(next);
            }
        }
        running = interrupted;
    }

    /** Is called when the running thread has yielded. */
    void turnIsOver() {
        running = null;
        if (isStuck()) {
            owner.stuck();
        }
        callSlice();
    }

    void ended(SimThread thread) {
        all.remove(thread);
        work.changeBacklog(-1);
        if (!ended) {
            owner.ended(thread, isAnyoneLeft());
        }
    }

    /** Reports a detail that does not affect the run's hash; see {@link Trace#tellsDetails}. */
    void detail(String kind, String text) {
        if (trace.tellsDetails()) {
            SimThread.simulate(() -> trace.tell(host.worldNow(), kind, host.id(), host.id(), text));
        }
    }

    /** Returns whether to preempt the running thread at this scheduling point. */
    boolean preempts(Site site) {
        if (ready.isEmpty() || schedule.currentScheduling() == Scheduling.PLANNED) {
            return false;

        } else if (site.isOwn() && eagerPreemptions > 0) {
            eagerPreemptions--;
            return true;
        }
        int rarity = (int) Math.min(HOT_SITE_RARITY, 1 + site.passes() / HOT_SITE_PASSES);
        return preemption.nextInt(placesPerPreemption * rarity) == 0;
    }

    /** Reads the local monotonic clock, which advances slightly with every reading, or the wall clock that is derived from it. */
    long readClock(SimThread thread, boolean isWallClock) {
        ThreadObserver observer = readings < READINGS_OBSERVED ? thread.observer : null;
        thread.computation.useProcessor(READING_NANOS);
        if (++readings > READINGS_MAX) {
            thread.computation.spinsOnClock();
        }
        lastReading = Math.max(lastReading + 1, host.now() + readings * READING_NANOS);
        long value = isWallClock ? owner.epochNanos(lastReading) : lastReading;
        if (observer != null) {
            SimThread.simulate(() -> activities.readsClock(observer, isWallClock, value));
        }
        if (timing != null) {
            timing.readsClock();
        }
        Schedule.ClockListener listener = schedule.clockListener();
        if (listener != null && isWallClock) {
            SimThread.simulate(() -> listener.read(value, callers::shortHash));
        }
        return clocks().shown(value, isWallClock);
    }

    /** Creates the clocks on demand, because the owner does not know its program while it constructs this object. */
    VariedClocks clocks() {
        if (clocks == null) {
            clocks = SimThread.simulate(
                    () -> new VariedClocks(host, owner.isUnderTest(), schedule.longestHoldNanos() > 0));
        }
        return clocks;
    }

    /** In a traced run, records where the threads are, because the process is being paused or ended. */
    public void recordInterruption() {
        activities.interrupted(all);
    }

    /** Ends all threads. Each unwinds its own stack, and code that runs during the unwinding has no effect. */
    public void end() {
        SimThread.simulate(() -> Secrets.learnSettings(owner.properties())); // the program may have added some
        ended = true;
        ready.clear();
        hasReady = false;
        List<SimThread> left = alive();
        int before;
        do {
            before = left.size();
            List<SimThread> heldUp = new ArrayList<>();
            for (SimThread thread : left) {
                if (!thread.monitors.isHeldUp()) {
                    thread.kill();
                }
                if (thread.monitors.isHeldUp()) {
                    heldUp.add(thread);
                }
            }
            left = heldUp;
        } while (left.size() < before);
        if (activities.path != null) {
            activities.path.close();
        }
        if (all.isEmpty()) {
            monitors.clear();
        }
    }
}
