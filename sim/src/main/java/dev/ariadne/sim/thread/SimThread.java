package dev.ariadne.sim.thread;

import dev.ariadne.sim.hook.Baton;
import dev.ariadne.sim.hook.ContinuationThreads;
import dev.ariadne.sim.hook.Continuations;
import dev.ariadne.sim.hook.FileCalls;
import dev.ariadne.sim.hook.Gone;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.NetCalls;
import dev.ariadne.sim.hook.TestThreads;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Timer;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A simulated thread. All its methods but {@link #goOn} and {@link #kill} run on it, or on another one that has the baton. */
public final class SimThread extends Guest {
    private enum State {
        READY,
        RUNNING,
        WAITING,
        ENDED,
    }

    /** So often a thread of a dead process may catch what ends it before it is left where it is. */
    private static final int CAUGHT_MAX = 1_000;

    /** How long, in real time, a thread may take to give way after somebody has lost patience. */
    private static final long GRACE_NANOS = 2_000_000_000;

    /** After so long without an answer, in real time, it is worth a look whether the JVM keeps a thread out of a monitor. */
    private static final long LOOK_NANOS = 1_000_000;

    /** How long many turns of a loop take, which a program may make to wait for something. */
    private static final long TURNS_NANOS = 1_000_000;

    /** A thread that spends more slices reading the clock without blocking, about 10 ms, is waiting for time to pass. */
    private static final int CLOCK_SPINS_MAX = 250;

    /** The duration of each further slice of such a thread. It bounds the real time that a busy wait costs. */
    private static final long CLOCK_SPIN_NANOS = 1_000_000;

    /** A thread that reads its interrupt status more often without yielding is spinning. */
    private static final int MAX_INTERRUPT_POLLS = 1 << 22;

    final Threads threads;
    private final Thread thread;
    private final int number;
    private final String label;
    private final Draws draws;
    private final Baton toThread = new Baton();
    private final Baton toWorld = new Baton();

    /** The real thread on whose stack it is; null while it is nowhere but in its {@link #continuation}. */
    private final AtomicReference<@Nullable Thread> place = new AtomicReference<>();

    /** What it is on a JVM that lets threads change places; null if it is a thread of the JVM. */
    private final @Nullable Object continuation;

    /** The real thread that drives the world while this one runs. */
    private @Nullable Thread driver;

    private State state = State.READY;
    private boolean begun;
    private boolean isPermitted;
    private boolean isInterrupted;
    private boolean wakesOnInterrupt;

    /** How often this thread has read its own interrupt status since it last yielded. */
    private int interruptPolls;

    /** The number of slices that the thread has spent reading the clock since it last blocked. */
    private int clockSpins;

    /** What made it ready to go on, for a trace that keeps a chronicle. */
    int cause;

    /** The state that the program sees while this thread waits. As on a JVM, waiting for I/O counts as running. */
    private Thread.State waitState = Thread.State.RUNNABLE;

    /** The object on which this thread is in {@code Object.wait}. */
    private @Nullable Object waitsOn;

    private final WaitStatistics blocked = new WaitStatistics();
    private final WaitStatistics waited = new WaitStatistics();
    private long cpuNanos;
    private @Nullable Throwable lastUncaught;

    private boolean timedOut;
    private volatile boolean killed;
    private int thrown;

    /** The monitor or lock that it waits for without an end in sight. */
    @Nullable
    Object waitsFor;

    private final HeldMonitors jdkMonitors = new HeldMonitors(this);

    /** What others can lock while this thread waits, though the JVM has entered it for this one. */
    private @Nullable Object without;

    /** The object without whose monitor the real thread cannot go on. */
    private volatile @Nullable Object needs;

    private boolean dependsOnThreads;

    /** Whom to tell that it is on a real thread, where it waits for its turn; null if it is to go on. */
    private @Nullable Runnable arrival;

    /** Set when it ran on without giving way, and whoever drives the world has stopped waiting for it. */
    private volatile boolean isLost;

    /** Whether the thread is waiting only because its own computation takes time. */
    private boolean isTurning;

    private final List<SimThread> joiners = new ArrayList<>();

    SimThread(Threads threads, Thread thread, int number) {
        this.threads = threads;
        this.thread = thread;
        this.number = number;
        label = "thread" + number;
        draws = threads.host.draws("thread.draws." + number);
        if (threads.relay.carriers().areUsed() && !TestThreads.isClaimed(thread)) {
            continuation = Continuations.of(this::live);
            inside = true; // until it begins
        } else {
            continuation = null;
            place.set(thread);
        }
    }

    private void live() {
        try {
            ContinuationThreads.live(thread);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /** The thread of the JDK. */
    public Thread thread() {
        return thread;
    }

    /** Names it in traces. */
    String label() {
        return label;
    }

    boolean isDaemon() {
        return thread.isDaemon();
    }

    @Override
    public String toString() {
        return thread.getName() + " (" + number + ")";
    }

    // The baton.

    /** Hears that it is its turn. Returns whether it can go on, and not only once another one has left a monitor. */
    boolean takesTurn() {
        if (isInLine()) {
            return false;
        }
        state = State.RUNNING;
        return true;
    }

    /** Lets the thread run until it, or one that has had a turn after it, gives way; called by whoever drives the world. */
    void goOn() {
        driver = Continuations.carrier();
        resume();
        for (long nanos = LOOK_NANOS; !toWorld.take(nanos); nanos = Math.min(2 * nanos, 100 * LOOK_NANOS)) {
            SimThread running = killed ? this : threads.relay.running(this);
            if (Thread.interrupted()) { // it has said what it had to
                threads.relay.recall();
                running.isLost = !toWorld.take(GRACE_NANOS);
                if (!running.isLost && !running.isTurning) {
                    throw new IllegalStateException("interrupted");
                }
                throw new SpinningError(running);
            }
            if (running.isKeptOut()) {
                return;
            }
        }
    }

    /** Whether the JVM keeps it out of a monitor that another thread of its run holds; then it is in line for that. */
    private boolean isKeptOut() {
        Object keptFrom = JvmMonitors.keepOut(this);
        if (keptFrom == null || threads.relay.isMoved()) {
            return false;
        }
        needs = keptFrom;
        dependsOnThreads = true;
        return isInLine();
    }

    /** Whether somebody else holds what the real thread needs; then it is in line for that. */
    private boolean isInLine() {
        Object needed = needs;
        if (needed == null) {
            return false;
        }
        Monitors.unqueue(this);
        boolean isInLine = threads.monitors.queueIfTaken(this, needed) || threads.shared.queueIfTaken(this, needed);
        if (isInLine) {
            state = State.WAITING;
        }
        return isInLine;
    }

    /** Whether the real thread cannot go on, nor end, before another one that is alive has. */
    boolean isHeldUp() {
        Object needed = needs;
        return needed != null && !(threads.monitors.isFree(this, needed) && threads.shared.isFree(this, needed));
    }

    /** Ends its code; called by whoever drives the world. Nothing that it does on the way out has an effect. */
    void kill() {
        killed = true;
        if (isLost) {
            resume();
            toWorld.take(GRACE_NANOS);
        } else {
            state = State.RUNNING;
            goOn();
        }
    }

    /** Lets it go on from wherever it is. */
    void resume() {
        if (!isNowhere() || !threads.relay.carriers().carry(this)) {
            toThread.give(place());
        }
    }

    /** Hands the turn over, to whoever drives the world if there is no next one, and waits for the next turn. */
    private void handOver(@Nullable SimThread next) {
        if (continuation != null && threads.relay.carriers().leave(this, next, jdkMonitors.isAnyByJvm())) {
            Runnable told = arrival;
            if (told != null) {
                arrival = null;
                told.run();
                toThread.take();
            }
            return;
        }
        if (next == null) {
            giveWay();
        } else {
            next.resume();
        }
        toThread.take();
    }

    /** Gives the turn back to whoever drives the world. */
    void giveWay() {
        SimThread asked = killed || isLost ? this : threads.relay.first(this);
        Thread waiting = asked.driver;
        if (waiting == null) {
            throw new AssertionError("nobody waits for " + asked);
        }
        asked.toWorld.give(waiting);
    }

    private void giveWayOrRunOn() {
        SimThread next = killed ? null : threads.relay.runOn(this);
        if (next != this) {
            handOver(next);
        }
    }

    /** Gives way, and returns when it may go on. */
    private void pause() {
        interruptPolls = 0;
        jdkMonitors.tell();
        boolean wasInside = inside;
        inside = true;
        try {
            Object left = without;
            needs = left;
            if (left != null) {
                giveWay();
                toThread.takeWithout(left);
                needs = null;
            } else {
                giveWayOrRunOn();
            }
        } finally {
            inside = wasInside;
        }
        checkAlive();
    }

    /** Ends the code of a thread whose process is no more. */
    void checkAlive() {
        if (!killed) {
            return;
        }
        if (++thrown > CAUGHT_MAX) {
            inside = true;
            while (true) {
                handOver(null); // and never has another turn
            }
        }
        throw new Gone();
    }

    // Waiting.

    /**
     * Waits until {@link #wake}, an interrupt if it is to end the wait, or the time is up on the local clock.
     *
     * @param nanos how long at most; {@link Long#MAX_VALUE} for ever
     */
    void waitFor(long nanos, boolean isInterruptible) {
        checkAlive();
        if (!isTurning) {
            clockSpins = 0;
        }
        state = State.WAITING;
        wakesOnInterrupt = isInterruptible;
        timedOut = false;
        WaitStatistics statistics =
                Monitors.wantedBy(this) != null ? blocked : waitState == Thread.State.RUNNABLE ? null : waited;
        if (statistics != null) {
            statistics.begin(threads.host.now());
        }
        Timer timer = nanos == Long.MAX_VALUE ? null : threads.host.after(Math.max(0, nanos), this::timeOut);
        pause();
        if (statistics != null) {
            statistics.end(threads.host.now());
        }
        waitState = Thread.State.RUNNABLE;
        wakesOnInterrupt = false;
        if (timer != null) {
            timer.cancel();
        }
    }

    /** As {@link #waitFor}, for what another thread of the process has to do. */
    void waitForThreads(long nanos, boolean isInterruptible) {
        dependsOnThreads = nanos == Long.MAX_VALUE;
        try {
            waitFor(nanos, isInterruptible);
        } finally {
            dependsOnThreads = false;
        }
    }

    /** Whether it waits, without an end in sight, for what only another thread of its process can do. */
    boolean dependsOnThreads() {
        return dependsOnThreads;
    }

    /** Makes the next wait appear as {@code WAITING} or {@code TIMED_WAITING}. */
    void showWaiting(boolean isTimed) {
        waitState = isTimed ? Thread.State.TIMED_WAITING : Thread.State.WAITING;
    }

    /** Returns the time of the local clock after a delay, or {@link Long#MAX_VALUE} if the delay is practically infinite. */
    private long deadline(long nanos) {
        return nanos > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : threads.host.now() + nanos;
    }

    private void timeOut() {
        timedOut = true;
        wake();
    }

    /** Whether the last wait ended because its time was up. */
    boolean hasTimedOut() {
        return timedOut;
    }

    /** Lets a thread that waits go on. */
    void wake() {
        if (state == State.WAITING) {
            state = State.READY;
            threads.makeReady(this);
        }
    }

    @Override
    public void yieldNow() {
        checkAlive();
        state = State.READY;
        threads.makeReady(this);
        pause();
    }

    @Override
    public void point() {
        checkAlive();
        threads.detail("point", label);
        if (threads.preempts()) {
            yieldNow();
        }
    }

    @Override
    public void turns() {
        computeFor(TURNS_NANOS);
    }

    /** Ends a slice in which the thread has read the clock very often. */
    void spinsOnClock() {
        if (clockSpins < CLOCK_SPINS_MAX) {
            clockSpins++;
            yieldNow();
        } else {
            computeFor(CLOCK_SPIN_NANOS);
        }
    }

    private void computeFor(long nanos) {
        isTurning = true;
        useProcessor(nanos);
        waitFor(nanos, false);
        isTurning = false;
    }

    @Override
    public void sleep(long nanos) throws InterruptedException {
        checkSleepInterrupt();
        long until = deadline(nanos);
        do {
            showWaiting(true);
            waitFor(until == Long.MAX_VALUE ? Long.MAX_VALUE / 2 : until - threads.host.now(), true);
            checkSleepInterrupt();
        } while (threads.host.now() < until);
    }

    private void checkSleepInterrupt() throws InterruptedException {
        if (clearInterrupt()) {
            throw new InterruptedException("sleep interrupted");
        }
    }

    @Override
    public void park(long nanos) {
        parkFor(nanos == 0 ? Long.MAX_VALUE : nanos, nanos != 0);
    }

    @Override
    public void parkUntil(long epochMillis) {
        long until = TimeUnit.MILLISECONDS.toNanos(Math.max(0, epochMillis));
        parkFor(Math.max(1, until - epochNanos()), true);
    }

    private void parkFor(long nanos, boolean isTimed) {
        checkAlive();
        if (threads.monitors.isLockedOutside(this)) {
            Baton.rest();
            return;
        }
        if (!isPermitted && !isInterrupted) {
            if (nanos == Long.MAX_VALUE) {
                threads.monitors.checkLocks(this);
            }
            showWaiting(isTimed);
            waitForThreads(nanos, true);
            waitsFor = null;
        } else {
            point();
        }
        isPermitted = false;
    }

    @Override
    public void unpark() {
        if (Guest.of(Thread.currentThread()) instanceof SimThread other && !threads.areOfSameRun(other.threads)) {
            return; // it looks again by itself, see parkFor
        }
        isPermitted = true;
        if (wakesOnInterrupt) {
            wake();
        }
    }

    // Interrupts.

    @Override
    public void interrupt() {
        isInterrupted = true;
        if (wakesOnInterrupt) {
            wake();
        }
    }

    @Override
    public boolean isInterrupted() {
        // Loops in the JDK are not counted, and some of them spin on this method until another thread makes progress.
        if (current() == this && ++interruptPolls > MAX_INTERRUPT_POLLS) {
            turns();
        }
        return isInterrupted;
    }

    @Override
    public boolean clearInterrupt() {
        boolean was = isInterrupted;
        isInterrupted = false;
        return was;
    }

    void checkInterrupt() throws InterruptedException {
        if (clearInterrupt()) {
            throw new InterruptedException();
        }
    }

    // Life.

    @Override
    public void starts(Thread other) {
        checkAlive();
        threads.add(other);
    }

    @Override
    public void adopt(Thread other) {
        simulate(() -> threads.add(other));
    }

    @Override
    public void begin() {
        if (!begun) {
            begun = true;
            inside = true;
            if (continuation == null) {
                toThread.take();
            }
            inside = false;
            checkAlive();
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
            threads.ended(this);
            joiners.forEach(SimThread::wake);
            if (!killed) {
                threads.monitors.notifyEnded(thread);
            }
            if (continuation == null) {
                giveWay(); // or else its carrier does
            }
        }
    }

    @Override
    public boolean isCarried() {
        return continuation != null;
    }

    /** The real thread that it is on, where it stands still for good if the JVM keeps it out of a monitor. */
    Thread place() {
        Thread there = place.get();
        return there == null ? thread : there;
    }

    boolean isNowhere() {
        return place.get() == null;
    }

    /** Gives it a real thread to be on. Returns false if it has one, or is over. */
    boolean take(Thread carrier) {
        return place.compareAndSet(null, carrier) && isAlive();
    }

    /** Has it wait for its next turn on the real thread that it is about to come to. */
    void stay(Runnable whenThere) {
        arrival = whenThere;
    }

    /** Lets it go on, on the real thread that calls this and that it has taken, until it leaves that. */
    void carry(Thread carrier) {
        Continuations.run(Objects.requireNonNull(continuation), carrier, thread);
        place.set(null);
    }

    @Override
    public StackTraceElement[] stackTrace() {
        Object left = continuation;
        Thread there = place.get();
        if (left == null || (there == null && !(begun && isAlive()))) {
            return thread.getStackTrace();
        }
        return there == null ? Continuations.stack(left) : Continuations.above(there.getStackTrace());
    }

    @Override
    public boolean isAlive() {
        return state != State.ENDED;
    }

    @Override
    public Thread.State state() {
        if (state != State.WAITING) {
            return state == State.ENDED ? Thread.State.TERMINATED : Thread.State.RUNNABLE;
        }
        if (waitsFor != null && !(waitsFor instanceof AbstractOwnableSynchronizer)) {
            return Thread.State.BLOCKED;
        }
        return waitState;
    }

    @Override
    public List<Thread> threads() {
        return simulate(() -> threads.alive().stream().map(SimThread::thread).toList());
    }

    @Override
    public void join(Guest other, long nanos) throws InterruptedException {
        SimThread awaited = (SimThread) other;
        long until = nanos == 0 ? Long.MAX_VALUE : deadline(nanos);
        while (awaited.isAlive() && threads.host.now() < until) {
            checkInterrupt();
            long left = until == Long.MAX_VALUE ? until : until - threads.host.now();
            if (threads.monitors.holds(this, awaited.thread)) {
                await(awaited.thread, nanos == 0 ? 0 : left); // as on a JVM, joining releases the thread's monitor
            } else {
                awaited.joiners.add(this);
                showWaiting(nanos != 0);
                waitForThreads(left, true);
                awaited.joiners.remove(this);
                checkInterrupt();
            }
        }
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
    }

    @Override
    public void leave(Object monitor) {
        if (!killed) {
            threads.monitors.leave(this, monitor);
        }
    }

    @Override
    public void enterShared(Object monitor) {
        checkAlive();
        jdkMonitors.enter(monitor, false);
    }

    @Override
    public void entered(Object monitor) {
        if (needs != null) { // the JVM kept it out, and lets it in at a moment of its own
            inside = true;
            toThread.takeWithout(monitor);
            inside = false;
            needs = null;
            dependsOnThreads = false;
            Monitors.unqueue(this);
        }
        checkAlive();
        without = monitor;
        try {
            jdkMonitors.enter(monitor, true);
        } finally {
            without = null;
        }
    }

    @Override
    public void leaveShared(Object monitor) {
        jdkMonitors.leave(monitor);
    }

    @Override
    public boolean holds(Object monitor) {
        Objects.requireNonNull(monitor);
        return jdkMonitors.holds(monitor) || threads.monitors.holds(this, monitor);
    }

    @Override
    public void await(Object monitor, long nanos) throws InterruptedException {
        checkAlive();
        jdkMonitors.tell();
        int shared = threads.shared.leaveAll(this, monitor);
        without = Thread.holdsLock(monitor) ? monitor : null;
        waitsOn = monitor;
        try {
            showWaiting(nanos != 0);
            threads.monitors.await(this, monitor, nanos == 0 ? Long.MAX_VALUE : nanos);
            threads.shared.enterAgain(this, monitor, shared);
        } finally {
            waitState = Thread.State.RUNNABLE;
            waitsOn = null;
            without = null;
        }
    }

    @Override
    public void notify(Object monitor, boolean all) {
        checkAlive();
        jdkMonitors.tell();
        threads.monitors.notify(this, monitor, all);
    }

    // Time and chance.

    @Override
    public long nanoTime() {
        checkAlive();
        threads.detail("clock", label);
        return threads.nanoTime(this);
    }

    @Override
    public long epochNanos() {
        return threads.owner.epochNanos(nanoTime());
    }

    @Override
    public long draw() {
        threads.detail("draw", label);
        return draws.nextLong();
    }

    @Override
    public int drawHash(int kind) {
        int hash = threads.owner.drawHash(kind);
        if (threads.host.trace().tellsDetails()) {
            threads.detail("hash", label + " " + Integer.toHexString(kind) + " " + Integer.toHexString(hash));
        }
        return hash;
    }

    @Override
    public long salt() {
        return threads.owner.salt();
    }

    // The process.

    @Override
    public int next(Series series) {
        return threads.owner.next(series);
    }

    @Override
    public long processId() {
        return 1_000L * threads.host.incarnation() + threads.host.id();
    }

    @Override
    public int processors() {
        return threads.owner.processors();
    }

    @Override
    public ForkJoinPool commonPool() {
        return threads.owner.commonPool();
    }

    @Override
    public ScheduledThreadPoolExecutor delayer() {
        return simulate(threads.owner::delayer);
    }

    @Override
    public void exit(int status, boolean runsHooks) {
        checkAlive();
        threads.owner.exit(status, runsHooks);
        while (true) {
            waitFor(Long.MAX_VALUE, false);
        }
    }

    @Override
    public void addShutdownHook(Thread hook) {
        checkAlive();
        threads.owner.addShutdownHook(hook);
    }

    @Override
    public boolean removeShutdownHook(Thread hook) {
        return threads.owner.removeShutdownHook(hook);
    }

    @Override
    public Error refuse(String call) {
        checkAlive();
        simulate(() -> threads.owner.refuse(call));
        while (true) {
            waitFor(Long.MAX_VALUE, false);
        }
    }

    @Override
    public Error refuse(String call, String remedy) {
        checkAlive();
        simulate(() -> threads.owner.refuse(call, remedy));
        while (true) {
            waitFor(Long.MAX_VALUE, false);
        }
    }

    @Override
    public void warn(String warning) {
        if (!killed) {
            simulate(() -> threads.owner.warn(warning));
        }
    }

    @Override
    public ClassLoader systemLoader() {
        return threads.owner.systemLoader();
    }

    @Override
    public Object process() {
        return threads.process;
    }

    /** Lets calls of the disk run, and waits until they are over. */
    public void useDisk(Runnable calls) {
        checkAlive();
        boolean[] isOver = {false};
        boolean was = inside;
        inside = true;
        try {
            threads.host.useDisk(calls, () -> {
                isOver[0] = true;
                wake();
            });
            while (!isOver[0]) {
                waitFor(Long.MAX_VALUE, false);
            }
        } finally {
            inside = was;
        }
    }

    @Override
    public FileCalls files() {
        return threads.owner.files();
    }

    @Override
    public NetCalls net() {
        checkAlive();
        return threads.owner.net();
    }

    @Override
    public Map<String, @Nullable Object> statics() {
        return threads.owner.statics();
    }

    @Override
    public Object beans() {
        return simulate(threads.owner::beans);
    }

    @Override
    public Properties properties() {
        return threads.owner.properties();
    }

    @Override
    public void properties(@Nullable Properties replaced) {
        threads.owner.properties(replaced);
    }

    @Override
    public Map<String, String> environment() {
        return threads.owner.environment();
    }

    @Override
    public PrintStream output(boolean isError) {
        return threads.owner.output(isError);
    }

    @Override
    public void output(boolean isError, PrintStream replaced) {
        threads.owner.output(isError, replaced);
    }

    // Diagnostics.

    @Override
    public void captured(Throwable thrown) {
        simulate(() -> threads.owner.captured(this, thrown));
    }

    @Override
    public void retrieved(Throwable thrown) {
        simulate(() -> threads.owner.retrieved(thrown));
    }

    @Override
    public ThreadGroup mainGroup() {
        return threads.owner.mainGroup();
    }

    @Override
    public void note(String kind, String text) {
        simulate(() ->
                threads.host.trace().tell(threads.host.worldNow(), kind, threads.host.id(), threads.host.id(), text));
    }

    @Override
    public List<String> command() {
        return threads.owner.command();
    }

    @Override
    public List<String> allowedNativeCode() {
        return threads.owner.allowedNativeCode();
    }

    @Override
    public @Nullable Object awaitedMonitor() {
        Object entering = Monitors.wantedBy(this);
        return entering == null ? waitsOn : entering;
    }

    @Override
    public List<Object> heldMonitors() {
        List<Object> held = threads.monitors.heldBy(this);
        jdkMonitors.addTo(held);
        return held;
    }

    @Override
    public long blockedCount() {
        return blocked.count();
    }

    @Override
    public long blockedNanos() {
        return blocked.nanos(threads.host.now());
    }

    @Override
    public long waitedCount() {
        return waited.count();
    }

    @Override
    public long waitedNanos() {
        return waited.nanos(threads.host.now());
    }

    @Override
    public long cpuNanos() {
        return cpuNanos;
    }

    @Override
    public long processCpuNanos() {
        return threads.cpuNanos;
    }

    @Override
    public long startedThreads() {
        return threads.started();
    }

    @Override
    public int peakThreads() {
        return threads.peak();
    }

    @Override
    public void resetPeakThreads() {
        threads.resetPeak();
    }

    @Override
    public long uptimeNanos() {
        return threads.host.now() - threads.startNanos;
    }

    @Override
    public long startEpochMillis() {
        return threads.owner.startEpochMillis();
    }

    /** Accounts for simulated processor time. */
    void useProcessor(long nanos) {
        cpuNanos += nanos;
        threads.cpuNanos += nanos;
    }

    /** Runs the simulation's own code on whatever thread this is; hooks leave it alone. */
    public static void simulate(Runnable code) {
        simulate(() -> {
            code.run();
            return code;
        });
    }

    /** As the other one, for code that gives something. */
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
