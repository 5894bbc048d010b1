package dev.ariadne.sim.harness;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.ariadne.sim.agent.UnsupportedPlatformException;
import dev.ariadne.sim.check.Alarms;
import dev.ariadne.sim.check.Checks;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.Gap;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.check.Innermost;
import dev.ariadne.sim.check.Observation;
import dev.ariadne.sim.check.ProgramChecks;
import dev.ariadne.sim.check.RaceCheck;
import dev.ariadne.sim.check.Stalls;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.machine.Inventory;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Machines;
import dev.ariadne.sim.machine.ProgramFiles;
import dev.ariadne.sim.machine.RealInput;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.nemesis.Costs;
import dev.ariadne.sim.nemesis.FaultLimits;
import dev.ariadne.sim.nemesis.FaultMix;
import dev.ariadne.sim.nemesis.FaultWindow;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Nemesis;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.observe.HistoryLog;
import dev.ariadne.sim.process.Buggify;
import dev.ariadne.sim.process.Supervisor;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.workload.checks.SuccessRate;
import dev.ariadne.sim.workload.checks.Symptoms.Symptom;
import dev.ariadne.sim.workload.load.EffectsReference;
import dev.ariadne.sim.workload.load.Reference;
import dev.ariadne.sim.workload.load.RunEffects;
import dev.ariadne.sim.workload.load.Turns;
import dev.ariadne.sim.world.Trace;
import dev.ariadne.sim.world.Variations;
import dev.ariadne.sim.world.World;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The state and the event loop of one run. Tests use it through {@link Sim}. Its operations on machines and faults leave readiness, restarts and
 * timing to the caller.
 */
@Internal
public final class Simulator {
    /** The name of the violation for a plan whose lines do not suit the test. */
    public static final String UNUSABLE_PLAN = "Unusable plan";

    /** A Kafka broker runs about 1,100 static initializers, and a Spring service about 4,000. A lower value gives more tests a reference run that they may not need. */
    private static final int LARGE_PROGRAM_INITIALIZERS = 1_500;

    /** Several such holds still fit into a sleep of one millisecond. */
    private static final Duration SHORT_HOLD = Duration.ofNanos(200_000);

    final Sim sim = new Sim(this);
    final World world;
    final SimNetwork network;
    final Supervisor supervisor;
    final Nemesis nemesis;
    final Schedule schedule;
    final Buggify buggify;
    final Checks checks;
    final Alarms alarms;
    private final RaceCheck races;
    final Reference reference;

    /** Specifies which picks and faults are predetermined, and the time from which the run generates its own faults. */
    final RunSpec spec;

    final RunFaults faults;
    final LineScripts lineScripts = new LineScripts(sim);
    final List<String> notes = new ArrayList<>();
    final ArrayDeque<Runnable> atEnd = new ArrayDeque<>();
    final Map<String, Supplier<String>> attachments = new LinkedHashMap<>();
    final List<Machine> added = new ArrayList<>();
    final RunEffects effects = new RunEffects();

    final Participants participants = new Participants(sim);
    final HistoryHarness histories = new HistoryHarness(this);
    final CostMeter meter = new CostMeter(sim);

    final RunProgress progress = new RunProgress();
    final Set<RealInput> inputsOfImages = new LinkedHashSet<>();

    /** Grows by the cost of the learning, if the run learns the effects of its requests itself. */
    Budget budget;

    @Nullable
    Machines machines;

    private @Nullable ProgramChecks programChecks;

    /** Null unless the test itself runs on a machine. */
    @Nullable
    TestMachine testMachine;

    /** The wait whose condition the event loop is currently checking, or null. */
    @Nullable
    ConditionWait checkedWait;

    DiskModel diskModel;

    private boolean running;
    private boolean hasReturned;

    /** @param references returns the reference of the run with the given faults */
    private Simulator(RunSpec spec, Budget budget, Trace trace, Function<RunFaults, Reference> references) {
        this.spec = spec;

        faults = new RunFaults(sim, spec);
        Plan given = faults.given;
        this.budget = budget;
        world = new World(given.seed(), trace, given.reseeds());
        world.vary(new Variations(spec.variations(), variation -> faults.saveKnob(variation.knob, "true")));
        world.samples().expectLimit(budget.events());
        alarms = new Alarms(world::now, this::hasStalled);
        checks = new Checks(alarms);
        reference = references.apply(faults);
        buggify = new Buggify(world);
        network = new SimNetwork(world);
        supervisor = new Supervisor(world, network, new Uncaught(checks, faults::isHealed, participants::exited));
        supervisor.buggify(buggify);
        supervisor.onSometimes(checks::sometimes);
        network.onRequest(id -> {
            if (supervisor.isSpared(id)) {
                participants.requestSent(id);
            }
        });
        nemesis = new Nemesis(world, supervisor, network, LinkQuality.GOOD);
        diskModel = spec.picksSettings()
                ? DiskModel.defaultFor(world.draws("disk.model"))
                : DiskModel.parse(given.knob(Knob.FILESYSTEM));
        schedule = new Schedule(world, spec.scheduling());
        schedule.endPlanAt(spec.generatesFrom());
        races = new RaceCheck(alarms, spec.hasRaceDetector(), schedule::permitsStaleReads);
        schedule.useClocks(races);
        schedule.onInitializer(progress::renewTimeLimit);
        if (spec.searchesDataRaces()) {
            schedule.strategies.searchDataRaces();
        }
        if (spec.isOn(Knob.SHORT_HOLDS)) {
            schedule.longestHold(SHORT_HOLD);
        }
        if (spec.isDense()) {
            schedule.beDense(spec.denseStyle(), spec.randomRounds());
        }
        if (spec.isOn(Knob.PRIORITIES)) {
            schedule.strategies.usePriorities();
        }
        if (spec.isOn(Knob.ALTERNATIVES)) {
            schedule.listAlternatives();
        }
        if (spec.isOn(Knob.LATE_THREADS)) {
            schedule.strategies.useLateThreads();
        }
        Maps.filterKeys(given.knobs(), Knob.SAVED_LINES::matches).values().forEach(schedule.lines()::add);
        nemesis.aimWith(schedule);
        if (trace.keepsSteps()) {
            schedule.steps().record(id -> supervisor.process(id).disk().faults());
        }
        faults.schedule(Switches.of(spec.given()));
    }

    public static Simulator of(Sim sim) {
        return sim.simulator;
    }

    /** Runs a simulation that follows a plan up to some time, and generates its faults from then on. */
    public static Sim play(Simulation simulation, RunSpec spec, Budget budget, Trace trace) {
        return play(simulation, spec, budget, trace, new References(), null);
    }

    /**
     * @param references is shared by all runs of the simulation
     * @param stopCondition selects the observation at which the run ends; null for the first one
     */
    public static Sim play(
            Simulation simulation,
            RunSpec spec,
            Budget budget,
            Trace trace,
            References references,
            @Nullable BiPredicate<Sim, Observation> stopCondition) {
        ClassLoader loader = ParallelRuns.inheritedLoader();
        Function<RunFaults, Reference> reference = faults -> Reference.of(
                faults.given.knobs(), () -> references.get(simulation, budget, faults.picks, loader), faults::saveKnob);
        Simulator simulator = new Simulator(spec, budget, trace, reference);
        simulator.alarms.stopAt(stopCondition == null ? null : seen -> stopCondition.test(simulator.sim, seen));
        simulator.effects.reference = new EffectsReference.Checking(
                workload -> references.effectsOf(workload, simulation, budget, simulator.faults.picks, loader));
        return HistoryLog.during(simulator.world, () -> simulator.play(simulation));
    }

    /** Performs a reference run. Its measurements are incomplete if the test fails in that run. */
    static Simulator playReference(Simulation simulation, RunSpec calm, Budget budget, EffectsReference effects) {
        Simulator simulator = new Simulator(calm, budget, new Trace(), faults -> Reference.toBeMeasured());
        simulator.effects.reference = effects;
        simulator.schedule.strategies.onlyPreempt();
        simulator.alarms.settings.mute(true);
        simulator.alarms.stopAt(any -> false); // the team may have accepted the failed assertion of an operation
        HistoryLog.during(simulator.world, () -> simulator.play(simulation));
        return simulator;
    }

    /** Returns a run that has no test method. It ends with {@link #close}. */
    public static Sim open(long seed) {
        return new Simulator(RunSpec.ofSeed(seed), Budget.USUAL, new Trace(), faults -> Reference.toBeMeasured()).sim;
    }

    /** Returns how many requests the clients have sent, how many operations they recorded, and how many of their {@linkplain Client#attempt attempts} completed or failed. */
    public OperationCounts operationCounts() {
        return participants.operationCounts(machines);
    }

    /** Registers an action for the end of the run, whether it passes or fails. Actions run in reverse order of registration. */
    public void atEnd(Runnable action) {
        atEnd.push(action);
    }

    /** Runs the actions of {@link #atEnd}. */
    public void close() {
        while (!atEnd.isEmpty()) {
            atEnd.pop().run();
        }
    }

    private Sim play(Simulation simulation) {
        boolean hasFailedItself = false;
        try {
            simulation.run(sim);
            histories.checkProgramsHaveRun();
            participants.testIsOver();
            if (machines != null) {
                machines.testIsOver();
                LastingCycles.check(this, world, machines);
            }
            hasReturned = true;
            findUnusableLine(Long.MAX_VALUE)
                    .or(histories::findUnusableLine)
                    .ifPresent(why -> violated(UNUSABLE_PLAN, why));
        } catch (Stopped e) {
            checkState(checks.violation() != null || !checks.passedOver().isEmpty(), "stopped for no reason");
        } catch (Throwable e) {
            hasFailedItself = e instanceof AssertionError && checks.violation() == null;
            String text = Innermost.behind(String.valueOf(e.getMessage()), e);
            checks.violated(e.getClass().getSimpleName(), text, e);
        }
        if (programChecks != null) {
            programChecks.reportSwallowedAssertion();
        }
        if (machines != null && (hasFailedItself || !alarms.examine())) {
            participants.workloads.testEnded();
        }
        races.endRun();
        faults.plan = histories.complete(faults.plan);
        Observation end = alarms.examine() ? alarms.end() : null;
        if (end != null && end.check() == GenericCheck.DATA_RACE) {
            faults.saveKnob(Knob.RACE_DETECTOR, "true");
        }
        if (end != null
                && schedule.stallEffects.hasStall()
                && Stalls.excuse(schedule.stallEffects, end, spec.isOn(Knob.TOLERATED_FAILURES))) {
            schedule.stallEffects.excusedFailure = Stalls.describe(end);
            alarms.discardAll();
            hasReturned = false;
        }
        if (!hasReturned) { // the test may have failed because it skipped a line
            findUnusableLine(world.now()).ifPresent(alarms.remarks::note);
        }
        lineScripts.unreached().forEach(alarms.remarks::note);
        HistoryLog history = HistoryLog.current();
        if (history != null) {
            history.gaps()
                    .forEach((text, isOpen) ->
                            alarms.remarks.add(Gap.ofAllRuns("In all checked histories, " + text + ".", isOpen)));
            if (checks.violation() != null) {
                history.explainFailureAt(checks.violation().at());
            }
        }
        close();

        UnsupportedPlatformException.throwIfCauseOf(checks.where());
        Violation violation = checks.violation();
        if (violation != null) {
            world.trace().tellViolation(violation.at(), 0, violation.check(), violation.detail());
        }
        return sim;
    }

    /** Checks the lines of a replayed plan up to a time. A later {@link Sim#run(Faults)} may still use a line, so call this when the test has ended. */
    private Optional<String> findUnusableLine(long time) {
        return spec.branch() instanceof Branch.Replay
                ? nemesis.findUnusableLine(faults.given.upTo(time).faults())
                : Optional.empty();
    }

    /** Adds a machine for an unmodified program, with an empty disk. */
    public Machine machine(String name) {
        return machine(name, TestClasses.defaultOrigin());
    }

    /**
     * Adds a machine for a program that is not on the class path.
     *
     * @param programs finds the classes, such as {@link ProgramFiles}. Pass the same loader in all runs, because its classes are cached.
     */
    public Machine machine(String name, ClassLoader programs) {
        Machine machine = machines().add(name, TestClasses.origin(programs));
        supervisor.process(machine.id()).disk().use(diskModel);
        if (diskModel != DiskModel.STRICT) {
            faults.saveKnob(Knob.FILESYSTEM, diskModel.label());
        }

        faults.saveKnob(Knob.SCHEDULING, schedule.scheduling().label());
        if (spec.isOn(Knob.MERGED_TICKS)) {
            schedule.mergesTicks = Suppliers.memoize(() -> faults.chooses(Knob.MERGED_TICKS))::get;
        }

        added.add(machine);
        return machine;
    }

    /**
     * Schedules random faults from now on for all processes, except machines that run test code. Kinds that corrupt disks can destroy
     * every copy of the data, unless the nemesis has an atlas.
     */
    public void faults(FaultLimits limits) {
        if (limits.inOrder()) {
            nemesis.usual(LinkQuality.GOOD.withOrder());
        }
        participants.startServers();
        FaultLimits ofSeed = machines == null ? limits : limits.focused(spec.faultSeed());
        faults(FaultMix.draw(spec.faultSeed(), supervisor.exposed(), ofSeed, world.now()));
    }

    /** Schedules faults, none of which may lie in the past. */
    public void faults(List<TimedFault> lines) {
        faults.scheduleGenerated(lines);
    }

    /** Returns the plan of this run: its picks as knobs, and its faults. */
    public Plan plan() {
        return faults.plan;
    }

    /** Replaces the reported plan, for a simulation that generates and injects its own faults. */
    public void planned(Plan generated) {
        faults.plan = generated;
    }

    /** Returns how many generated faults had an effect, for each requested kind. All counts are zero in the replay of a plan. */
    public SortedMap<String, Long> faultCounts() {
        return nemesis.countsByKind();
    }

    /** Returns whether the test has called {@link Sim#run(Faults)}. Such a test is meaningless if no fault ever happens. */
    public boolean requiresFaults() {
        return participants.requiresFaults();
    }

    /** Ends all faults, as {@link Nemesis#heal} does, and disables all buggify points. From now on, any process that is down is restarted. */
    public void heal() {
        faults.heal();
    }

    /**
     * Advances simulated time until a condition holds or the time is up, and returns whether the condition holds. {@link ConditionWait} says when
     * the condition is checked.
     */
    public boolean runUntil(BooleanSupplier condition, Duration atMost) {
        return (testMachine != null && testMachine.isCaller())
                ? advance(condition, atMost)
                : new ConditionWait(this, condition).run(atMost);
    }

    /** Runs code that adds machines or advances time. If the test runs on a machine, it waits while the event loop's thread runs the code. */
    public <T extends @Nullable Object> T onDriver(Supplier<T> code) {
        return testMachine != null && testMachine.isCaller() ? testMachine.onDriver(code) : code.get();
    }

    /** Returns the scheduling decisions of this run, and the code sites that its machines have reached. */
    public Schedule schedule() {
        return schedule;
    }

    /** Returns the file system of this run's machines. */
    public DiskModel diskModel() {
        return diskModel;
    }

    public boolean hasMachines() {
        return !added.isEmpty();
    }

    /** Returns the checks of this run, with the number of times that each was reached. */
    public Checks checks() {
        return checks;
    }

    public Buggify buggify() {
        return buggify;
    }

    public List<String> notes() {
        return Collections.unmodifiableList(notes);
    }

    public Map<String, Supplier<String>> attachments() {
        return Collections.unmodifiableMap(attachments);
    }

    public Inventory inventory() {
        return machines == null ? new Inventory() : machines.inventory();
    }

    /** Returns the programs and the real files on which the run depends. */
    public Set<RealInput> inputs() {
        return Sets.union(inputsOfImages, inventory().inputs());
    }

    /** Returns the work of this run in the unit of {@link Costs}. */
    public long work() {
        return meter.total();
    }

    /** Returns the output of each machine by its name. */
    public Map<String, String> logs() {
        Map<String, String> logs = new LinkedHashMap<>();
        added.forEach(machine -> logs.put(machine.name(), machine.log()));
        return logs;
    }

    /** Counts the given work, in the unit of {@link Costs}, for each start of a machine. A test of a costly search then need not do that work. */
    public void declareCost(Machine machine, long costOfStart) {
        meter.declare(machine, costOfStart);
    }

    public Costs costs() {
        return meter.costs();
    }

    public RaceCheck races() {
        return races;
    }

    public Alarms alarms() {
        return alarms;
    }

    /** Returns whether the test could run densely. A rolling upgrade is a part of a test, but a run without faults omits it. */
    public boolean allowsDenseRuns() {
        return hasWorkloads()
                && participants.workloads.allowDenseRuns()
                && histories.allowDenseRuns()
                && faults.plan.faults().stream().noneMatch(FaultWindow::isDeploymentLine);
    }

    /** Returns whether each action of {@link Sim#at} has run, by its line. */
    public Map<String, Boolean> scriptedLines() {
        return Collections.unmodifiableMap(lineScripts.reached());
    }

    public boolean checksEffects() {
        return participants.workloads.checkEffects();
    }

    /** Returns whether the requests for one entity race in this run. Any thread may call this, and the result may be stale. */
    public boolean racesRequests() {
        return faults.hasRaces();
    }

    public RunProgress progress() {
        return progress;
    }

    public RunEffects effects() {
        return effects;
    }

    /** Returns whether a process of this run needs tens of seconds to load its classes. Any thread may call this. */
    public boolean hasLargeProgram() {
        Machines present = machines;
        return present != null && present.mostInitializers() >= LARGE_PROGRAM_INITIALIZERS;
    }

    /** Performs the reference run for this run's picks so far, unless its measurements are known. Any thread may call this. */
    public void prepareReference() {
        reference.prepare();
    }

    /** Returns whether the run has had a workload on machines, which can also be that of a history. */
    public boolean hasWorkloads() {
        return participants.workloads.hasAny() || histories.hasMachineClients();
    }

    /** Returns whether the run has had a workload whose checks may need the reference run. */
    public boolean mayNeedReference() {
        return participants.workloads.hasAny();
    }

    /** Returns the name of the simulated thread that is currently running. Any thread may call this, and the result may be stale. */
    public Optional<String> runningThread() {
        Machines present = machines;
        return present == null ? Optional.empty() : present.runningThread();
    }

    /** @param condition null for none */
    boolean advance(@Nullable BooleanSupplier condition, Duration time) {
        checkArgument(!time.isNegative(), "time cannot run backwards by %s", time);
        if (testMachine != null && testMachine.isCaller()) {
            return testMachine.poll(condition, time);
        }
        checkState(
                !running,
                "Only the test method can advance simulated time. Code on a machine waits with Thread.sleep, and callbacks must not wait.");
        participants.startServers();
        return runEvents(condition, time);
    }

    boolean runEvents(@Nullable BooleanSupplier condition, Duration time) {
        long wanted = Math.addExact(world.now(), time.toNanos());
        if (machines != null) {
            TestClasses.awaitRealThreads();
        }
        if (!participants.isRunning()) {
            races.barrier(); // the test method may have passed data between threads
        }
        World.Stop stop;
        running = true;
        try {
            long deadline = Math.min(wanted, Math.max(world.now(), budget.nanos()));
            do {
                long events = budget.events() - world.steps();
                stop = condition == null
                        ? world.runAnywhereUntil(alarms::needsAttention, deadline, events)
                        : world.runUntil(() -> alarms.examine() || condition.getAsBoolean(), deadline, events);
            } while (condition == null && stop == World.Stop.CONDITION && !alarms.examine());
        } finally {
            running = false;
        }
        if (stop == World.Stop.STEPS) {
            overBudget("still running after " + budget.events() + " events"
                    + world.samples().describe());
        } else if (stop == World.Stop.TIME && world.now() < wanted && !world.hasPollHeld()) {
            overBudget("still running after " + Duration.ofNanos(budget.nanos()) + " of simulated time");
        }
        stopIfViolated();
        return stop == World.Stop.CONDITION;
    }

    private void overBudget(String what) {
        violated(
                FailureType.BUDGET.label,
                what + (machines == null ? "" : machines.describeLoops().replaceFirst("; ", "\n")) + denials());
    }

    /** Returns the files and calls that native programs were denied, for the end of the message of a stalled run. */
    public String denials() {
        return Services.denials(added);
    }

    /**
     * Unwinds the test if there is a violation. Inside an event, where the program might catch the error, this method does not throw. The event loop
     * detects the violation instead.
     */
    void stopIfViolated() {
        if (!running && alarms.examine()) {
            throw new Stopped(String.valueOf(checks.violation()));
        }
    }

    void runOnDriver(Runnable code) {
        onDriver(() -> {
            code.run();
            return code;
        });
    }

    Machines machines() {
        Machines there = machines;
        if (there == null) {
            there = new Machines(world, supervisor, network, schedule);
            programChecks = new ProgramChecks(checks, new WorkloadHarness(sim)::isUndisturbed);
            there.reportTo(programChecks);
            there.onRecordedSuccess(participants::operationSucceeded);
            atEnd.push(programChecks::close);

            machines = there;
            if (effects.isLearning()) {
                there.inventory().recordUsedFiles();
            }
            atEnd.push(there::close);
        }
        return there;
    }

    void violated(String name, String detail) {
        checks.violated(name, detail, new AssertionError(detail));
    }

    /** Returns whether an exception only unwinds the test after a violation. */
    public static boolean isStop(Throwable thrown) {
        return thrown instanceof Stopped;
    }

    /** Records a violation, and returns the error that ends the run. */
    Error stop(String name, String detail) {
        violated(name, detail);
        return new Stopped(detail);
    }

    /** Ends the run with a violation. It never returns; the return type lets callers write {@code throw simulator.fail(...)}. */
    public Error fail(String why) {
        throw stop(FailureType.EXPLICIT_FAILURE.label, why);
    }

    /** Adds an entry to the list "Not checked". */
    public void notChecked(String text) {
        alarms.remarks.limit(text);
    }

    /** Returns whether the test method has reached its end. A check that follows it, such as the race detector, may have failed the run. */
    public boolean hasReturned() {
        return hasReturned;
    }

    private boolean hasStalled() {
        return schedule.switches().stream().anyMatch(hold -> schedule.isStall(hold.nanos()));
    }

    /** Returns how many operations of each workload have succeeded once it had recovered. */
    public List<SuccessRate> successRates() {
        return participants.workloads.successRates();
    }

    /** Returns the turns of the latest workload that checks its effects. */
    public Optional<Turns> turnsOfCheckedLoad() {
        return participants.workloads.turnsOfCheckedLoad();
    }

    /** Returns the operations of workloads that a failure concerns. The predicate selects the IDs that its message disputes. */
    public List<Symptom> symptoms(Predicate<String> isDisputed) {
        return participants.workloads.symptoms(isDisputed);
    }
}
