package dev.ariadne.sim.thread;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.agent.install.ProgramClasses;
import dev.ariadne.sim.hook.Gone;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.RaceHooks;
import dev.ariadne.sim.hook.ThreadIds;
import dev.ariadne.sim.hook.UsedObjects;
import dev.ariadne.sim.hook.thread.LoopHooks;
import dev.ariadne.sim.hook.thread.ThreadHooks;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.race.ThreadEvents;
import dev.ariadne.sim.race.ThreadMemory;
import dev.ariadne.sim.schedule.SiteCoverage.Use;
import dev.ariadne.sim.schedule.StepVisits;
import dev.ariadne.sim.schedule.Thresholds;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.EventSamples;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A simulated thread and its scheduling state. It implements the hooks of the thread, and delegates most of them to its parts. The driver, which is
 * the real thread that runs the world, calls {@link #takesTurn} and {@link #kill}. All other methods run on the simulated thread that has the turn.
 */
public final class SimThread extends ProcessGuest {
    private enum State {
        READY,
        RUNNING,
        WAITING,
        ENDED,
    }

    /** How often a killed thread may catch {@link Gone} before it is abandoned. */
    private static final int CAUGHT_MAX = 1_000;

    private final Thread thread;
    private final int number;
    private final String label;
    private final Draws draws;

    final Execution execution;
    final Computation computation;
    final Waits waits = new Waits(this);
    final DiskWait disk = new DiskWait(this);
    final ThreadMonitors monitors = new ThreadMonitors(this);
    final SitePasses passes = new SitePasses(this);
    final StepPasses steps = new StepPasses(this);
    public final OperationWaits operationWaits = new OperationWaits(this);
    public final AwaitedTasks awaitedTasks = new AwaitedTasks(this);

    /** Null unless the run is traced. */
    final @Nullable ThreadObserver observer;

    /** Null unless the run detects data races or permits stale reads. */
    private final @Nullable ThreadEvents events;

    /** Null unless the run permits stale reads. */
    final @Nullable ThreadMemory memory;

    /** The number of static initializers on this thread's stack. */
    int initializerDepth;

    /** The trace event that made this thread ready. */
    int cause;

    /** The monitor that this thread waits to enter. */
    @Nullable
    Object waitsFor;

    private State state = State.READY;
    private boolean begun;
    private volatile boolean killed;
    private int thrown;
    private @Nullable Throwable lastUncaught;

    SimThread(Threads threads, Thread thread, int number) {
        super(threads);
        this.thread = thread;
        this.number = number;
        label = "thread" + number;

        used = threads.schedule.stepsInsideJdk() ? new UsedObjects() : null;
        observer = threads.activities().observe(this);
        listener = observer == null ? null : new TraceListener(this, observer);
        draws = threads.host.draws("thread.draws." + number);
        events = threads.schedule.eventsOf(new ThreadEvents.Identity(
                threads.process, thread.getName(), threads.owner.runsTestCode(), new MemoryOwner(this)));
        races = events;
        memory = events == null ? null : events.memory;
        memoryListener = memory;
        execution = new Execution(this);
        computation = new Computation(this, threads);
        inside = isCarried(); // until it begins
    }

    /** Returns the {@link Thread} object that the program sees. */
    public Thread thread() {
        return thread;
    }

    /** Returns the name of this thread in reports. A virtual thread without a name is identified by its ID. */
    public String name() {
        return isVirtual() && thread.getName().isEmpty() ? "virtual-" + ThreadIds.number(thread) : thread.getName();
    }

    /** Returns the process that this thread belongs to, for code that implements an operating system on a machine. */
    public ThreadedHost host() {
        return threads.host;
    }

    /** Records a denial for the report of a stalled run. */
    public void reportDenial(Denial denial, String program) {
        threads.owner.denied(denial, program);
    }

    public ThreadOwner owner() {
        return threads.owner;
    }

    public boolean hasProcessEnded() {
        return threads.ended;
    }

    /** Counts a static initializer that this thread is about to run. */
    public void countInitializer() {
        initializerDepth++;
        threads.sites.countInitializer();
        threads.relay.reportInitializers(++threads.initializers);
    }

    public void endInitializer() {
        initializerDepth--;
    }

    /**
     * Passes the access site at the start of the static initializer of one of the user's classes. Another thread can then claim a class that this
     * initializer needs. Classes of libraries have no such site, because a framework initializes thousands of them.
     */
    public void beforeInitializer(Class<?> type) {
        if (threads.schedule.observesAccesses()
                && threads.isAnyReady()
                && simulate(() -> threads.isOwn(type.getName()))) {
            access(simulate(() -> initializingSite(type.getName()).index()));
        }
    }

    private static CodeSite initializingSite(String className) {
        StackTraceElement line = Arrays.stream(Stacks.ofCurrentThread())
                .filter(frame -> Stacks.isOfProgram(frame) && frame.getLineNumber() >= 0)
                .findFirst()
                .orElse(new StackTraceElement(className, "<clinit>", null, -1));
        return CodeSite.initializing(line, className);
    }

    public FrozenTime frozenTime() {
        return threads.frozenTime;
    }

    public boolean isVirtual() {
        return ThreadHooks.isVirtual(thread);
    }

    /** Returns the name of this thread in traces. */
    String label() {
        return label;
    }

    public int number() {
        return number;
    }

    @Override
    public String toString() {
        return name() + " (" + number + ")";
    }

    // Turns.

    /** Starts a turn. Returns false if this thread must first wait for another thread to release a monitor. */
    boolean takesTurn() {
        if (monitors.isInLine()) {
            return false;
        }
        state = State.RUNNING;
        return true;
    }

    /** Makes this thread unwind its stack. Code that runs during the unwinding has no effect on the simulation. */
    void kill() {
        killed = true;
        if (execution.isLost()) {
            execution.resumeLost();
        } else {
            state = State.RUNNING;
            execution.goOn();
        }
    }

    /** Yields, and returns when this thread has the turn again. */
    void pause() {
        computation.beforePause();
        monitors.inJdk.tell();
        boolean wasInside = inside;
        inside = true;
        try {
            switchMemory();
            EventSamples samples = threads.host.world().samples();
            if (samples.isDue() && !killed) {
                samples.add(threads.owner.name(), startLine());
            }
            if (!monitors.yieldWithoutMonitor()) {
                SimThread next = killed ? null : threads.relay.runOn(this);
                if (next != this) {
                    execution.handOver(next);
                }
            }
            switchMemory();
        } finally {
            inside = wasInside;
        }
        checkAlive();
    }

    private void switchMemory() {
        if (memory != null) {
            memory.atSwitch();
        }
    }

    @Override
    public boolean isKilled() {
        return killed;
    }

    @Override
    Error waitUntilKilled() {
        while (true) {
            waits.waitFor(Long.MAX_VALUE, false);
        }
    }

    @Override
    void checkAlive() {
        if (!killed) {
            return;
        }
        if (++thrown > CAUGHT_MAX) {
            inside = true;
            while (true) {
                execution.handOver(null); // the thread never gets another turn
            }
        }
        throw new Gone();
    }

    void markWaiting() {
        state = State.WAITING;
    }

    boolean isWaiting() {
        return state == State.WAITING;
    }

    /** Makes this thread ready if it is waiting. */
    void wake() {
        if (state == State.WAITING) {
            state = State.READY;
            threads.makeReady(this);
        }
    }

    @Override
    public void yieldNow() {
        callerPolled();
        if (!computation.omitsYield()) {
            requeue();
        }
    }

    /** Lets another ready thread go first. */
    void requeue() {
        checkAlive();
        state = State.READY;
        threads.makeReady(this);
        pause();
    }

    // The order of threads.

    /** Orders this thread after another one. If the other thread is unknown, such as that of the test, this thread follows all threads. */
    void follow(@Nullable Guest other) {
        Thread caller = Thread.currentThread();
        if (events != null && (Guest.of(caller) == null || isOfSameRun(caller))) {
            events.follow(other instanceof SimThread known ? known.events : null);
        }
    }

    /** Reports a write to the direction of a TCP connection that the key identifies. */
    public void sendsOn(int key) {
        if (events != null && threads.owner.isUnderTest()) {
            reportIo(RaceHooks.Event.SEND, null, key);
        }
    }

    /** Reports input from the network. The key is that of {@link #sendsOn}, or {@link RaceHooks#ANY}. */
    public void receivedOn(int key) {
        reportIo(RaceHooks.Event.RECEIVE, null, key);
    }

    private void precedeCallerIfEnded() {
        if (events != null && state == State.ENDED && current() instanceof SimThread caller) {
            caller.follow(this);
        }
    }

    // Code sites and loops.

    public boolean isInDenseRun() {
        return threads.schedule.dense().isPresent();
    }

    @Override
    public void point() {
        point(Use.MEMORY);
    }

    /** Passes a switch point at the current site. */
    public void point(Use use) {
        checkAlive();
        if (threads.frozenTime.isActive()) {
            return;
        }
        threads.detail("point", label);
        if (observer != null) {
            simulate(observer::atSchedulingPoint);
        }
        passes.point(use);
    }

    /**
     * Passes the switch point and the step before a send, and returns whether a fault has begun at that step.
     *
     * @param peer the number of the receiving machine; not positive if there is none
     * @param isRequest whether the thread writes to an outgoing TCP connection
     */
    public boolean beforeSend(int peer, boolean isRequest) {
        waits.ticks.hasEffect();
        point(Use.SEND);
        return !threads.frozenTime.isActive() && steps.beforeSend(peer, isRequest);
    }

    /** Returns the recorded step of the send in progress, or null if the run does not record that send. */
    public @Nullable StepVisits currentSend() {
        return steps.currentSend;
    }

    @Override
    public void caught(int line) {
        threads.schedule.handlersThatRan().set(line);
        threads.schedule.handlersThatRan().set(SourceLine.at(line).index()); // a line can have several clauses
    }

    @Override
    public void limitsFuture(Object future, long nanos) {
        steps.limitsFuture(future, nanos);
    }

    @Override
    public void futureTimesOut(Object future) {
        simulate(() -> threads.schedule.futureTimeouts().expired(future));
    }

    /** Returns the counter of this thread's process. */
    public WorkCounter work() {
        return threads.work;
    }

    @Override
    public void changesBacklog(int tasks) {
        threads.work.changeBacklog(tasks);
    }

    @Override
    public void delaysTask(long nanos) {
        threads.work.taskDelayed(nanos);
        if (threads.timing != null) {
            threads.timing.taskDelayed(nanos);
        }
    }

    @Override
    public void schedulesPeriodicTask() {
        if (threads.timing != null) {
            threads.timing.hasPeriodicTask = true;
        }
    }

    @Override
    public void repeatsTask() {
        threads.work.periodicTaskRan();
    }

    @Override
    public void compares(long value, long limit, int line) {
        Thresholds thresholds = threads.schedule.thresholds();
        Thresholds.Comparison known = thresholds.find(line);
        (known != null ? known : simulate(() -> thresholds.add(line, limit))).add(value, limit);
    }

    @Override
    public void uses(Object target, int part) {
        passes.uses(target, part);
    }

    @Override
    public void access(int accessSite) {
        if (!killed) {
            passes.access(accessSite);
        }
    }

    @Override
    public boolean addStepsTo(Class<?> type) {
        return ProgramClasses.addStepsTo(type);
    }

    /** Passes the step before a bind or a connect, which accesses a port. */
    public void beforeSocketCall(CodeSite.Kind kind, int port) {
        checkAlive();
        if (port != 0) {
            uses(threads.host, port);
        }
        passes.beforeSocketCall(kind);
    }

    @Override
    public void beforeWait() {
        passes.beforeWait();
    }

    @Override
    public boolean takeSpuriousWakeUp() {
        return passes.takeSpuriousWakeUp();
    }

    @Override
    public void turns() {
        computation.afterBatchOfIterations();
    }

    @Override
    public boolean iterated(long total, int method) {
        return computation.afterOpenIterations(total, method);
    }

    @Override
    public boolean iteratedBounded(long total, int method) {
        return computation.afterBoundedIterations(total, method);
    }

    @Override
    public void loopHolds(int slot, long bits, @Nullable Object reference) {
        computation.loops.holds(slot, bits, reference);
    }

    @Override
    public void loopSampled(int jump, int slots) {
        computation.loops.sampled(jump, slots);
    }

    @Override
    public void iteratedOnFlag(int count) {
        computation.afterFlagIterations(count);
    }

    @Override
    public void iteratedWithCallbacks(int count, long total) {
        computation.afterIterationsWithCallbacks(count, total);
    }

    @Override
    public void beforeCollection() {
        threads.schedule.addLoopIterations(2L * LoopHooks.ITERATIONS); // a full collection takes about as long
        simulate(threads::releaseUsedObjects);
        if (memory != null) {
            simulate(memory::releaseAll);
        }
    }

    @Override
    public void callsMock() {
        computation.callsMock();
        RaceHooks.exchange(RaceHooks.MOCKS, RaceHooks.ANY);
    }

    /** Counts a poll for the simulated thread that is running the program's code, if there is one. */
    private static void callerPolled() {
        if (current() instanceof SimThread caller) {
            caller.computation.polled();
        }
    }

    // Waits and interrupts.

    @Override
    public void sleep(long nanos) throws InterruptedException {
        waits.sleep(nanos);
    }

    @Override
    public void park(long nanos) {
        waits.park(nanos == 0 ? Long.MAX_VALUE : nanos, nanos != 0);
    }

    @Override
    public void parkUntil(long epochMillis) {
        long until = TimeUnit.MILLISECONDS.toNanos(Math.max(0, epochMillis));
        waits.park(Math.max(1, until - epochNanos()), true);
    }

    @Override
    public void unpark() {
        follow(current());
        waits.unpark();
    }

    @Override
    public void interrupt() {
        follow(current());
        waits.interrupt();
    }

    @Override
    public boolean isInterrupted() {
        callerPolled();
        if (current() == this) {
            computation.beforeInterruptPoll();
        } else if (events != null && waits.isInterrupted && current() instanceof SimThread caller) {
            caller.follow(this); // an interrupt happens before its detection by any thread (JLS 17.4.4)
        }
        return waits.isInterrupted;
    }

    @Override
    public boolean clearInterrupt() {
        callerPolled();
        boolean was = waits.isInterrupted;
        waits.isInterrupted = false;
        return was;
    }

    // Lifecycle.

    @Override
    public void starts(Thread other) {
        checkAlive();
        threads.add(other, this).passes.startedBy(passes);
    }

    @Override
    public void adopt(Thread other) {
        simulate(() -> threads.add(other, null));
    }

    @Override
    public void begin() {
        if (!begun) {
            begun = true;
            inside = true;
            if (!isCarried()) {
                execution.awaitTurn();
            }
            inside = false;
            checkAlive();
            computation.synchronizes();
            passes.begin();
        }
    }

    @Override
    public void ending() {
        inside = killed;
    }

    @Override
    public void end() {
        if (state != State.ENDED) {
            inside = true;
            state = State.ENDED;
            switchMemory();
            computation.end();
            threads.ended(this);
            waits.wakeJoiners();
            if (!killed) {
                threads.monitors.notifyEnded(thread);
            }
            if (!isCarried()) {
                execution.giveWay(); // for a continuation, the carrier returns the turn
            }
        }
    }

    @Override
    public boolean isCarried() {
        return execution.isCarried();
    }

    @Override
    public StackTraceElement[] stackTrace() {
        return execution.stackTrace(begun && isAlive());
    }

    @Override
    public boolean isAlive() {
        callerPolled();
        precedeCallerIfEnded();
        return state != State.ENDED;
    }

    @Override
    public Thread.State state() {
        precedeCallerIfEnded();
        callerPolled();
        if (state != State.WAITING) {
            return state == State.ENDED ? Thread.State.TERMINATED : Thread.State.RUNNABLE;
        }
        // Tests wait for this state before they read a thread's results, which works on HotSpot.
        if (memory != null && current() instanceof SimThread caller) {
            caller.follow(this);
        }
        if (waitsFor != null) {
            return Thread.State.BLOCKED;
        }
        return waits.shownState;
    }

    @Override
    public void join(Guest other, long nanos) throws InterruptedException {
        waits.join((SimThread) other, nanos);
        ((SimThread) other).precedeCallerIfEnded();
    }

    @Override
    public boolean uncaught(Throwable exception) {
        if (killed) {
            return false;
        }
        if (exception == lastUncaught) {
            return true; // a handler has passed it on to the thread group
        }
        lastUncaught = exception;
        return simulate(() -> threads.owner.uncaught(this, exception));
    }

    // Monitors.

    @Override
    public void enter(Object monitor) {
        checkAlive();
        threads.monitors.enter(this, monitor);
        RaceHooks.acquire(monitor, RaceHooks.MONITOR);
    }

    @Override
    public void enterAtSite(Object monitor) {
        checkAlive();
        threads.monitors.enter(this, monitor, CodeSite.at(site));
        RaceHooks.acquire(monitor, RaceHooks.MONITOR);
    }

    @Override
    public void leave(Object monitor) {
        if (!killed) {
            RaceHooks.release(monitor, RaceHooks.MONITOR);
            threads.monitors.leave(this, monitor);
        }
    }

    @Override
    public void enterShared(Object monitor) {
        checkAlive();
        monitors.inJdk.enter(monitor, false);
        RaceHooks.acquire(monitor, RaceHooks.MONITOR);
    }

    @Override
    public void entered(Object monitor) {
        monitors.entered(monitor);
        RaceHooks.acquire(monitor, RaceHooks.MONITOR);
    }

    @Override
    public void leaveShared(Object monitor) {
        RaceHooks.release(monitor, RaceHooks.MONITOR);
        monitors.inJdk.leave(monitor);
    }

    @Override
    public boolean holds(Object monitor) {
        Objects.requireNonNull(monitor);
        return monitors.inJdk.holds(monitor) || threads.monitors.holds(this, monitor);
    }

    @Override
    public void await(Object monitor, long nanos) throws InterruptedException {
        RaceHooks.release(monitor, RaceHooks.MONITOR);
        try {
            monitors.await(monitor, nanos);
        } finally {
            RaceHooks.acquire(monitor, RaceHooks.MONITOR);
        }
    }

    @Override
    public void notify(Object monitor, boolean all) {
        checkAlive();
        monitors.inJdk.tell();
        threads.monitors.notify(this, monitor, all);
    }

    // Time and randomness.

    @Override
    public long nanoTime() {
        return readClock(false);
    }

    private long readClock(boolean isWallClock) {
        checkAlive();
        threads.detail("clock", label);
        waits.ticks.readsClock();
        computation.beforeClockReading();
        return threads.readClock(this, isWallClock);
    }

    @Override
    public long epochNanos() {
        return readClock(true);
    }

    @Override
    public long draw() {
        threads.detail("draw", label);
        computation.loops.readsInput();
        return draws.nextLong();
    }

    @Override
    public int drawHash(int kind) {
        computation.loops.readsInput();
        int hash = threads.owner.drawHash(kind);
        if (threads.host.trace().tellsDetails()) {
            threads.detail("hash", label + " " + Integer.toHexString(kind) + " " + Integer.toHexString(hash));
        }
        return hash;
    }

    // Disk access.

    /** Runs disk operations and waits until they have completed. */
    public void useDisk(Runnable calls) {
        reportIo(RaceHooks.Event.RELEASE, RaceHooks.FILES, RaceHooks.ANY);
        waits.ticks.hasEffect();
        disk.run(calls);
    }

    // Diagnostics.

    /** Reports that this thread has been repeating something for seconds without a pause. */
    public void spins(String description) {
        threads.owner.listener().spins(this, description);
    }

    @Override
    public void meets(Throwable exception, int line, boolean isCaught) {
        if (!killed) {
            if (exception instanceof AssertionError) {
                threads.schedule.stallEffects.testFails();
            }
            threads.owner.listener().meets(this, exception, line, isCaught);
        }
    }

    @Override
    public void advances(int line, boolean isReturn) {
        if (!killed) {
            threads.owner.listener().advances(this, line, isReturn);
        }
    }

    /** Returns the line of the program that has started this thread, if it is known. */
    public Optional<StackTraceElement> startLine() {
        return passes.startLine();
    }

    /** Returns how long this thread has been in its current wait, or zero if the wait has a timeout. Any thread may call this between two turns. */
    public Duration blockedWithoutTimeout() {
        return Duration.ofNanos(waits.untimedNanos());
    }

    /** Returns whether this thread waits for a lock or a signal that only another thread of its process can provide. */
    public boolean waitsForOtherThread() {
        return isWaiting() && waits.dependsOnThreads;
    }

    @Override
    public void captured(Throwable thrown) {
        threads.activities().setInFuture(thrown, true);
        if (memory != null) {
            simulate(memory::caught);
        }
        simulate(() -> threads.owner.captured(this, thrown));
    }

    @Override
    public @Nullable Object awaitedMonitor() {
        return monitors.awaited();
    }

    @Override
    public List<Object> heldMonitors() {
        List<Object> held = threads.monitors.heldBy(this);
        monitors.inJdk.addTo(held);
        return held;
    }

    @Override
    public long blockedCount() {
        return waits.blocked.count();
    }

    @Override
    public long blockedNanos() {
        return waits.blocked.nanos(threads.host.now());
    }

    @Override
    public long waitedCount() {
        return waits.waited.count();
    }

    @Override
    public long waitedNanos() {
        return waits.waited.nanos(threads.host.now());
    }

    @Override
    public long cpuNanos() {
        return computation.cpuNanos();
    }

    /** Runs simulator code on the current thread, with the hooks disabled. */
    public static void simulate(Runnable code) {
        simulate(() -> {
            code.run();
            return code;
        });
    }

    /** Like {@link #simulate(Runnable)}, for code that returns a value. */
    public static <T extends @Nullable Object> T simulate(Supplier<T> code) {
        Guest guest = Guest.current();
        if (guest == null) {
            return code.get();
        }
        guest.inside = true;
        try {
            return code.get();
        } finally {
            guest.inside = false;
        }
    }
}
