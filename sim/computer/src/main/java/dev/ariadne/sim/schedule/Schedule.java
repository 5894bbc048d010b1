package dev.ariadne.sim.schedule;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.race.ThreadEvents;
import dev.ariadne.sim.world.Variation;
import dev.ariadne.sim.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The scheduling decisions of one run, for all its machines. */
public final class Schedule {
    public static final long NO_HOLD = -1;

    private static final Duration DEFAULT_LONGEST_HOLD = Duration.ofMillis(16);

    /** Later preemptions are not recorded, because shrinking them would take too long. */
    private static final int RECORDED_MAX = 20_000;

    private final World world;
    private final Map<Integer, MachineSites> machines = new TreeMap<>();
    private final Set<String> focusedPrefixes = new LinkedHashSet<>();
    private List<String> declaredPackages = List.of();
    private final List<Switch> recorded = new ArrayList<>();
    private final Steps steps = new Steps();
    private final LineTable lines = new LineTable();
    private final Timeouts timeouts = new Timeouts();
    private final Thresholds thresholds = new Thresholds();
    private final HeldTime heldTime = new HeldTime(this::now);
    private final BitSet handlers = new BitSet();
    private final FutureTimeouts futureTimeouts = new FutureTimeouts();

    public final Strategies strategies;
    public final StallEffects stallEffects = new StallEffects();

    private Scheduling scheduling;
    private long longestHoldNanos = DEFAULT_LONGEST_HOLD.toNanos();
    private long planEnd = Long.MAX_VALUE;
    Runnable afterInitializer = () -> {};

    /** Returns whether an idle timer thread may oversleep, and records that in the run's plan. */
    public BooleanSupplier mergesTicks = () -> false;

    private boolean isCalm;
    private boolean hasPlannedHold;
    private boolean holdsAtAccessSite;
    private boolean hasPlannedStaleRead;
    private @Nullable Alternatives alternatives;
    private boolean listsAlternatives;
    private long loopIterations;
    private long overhead;
    private boolean chargesMockCalls;
    private @Nullable DenseSchedule dense;
    private boolean holdsInsideJdk;

    /** The machine whose holds are stalls if they exceed {@link TimerRaces#STALL_MIN_NANOS}, or 0. */
    private int stallingMachine;

    private long longestStallNanos = TimerRaces.STALL_MAX_NANOS;
    private boolean hasConcurrentOwnCode;
    private long workBeforeOverlap;
    private @Nullable ClockListener clockListener;
    private ThreadEvents.@Nullable Source clocks;

    public Schedule(World world, Scheduling scheduling) {
        this.world = world;
        this.scheduling = scheduling;
        strategies = new Strategies(world, this);
    }

    public Scheduling scheduling() {
        return isPlanOver() ? Scheduling.RANDOM : scheduling;
    }

    /** Like {@link #scheduling}, but is random in the first rounds of a shrunk dense run. */
    public Scheduling currentScheduling() {
        return dense != null && dense.isInRandomRounds() ? Scheduling.RANDOM : scheduling();
    }

    /** Makes the run a dense one. */
    public void beDense(DenseStyle style, OptionalInt randomRounds) {
        dense = new DenseSchedule(world, this, style, randomRounds);
        strategies.useDense(dense);
    }

    /** The file operations of the user's code are switch points during dense rounds. Those of libraries would dilute the holds. */
    public boolean switchesAfterDiskCall(Site site) {
        return site.isOwn && site.use == SiteCoverage.Use.DISK && dense != null && !dense.isCalm();
    }

    /** Returns whether a disk call begins with a switch point. A dense run has its own points; see {@link #switchesAfterDiskCall}. */
    public boolean switchesBeforeDiskCalls() {
        return dense == null && world.variations().use(Variation.FILE_SWITCHES);
    }

    public Optional<DenseSchedule> dense() {
        return Optional.ofNullable(dense);
    }

    /**
     * Switches from the planned schedule to random scheduling at the given time. This is for a run that follows its plan up to that time and then
     * makes different choices.
     */
    public void endPlanAt(long time) {
        planEnd = scheduling == Scheduling.PLANNED ? time : Long.MAX_VALUE;
    }

    private boolean isPlanOver() {
        return world.now() >= planEnd;
    }

    /** Must be called before the first thread starts. */
    public void use(Scheduling other) {
        scheduling = other;
    }

    /** Sets the longest generated hold. Zero turns generated holds and spurious wake-ups off. */
    public void longestHold(Duration time) {
        longestHoldNanos = time.toNanos();
        if (dense != null) {
            dense.limitStalls(longestHoldNanos);
        }
        longestStallNanos = Math.min(TimerRaces.STALL_MAX_NANOS, longestHoldNanos);
        strategies.limitHolds(longestHoldNanos);
    }

    /** Lets the timers of a test on a machine overtake its threads; see {@link TimerRaces}. Must be called before that machine starts. */
    public void permitStalls(int machine) {
        stallingMachine = machine;
    }

    public boolean permitsStalls(int machine) {
        return machine == stallingMachine;
    }

    long longestStallNanos() {
        return longestStallNanos;
    }

    public long longestHoldNanos() {
        return longestHoldNanos;
    }

    /** Returns whether a read that races may return an older value, and a weak compare-and-set may fail. */
    public boolean permitsStaleReads() {
        return strategies.searchesDataRaces() || hasPlannedStaleRead;
    }

    /** Must be called before the first thread of a planned search for data races starts. */
    public void listAlternatives() {
        listsAlternatives = true;
    }

    public boolean listsAlternatives() {
        return listsAlternatives;
    }

    /** Returns the other schedules that this run suggests. It has none without {@link #listAlternatives}. */
    public Alternatives alternatives() {
        if (alternatives == null) {
            alternatives = new Alternatives(this);
        }
        return alternatives;
    }

    /** Counts iterations of long loops, which cost real time but hardly any events. */
    public void addLoopIterations(long change) {
        loopIterations += change;
    }

    public long loopIterations() {
        return Math.max(0, loopIterations);
    }

    /** Counts work of the simulator or of a test framework, in the unit of {@link ScheduleCost}. */
    public void addOverhead(long work) {
        overhead += work;
    }

    private long workSoFar() {
        long accesses = reachedSites()
                .filter(site -> site.code.isAccess())
                .mapToLong(Site::passes)
                .sum();
        return ScheduleCost.workOf(passes() - accesses, accesses, loopIterations(), world.steps());
    }

    public ScheduleCost cost() {
        long work = workSoFar() + overhead;
        long initializers = machines.values().stream()
                .mapToLong(sites -> sites.initializers)
                .sum();
        return new ScheduleCost(
                Math.max(0, work - workBeforeOverlap), work + ScheduleCost.INITIALIZER_COST * initializers);
    }

    public void useClocks(ThreadEvents.Source source) {
        clocks = source;
    }

    public @Nullable ThreadEvents eventsOf(ThreadEvents.Identity thread) {
        return clocks == null ? null : clocks.eventsOf(thread);
    }

    /** Returns whether threads must report their steps inside the JDK's classes. */
    public boolean stepsInsideJdk() {
        return strategies.searchesDataRaces() || holdsInsideJdk;
    }

    /** Must be called when a process under test has several threads. Code without switch points is invisible, so any of them may run the user's code. */
    public void threadsOverlap() {
        workBeforeOverlap = hasConcurrentOwnCode ? workBeforeOverlap : workSoFar();
        hasConcurrentOwnCode = true;
    }

    /** Returns whether the test's own code may have run in a process with several threads, so that it can have a data race. */
    public boolean hasConcurrentOwnCode() {
        return hasConcurrentOwnCode;
    }

    /** Receives the readings of the machines' wall clocks. */
    public interface ClockListener {
        /** @param callers supplies a hash of the calling lines, which takes a stack walk */
        void read(long epochNanos, IntSupplier callers);
    }

    public void listenToClocks(ClockListener listener) {
        clockListener = listener;
    }

    public @Nullable ClockListener clockListener() {
        return clockListener;
    }

    /** Counts the calls of mocks as work, so that a busy loop of such calls lets simulated time pass sooner. */
    public void chargeMockCalls() {
        chargesMockCalls = true;
    }

    public boolean chargesMockCalls() {
        return chargesMockCalls;
    }

    /** Stops generating holds and spurious wake-ups, so that the system can recover undisturbed. */
    public void calm() {
        isCalm = true;
    }

    /** Generates holds again, at their initial rate. */
    public void restart() {
        isCalm = false;
        strategies.restart();
    }

    /** Returns whether the seed may currently do more than preempt threads. */
    boolean disturbs() {
        return !isCalm && currentScheduling() == Scheduling.RANDOM;
    }

    boolean generatesHolds() {
        return longestHoldNanos > 0 && disturbs();
    }

    // Plans.

    /** Adds a switch of a plan. */
    public void plan(Switch planned) {
        Pending pending = sitesOf(planned.machine()).pendingAt(planned.site());
        if (planned.nanos() == Switch.WAKE_UP) {
            pending.wakeUps.add(planned.nth());
        } else if (!planned.isHold()) {
            pending.weakOutcomes.add(planned.nth());
            hasPlannedStaleRead = true;
        } else {
            pending.holds.put(planned.nth(), planned.nanos());
            hasPlannedHold = true;
            holdsAtAccessSite |= planned.site().endsWith(CodeSite.ACCESS);
            holdsInsideJdk |= planned.site().endsWith(CodeSite.INSIDE);
        }
    }

    /** Returns whether programs must report their accesses, because the run searches for a race or explains one, or its plan names an access site. */
    public boolean observesAccesses() {
        return holdsAtAccessSite
                || permitsStaleReads()
                || world.trace().probe() != null
                || (hasPlannedHold
                        && scheduling == Scheduling.PLANNED
                        && world.trace().keepsActivities());
    }

    /** Runs an action when a machine passes a site for the nth time from now on. */
    public void trigger(int machine, String site, long nth, Runnable action) {
        sitesOf(machine).pendingAt(site).add(nth, action);
    }

    public LineTable lines() {
        return lines;
    }

    public Steps steps() {
        return steps;
    }

    public Timeouts timeouts() {
        return timeouts;
    }

    public FutureTimeouts futureTimeouts() {
        return futureTimeouts;
    }

    public Thresholds thresholds() {
        return thresholds;
    }

    /** Returns the delays of the threads of all machines. */
    public HeldTime heldTime() {
        return heldTime;
    }

    /** Returns the indexes of the source lines at which a catch clause has begun to run. */
    public BitSet handlersThatRan() {
        return handlers;
    }

    /** Returns the sites that the machines have passed. */
    public Stream<Site> reachedSites() {
        return machines.values().stream().flatMap(sites -> sites.reached().stream());
    }

    /** Returns the switches that have happened, in order. In a long run, the later preemptions are missing. */
    public List<Switch> switches() {
        return Collections.unmodifiableList(recorded);
    }

    /** Returns the sites that each machine has passed so far, in the order in which it first reached them. Faults cannot be aimed at steps or access sites, so those are omitted. */
    public List<SiteCoverage> coverage() {
        return machines.values().stream()
                .flatMap(sites -> sites.reached().stream())
                .filter(site -> site.passes > 0 && !site.code.isStep() && !site.code.isAccess())
                .map(site -> new SiteCoverage(
                        site.machine, site.name, site.use, site.code.called(), site.passes, site.isOwn))
                .toList();
    }

    // Threads.

    public MachineSites sitesOf(int machine) {
        return machines.computeIfAbsent(machine, id -> new MachineSites(this, id));
    }

    /** Lets the search prefer the classes whose names begin with a prefix, like the user's own. Sites that a machine has already reached do not change. */
    public void focusOn(String prefix) {
        focusedPrefixes.add(prefix);
    }

    /** Sets the packages that are the test's own code in every respect, not only for holds. Must be called before the run loads any class. */
    public void declarePackages(List<String> names) {
        declaredPackages = names;
        names.forEach(name -> focusOn(name + "."));
    }

    public List<String> declaredPackages() {
        return declaredPackages;
    }

    long now() {
        return world.now();
    }

    public boolean isFocused(String className) {
        return focusedPrefixes.stream().anyMatch(className::startsWith);
    }

    /** Counts a pass. Returns whether a planned switch or an armed fault may be waiting at the site. */
    public boolean count(Site site, SiteCoverage.Use use) {
        site.passes++;
        if (use != SiteCoverage.Use.MEMORY) {
            site.use = use;
        }
        return site.pending != null;
    }

    /** Starts the faults that were waiting for the pass that has just been counted. Returns whether any fault started. */
    public boolean fireTriggers(Site site) {
        return site.pending != null && site.pending.fire();
    }

    /** Returns the duration of the planned hold for the pass that has just been counted, or {@link #NO_HOLD}. */
    public long plannedHold(Site site) {
        if (site.pending == null || isPlanOver()) {
            return NO_HOLD;
        }
        long nanos = site.pending.holds.getOrDefault(site.passes, NO_HOLD);
        // Shrinking or a change of the program can move the pass of a stall into the final check.
        return dense != null && dense.isCalm() && isStall(nanos) ? NO_HOLD : nanos;
    }

    /** Must be called when a thread passes a switch point in a process with several threads. */
    public void passesConcurrently(Site site) {
        hasConcurrentOwnCode |= site.isOwn;
    }

    /** Returns whether a hold of the given duration counts as a fault. */
    public boolean isStall(long nanos) {
        return dense != null
                ? nanos > DenseSchedule.LONGEST_HOLD_NANOS
                : stallingMachine != 0 && nanos > TimerRaces.STALL_MIN_NANOS;
    }

    /** Returns how often the threads have passed a site. */
    public long passes() {
        return machines.keySet().stream().mapToLong(this::passesOf).sum();
    }

    /** Calls a listener for each static initializer that a process runs. */
    public void onInitializer(Runnable listener) {
        afterInitializer = listener;
    }

    /** Returns how many static initializers the processes of one machine have run. */
    public long initializersOf(int machine) {
        MachineSites sites = machines.get(machine);
        return sites == null ? 0 : sites.initializers;
    }

    /** Returns how often the threads of one machine have passed a site. */
    public long passesOf(int machine) {
        MachineSites sites = machines.get(machine);
        return sites == null
                ? 0
                : sites.reached().stream().mapToLong(Site::passes).sum();
    }

    /** Records a hold or a preemption at the pass that has just been counted. */
    public void recordHold(Site site, long nanos) {
        addHeldTime(site.machine, nanos, isStall(nanos));
        record(site, site.passes, nanos);
    }

    /** Lengthens the hold with the given index in {@link #switches}, which would end now. */
    public void extendHold(int index, long nanos) {
        Switch hold = recorded.get(index);
        recorded.set(index, new Switch(hold.machine(), hold.site(), hold.nth(), hold.nanos() + nanos));
        addHeldTime(hold.machine(), nanos, isStall(hold.nanos() + nanos));
    }

    private void addHeldTime(int machine, long nanos, boolean isStall) {
        if (nanos > 0) {
            heldTime.add(nanos, isStall);
            Objects.requireNonNull(machines.get(machine)).heldTime.add(nanos, isStall);
        }
    }

    /** Counts a wait, and returns whether it ends spuriously. */
    public boolean wakesUpAt(Site site) {
        site.waits++;
        boolean wakesUp = (site.pending != null && !isPlanOver() && site.pending.wakeUps.contains(site.waits))
                || strategies.wakesUpAt(site);
        if (wakesUp) {
            record(site, site.waits, Switch.WAKE_UP);
        }
        return wakesUp;
    }

    /**
     * Returns whether the instruction at a pass of a site has its weak outcome, given that the memory model permits that.
     *
     * @param kind {@link Switch#STALE_READ} or {@link Switch#FAILED_SWAP}
     */
    public boolean hasWeakOutcomeAt(Site site, long nth, long kind) {
        boolean isWeak = (site.pending != null && !isPlanOver() && site.pending.weakOutcomes.contains(nth))
                || strategies.hasWeakOutcomeAt(site);
        if (isWeak) {
            record(site, nth, kind);
        }
        return isWeak;
    }

    private void record(Site site, long nth, long nanos) {
        stallEffects.switched();
        if (nanos != 0 || dense != null || recorded.size() < RECORDED_MAX) {
            recorded.add(new Switch(site.machine, site.name, nth, nanos));
        }
    }
}
