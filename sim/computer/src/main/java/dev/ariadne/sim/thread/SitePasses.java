package dev.ariadne.sim.thread;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.observe.StalledThread;
import dev.ariadne.sim.race.StaleRead;
import dev.ariadne.sim.schedule.Pass;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.schedule.Site;
import dev.ariadne.sim.schedule.SiteCoverage.Use;
import dev.ariadne.sim.schedule.Strategies;
import dev.ariadne.sim.schedule.Switch;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.ToLongBiFunction;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Applies the run's {@link Schedule} to one thread as it passes code sites. All methods run on that thread, except {@link #startedBy}. */
final class SitePasses implements Pass {
    /**
     * One helper method often writes many kinds of files, so this many initial passes of a disk site are also counted separately for each chain of
     * callers.
     */
    private static final int PASSES_WITH_CALLERS = 100;

    private static final Pattern STARTS_THREAD = Pattern.compile("start|submit|execute|schedule|invoke|Async");

    private final SimThread thread;
    private final Threads threads;
    private final Schedule schedule;
    private final boolean isDense;

    private @Nullable Site start;
    private @Nullable Site previous;

    /** The pass about which the strategies are deciding. */
    private @Nullable Site deciding;

    private @Nullable Site beforeDeciding;
    private Use useOfDeciding = Use.MEMORY;

    /** Continues the hold that a strategy has chosen for that pass. */
    private @Nullable LongSupplier extension;

    boolean hasUsedDisk;
    private boolean wakesUp;

    /** The object that the thread accesses at its next site. It is kept only until then, and only if the process has a listener. */
    private @Nullable Object target;

    private int part;

    /** The site of the instruction that the thread is about to execute, and the number of that pass. */
    private @Nullable Site latest;

    private long latestPass;

    SitePasses(SimThread thread) {
        this.thread = thread;
        threads = thread.threads;
        schedule = threads.schedule;
        isDense = schedule.dense().isPresent() && threads.owner.isUnderTest();
    }

    /** Must be called on the parent thread. */
    void startedBy(SitePasses parent) {
        start = parent.current();
        reportOverlap();
    }

    /** A thread that the JDK starts on its own has only an unrelated earlier site of its parent. */
    Optional<StackTraceElement> startLine() {
        return Optional.ofNullable(start)
                .map(Site::code)
                .filter(code -> STARTS_THREAD.matcher(code.called()).find())
                .map(CodeSite::frame);
    }

    private void reportOverlap() {
        if (threads.areSeveral() && SimThread.simulate(threads.owner::isUnderTest)) {
            SimThread.simulate(schedule::threadsOverlap);
        }
    }

    private Site current() {
        return siteAt(thread.site);
    }

    private Site siteAt(int index) {
        Site site = threads.sites.find(index);
        return site != null
                ? site
                : SimThread.simulate(() -> threads.sites.add(index, threads.callers::inPlan, threads::isOwn));
    }

    void uses(Object accessed, int accessedPart) {
        if (threads.accesses != null) {
            target = accessed;
            part = accessedPart;
        }
    }

    /** Passes an access site. Only a plan or a search for data races can hold the thread there, so the site has no effect on other runs. */
    void access(int index) {
        if (thread.loaderDepth > 0) {
            target = null;
            return;
        }
        Site site = siteAt(index);
        long nanos = schedule.count(site, Use.MEMORY) ? schedule.plannedHold(site) : Schedule.NO_HOLD;
        Site before = previous == null ? site : previous;
        if (nanos == Schedule.NO_HOLD
                && schedule.strategies.choosesAt(site, threads.isAnyReady())
                && threads.areSeveral()
                && !threads.frozenTime.isActive()) {
            nanos = decide(site, before, Use.MEMORY, Strategies::atAccess);
        }
        pass(site, before, nanos);
    }

    /** Passes a switch point, at which the thread may be held or preempted. */
    void point(Use use) {
        // The JVM holds a lock of its own while it links a class and calls a loader. Another thread that needs the
        // class
        // would block where the scheduler cannot see it, so threads do not switch inside a loader.
        if (thread.loaderDepth > 0) {
            target = null;
            return;
        }
        Site site = current();
        Site before = previous == null ? site : previous;
        previous = site;
        long nanos = Schedule.NO_HOLD;
        boolean startsFault = false;
        if (schedule.count(site, use)) {
            nanos = schedule.plannedHold(site);
            startsFault = SimThread.simulate(() -> schedule.fireTriggers(site));
        }
        if (nanos == Schedule.NO_HOLD) {
            nanos = decide(site, before, use, Strategies::atPoint);
        }
        if (nanos == Schedule.NO_HOLD && threads.preempts(site)) {
            nanos = 0;
        }
        pass(site, before, nanos);
        if (startsFault) {
            thread.waits.holdFor(1); // the fault begins in a separate event
        }
        if (site.readsSharedState()) {
            thread.computation.polled();
        }
        thread.computation.afterPoint();
    }

    private long decide(Site site, Site before, Use use, ToLongBiFunction<Strategies, Pass> decision) {
        if (threads.areSeveral() && !isDense && !site.code().isStep()) {
            schedule.passesConcurrently(site);
        }
        deciding = site;
        beforeDeciding = before;
        useOfDeciding = use;
        boolean wasInside = thread.inside;
        thread.inside = true;
        try {
            return decision.applyAsLong(schedule.strategies, this);
        } finally {
            thread.inside = wasInside;
        }
    }

    @Override
    public Site site() {
        return Objects.requireNonNull(deciding);
    }

    @Override
    public Site previous() {
        return Objects.requireNonNull(beforeDeciding);
    }

    @Override
    public Site start() {
        return start == null ? site() : start;
    }

    @Override
    public int thread() {
        return thread.number();
    }

    @Override
    public boolean isDense() {
        return isDense;
    }

    @Override
    public boolean hasRivals() {
        return threads.areSeveral();
    }

    @Override
    public boolean isContested() {
        return threads.isAnyReady();
    }

    @Override
    public boolean isAnyRunnable(IntPredicate numbers) {
        return threads.isAnyRunnable(other -> other != thread && numbers.test(other.number()));
    }

    @Override
    public long remainingShortSleep() {
        return threads.remainingShortSleep();
    }

    @Override
    public boolean changesFile() {
        return useOfDeciding == Use.DISK && !thread.steps.isQuery();
    }

    @Override
    public long untilFilePoll() {
        return threads.untilFilePoll(thread);
    }

    @Override
    public LongStream timers() {
        return threads.timers();
    }

    @Override
    public void extendWith(LongSupplier further) {
        extension = further;
    }

    /** Passes the first step of a new thread, at which the thread may be late. */
    void begin() {
        reportOverlap(); // the harness starts threads without a parent
        if (start != null) {
            step(start, CodeSite.Kind.START);
        }
    }

    /** Passes the step before a bind or a connect, at which the thread may be late. */
    void beforeSocketCall(CodeSite.Kind kind) {
        step(current(), kind);
    }

    /** A step is never preempted, because a preemption takes no time and the next switch point has the same effect. */
    private void step(Site call, CodeSite.Kind kind) {
        if (thread.loaderDepth > 0) {
            target = null;
            return;
        }
        Site step = SimThread.simulate(() -> threads.sites.step(call, kind, threads.callers::inPlan));
        long nanos = schedule.count(step, Use.MEMORY) ? schedule.plannedHold(step) : Schedule.NO_HOLD;
        if (nanos == Schedule.NO_HOLD) {
            long delay = decide(step, step, Use.MEMORY, Strategies::atStep);
            nanos = threads.sites.mayDelay(step, kind) ? delay : Schedule.NO_HOLD;
        }
        pass(step, step, nanos);
    }

    /** Holds the thread unless the duration is {@link Schedule#NO_HOLD}, and reports the pass to the listener. */
    private void pass(Site site, Site before, long nanos) {
        if (thread.memory != null && thread.memory.hasWorkAtPass()) {
            SimThread.simulate(thread.memory::beforePass);
        }
        latest = site;
        latestPass = site.passes();
        AccessListener listener = threads.accesses;
        // A report shows only the planned switches of a dense run.
        if (listener == null || schedule.currentScheduling() != schedule.scheduling()) {
            target = null;
            if (nanos != Schedule.NO_HOLD) {
                hold(site, nanos);
            }
            return;
        }
        Access access = new Access(thread, site, target, part);
        target = null;
        if (nanos == Schedule.NO_HOLD) {
            listener.passed(access);
        } else {
            listener.held(access, before, nanos);
            hold(site, nanos);
            listener.resumed(access);
        }
    }

    private void hold(Site site, long nanos) {
        schedule.recordHold(site, nanos);
        if (schedule.isStall(nanos)) {
            traceStall(site, threads.host.worldNow());
            if (threads.timing != null) {
                threads.timing.stalls(thread, site, nanos);
            }
        }
        if (nanos == 0) {
            thread.requeue();
        } else if (extension == null) {
            thread.waits.holdFor(nanos);
        } else {
            holdAndExtend(site, nanos, extension);
        }
        if (thread.memory != null && site.code().kind() == CodeSite.Kind.INSIDE_CALL) {
            SimThread.simulate(thread.memory::resumesInsideJdk);
        }
    }

    private void holdAndExtend(Site site, long nanos, LongSupplier next) {
        extension = null;
        int index = schedule.switches().size() - 1;
        long since = threads.host.worldNow();
        thread.waits.holdFor(nanos, () -> {
            long further = next.getAsLong();
            if (further != Schedule.NO_HOLD) {
                schedule.extendHold(index, further);
                long elapsed = threads.host.worldNow() - since;
                if (!schedule.isStall(elapsed) && schedule.isStall(elapsed + further)) {
                    traceStall(site, since);
                }
            }
            return further;
        });
    }

    private void traceStall(Site site, long since) {
        SimThread.simulate(() -> threads.host
                .trace()
                .attach(new StalledThread(
                        since, threads.host.id(), thread.name(), site.code().frame())));
    }

    /** Passes the site of a disk call. It is a switch point only in a varied run. */
    void diskCall() {
        Site site = current();
        hasUsedDisk = true;
        if (thread.site != 0
                && thread.loaderDepth == 0
                && threads.areSeveral()
                && SimThread.simulate(schedule::switchesBeforeDiskCalls)) {
            thread.point(Use.DISK);
        } else {
            passDiskSite(site);
        }
        if (site.passes() <= PASSES_WITH_CALLERS && threads.sites.needsCallers()) {
            passDiskSite(SimThread.simulate(() -> threads.sites.withCallers(site, threads.callers.shortHash())));
        }
    }

    /** A hold after a disk call has the same effect on the file system as a slow call, so it is safe in the middle of an operation. */
    void afterDiskCall() {
        if (isDense && schedule.switchesAfterDiskCall(current())) {
            thread.point(Use.DISK);
        }
    }

    private void passDiskSite(Site site) {
        if (schedule.count(site, Use.DISK)) {
            SimThread.simulate(() -> schedule.fireTriggers(site));
        }
    }

    void beforeWait() {
        Site site = current();
        wakesUp = schedule.wakesUpAt(site);
        if (threads.accesses != null) {
            threads.accesses.waits(thread, site, wakesUp);
        }
    }

    /** Returns whether the read that follows the latest site is stale. The hooks must be disabled. */
    boolean choosesToMiss(StaleRead read) {
        Site site = latestAt(read.read().site());
        boolean isStale = site != null && schedule.hasWeakOutcomeAt(site, latestPass, Switch.STALE_READ);
        if (site != null && threads.accesses != null) {
            threads.accesses.reads(thread, site, latestPass, read, isStale);
        }
        return isStale;
    }

    /** Like {@link #choosesToMiss}, for a weak compare-and-set. */
    boolean choosesToFail(CodeSite code) {
        Site site = latestAt(code);
        boolean fails = site != null && schedule.hasWeakOutcomeAt(site, latestPass, Switch.FAILED_SWAP);
        if (site != null && threads.accesses != null) {
            threads.accesses.swaps(thread, site, latestPass, fails);
        }
        return fails;
    }

    /** Returns null unless a plan can name the pass of the current instruction. */
    private @Nullable Site latestAt(CodeSite code) {
        boolean hasPass = latest != null && latest.code().equals(code) && !code.equals(CodeSite.UNKNOWN);
        return hasPass && thread.loaderDepth == 0 && !threads.frozenTime.isActive() ? latest : null;
    }

    boolean takeSpuriousWakeUp() {
        boolean result = wakesUp;
        wakesUp = false;
        return result;
    }
}
