package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.schedule.DenseStyle;
import dev.ariadne.sim.schedule.Scheduling;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Reseed;
import dev.ariadne.sim.world.Variation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Describes one run before it starts. The kind of the run is stored in {@linkplain Knob knobs}, so that the run's plan replays it. No other class reads
 * those knobs or gives them to a run. A running simulation only copies those that have had an effect into its own plan.
 *
 * @param given the part of the run that is already decided, which includes at least its seed
 */
@Internal
public record RunSpec(Plan given, Branch branch) {
    /** The value of {@link Knob#GENERATE_FAULTS_FROM} in the saved plan of a run without faults. */
    private static final long NEVER = Long.MAX_VALUE - 1;

    /** The value of {@link Knob#LIGHT_LOAD} for {@link Load#LIGHT_IF_COSTLY}. */
    private static final String IF_COSTLY = "if-costly";

    /** The value of {@link Knob#REQUEST_RACES} for {@link #racingIfChecked}. */
    private static final String IF_CHECKED = "if-checked";

    /** If every varied run had all variations, a failure that one of them causes would hide the failures that need another one. */
    private static final double VARIATION_PROBABILITY = 0.75;

    /** The size of the default load of a run's workloads. */
    public enum Load {
        FULL,
        LIGHT,
        /** The run decides when it knows the cost of its boot. Its plan then has the result. */
        LIGHT_IF_COSTLY
    }

    // Creating a run

    /** Returns the ordinary run of a seed. */
    public static RunSpec ofSeed(long seed) {
        return ofSeed(seed, new Branch.Fresh());
    }

    private static RunSpec ofSeed(long seed, Branch branch) {
        return new RunSpec(new Plan("sim", seed, new TreeMap<>(), List.of(), List.of()), branch);
    }

    /** Returns the run of a seed without its faults. */
    public static RunSpec withoutFaults(long seed) {
        return ofSeed(seed, new Branch.Calm());
    }

    /** Returns the run of a seed with the faults that the sweep has chosen. */
    public static RunSpec swept(long seed, Script script) {
        return ofSeed(seed, new Branch.Swept(script));
    }

    /** Returns the run of a seed whose workloads run in rounds without pauses and without the test's faults. */
    public static RunSpec dense(long seed, DenseStyle style) {
        return withoutFaults(seed).with(Knob.DENSE_RUN, style.label());
    }

    /** Returns the run of a seed in which the requests for one entity race. It uses the effects of the learning run. */
    public static RunSpec withRaces(long seed) {
        return withoutFaults(seed).racing().with(Knob.LEARNING_BEFORE_RACES, "false");
    }

    /** Returns the run that has only the seed, the reseeds and the variations of a plan, for a scenario that injects the plan's faults itself. */
    public static RunSpec ofRandomness(Plan plan) {
        return new RunSpec(ofSeed(plan.seed()).given.withReseeds(plan.reseeds()), new Branch.Fresh())
                .withKnobs(Maps.filterKeys(plan.knobs(), RunSpec::isOfVariations));
    }

    /** Returns a run that follows the parent plan up to the reseed, and has different random choices and faults afterwards. */
    public static RunSpec continuing(Plan parent, Reseed reseed) {
        List<Reseed> reseeds = new ArrayList<>(parent.reseeds());
        reseeds.removeIf(later -> later.at() >= reseed.at());
        reseeds.add(reseed);
        // A restart may belong to an earlier fault that made a process stop itself.
        List<TimedFault> faults = parent.faults().stream()
                .filter(timed -> timed.at() < reseed.at() || timed.fault() instanceof Fault.Restart)
                .toList();
        return new RunSpec(parent.withFaults(faults).withReseeds(reseeds), new Branch.Continued(reseed.at()));
    }

    // Converting between runs and plans

    /** Returns the run that a plan describes. It is a {@link Branch.Replay}, unless the plan has a knob that {@link #asPlan} adds. */
    public static RunSpec replaying(Plan plan) {
        String from = plan.knobs().getOrDefault(Knob.GENERATE_FAULTS_FROM.label, Long.toString(Long.MAX_VALUE));
        Long time = Longs.tryParse(from);
        checkArgument(
                time != null && time >= 0,
                "knob %s must be a time in nanoseconds, but is '%s'",
                Knob.GENERATE_FAULTS_FROM.label,
                from);
        if (plan.has(Knob.SERIES_IN_WINDOWS)) {
            return replayingSweep(plan, seriesOf(plan));
        } else if (plan.has(Knob.FAULTS_IN_WINDOW)) {
            return replayingSweep(plan, scriptOf(plan));
        } else if (time == Long.MAX_VALUE) {
            return new RunSpec(plan, new Branch.Replay());
        } else if (time == NEVER) {
            return new RunSpec(plan, new Branch.Calm());
        }
        return new RunSpec(plan, time == 0 ? new Branch.Fresh() : new Branch.Continued(time));
    }

    private static Script scriptOf(Plan plan) {
        String window = plan.knob(Knob.FAULTS_IN_WINDOW);
        Integer position = Ints.tryParse(window);
        checkArgument(
                position != null && position >= 1,
                "knob %s must be a positive number, but is '%s'",
                Knob.FAULTS_IN_WINDOW.label,
                window);
        return scriptOf(position, plan.faults());
    }

    /** Reverses {@link #planOfSeries}. */
    private static Script seriesOf(Plan plan) {
        List<String> windows = Splitter.on(',').splitToList(plan.knob(Knob.SERIES_IN_WINDOWS));
        List<Script> series = new ArrayList<>();
        for (TimedFault line : plan.faults()) {
            Integer window = windows.size() == plan.faults().size() ? Ints.tryParse(windows.get(series.size())) : null;
            checkArgument(
                    window != null && FaultVariants.waitsForStep(line.fault()),
                    "knob %s must list one window for each fault, and each fault must name a step",
                    Knob.SERIES_IN_WINDOWS.label);
            series.add(scriptOf(window, List.of(line)));
        }
        return Script.ofSeries(series);
    }

    /** @param window the number of the fault window, counted from 1 */
    private static Script scriptOf(int window, List<TimedFault> faults) {
        List<Script.Line> lines = faults.stream()
                .map(line -> new Script.Line(line.at(), "planned", line.fault()))
                .toList();
        return new Script(window - 1, Optional.empty(), lines);
    }

    private static RunSpec replayingSweep(Plan plan, Script script) {
        return swept(plan.seed(), script)
                .withKnobs(Maps.filterKeys(plan.knobs(), name -> isOfCostlySweep(name) || isOfVariations(name)));
    }

    /** Returns a plan for this run. It is used when the run hangs and therefore cannot supply its own plan. */
    public Plan asPlan() {
        if (branch instanceof Branch.Replay) {
            return given;
        } else if (!isSwept()) {
            long from = branch instanceof Branch.Calm ? NEVER : generatesFrom();
            return given.withKnob(Knob.GENERATE_FAULTS_FROM, Long.toString(from));
        } else if (!script().series().isEmpty()) {
            return planOfSeries();
        }
        return given.withKnob(Knob.FAULTS_IN_WINDOW, Integer.toString(script().window() + 1))
                .withSortedFaults(
                        Lists.transform(script().lines(), line -> new TimedFault(line.offset(), line.fault())));
    }

    private Plan planOfSeries() {
        List<Map.Entry<Integer, Script.Line>> all = script().series().stream()
                .flatMap(part -> part.lines().stream().map(line -> Map.entry(part.window() + 1, line)))
                .sorted(Comparator.comparingLong(each -> each.getValue().offset()))
                .toList();
        return given.withKnob(Knob.SERIES_IN_WINDOWS, Joiner.on(',').join(Lists.transform(all, Map.Entry::getKey)))
                .withFaults(Lists.transform(
                        all,
                        each -> new TimedFault(
                                each.getValue().offset(), each.getValue().fault())));
    }

    /** Returns the knobs with which the run's own plan begins. The run adds each other knob when that knob has an effect. */
    public SortedMap<String, String> initialKnobs() {
        SortedMap<String, String> knobs = new TreeMap<>(Maps.filterKeys(
                given.knobs(),
                name -> Knob.SAVED_LINES.matches(name)
                        || Knob.BRIEF_LOAD.matches(name)
                        || Knob.SHORT_HOLDS.matches(name)
                        || Knob.PRIORITIES.matches(name)
                        || Knob.LATE_THREADS.matches(name)
                        || Knob.STALLS.matches(name)
                        || Knob.MERGED_TICKS.matches(name)
                        || (isOfCostlySweep(name) && load() != Load.LIGHT_IF_COSTLY)
                        || Knob.PAUSED_ROUNDS.matches(name)
                        || (isDense() && (Knob.DENSE_RUN.matches(name) || Knob.RANDOM_ROUNDS.matches(name)))));
        if (searchesDataRaces()) {
            knobs.put(Knob.DATA_RACES.label, "true");
        }
        return knobs;
    }

    // Changing a run

    /** Returns this run with further knobs. */
    public RunSpec withKnobs(Map<String, String> more) {
        TreeMap<String, String> all = new TreeMap<>(given.knobs());
        all.putAll(more);
        return new RunSpec(given.withKnobs(all), branch);
    }

    private RunSpec with(Knob knob, String value) {
        return new RunSpec(given.withKnob(knob, value), branch);
    }

    /** Returns this run with the variations that its seed selects. */
    public RunSpec varied() {
        return with(Knob.VARY, "by-seed");
    }

    public RunSpec withAllVariations() {
        TreeMap<String, String> knobs = new TreeMap<>();
        for (Variation variation : Variation.values()) {
            knobs.put(variation.knob, "true");
        }
        return withKnobs(knobs);
    }

    public RunSpec withoutVariations(List<Variation> removed) {
        TreeMap<String, String> knobs = new TreeMap<>(given.knobs());
        removed.forEach(variation -> knobs.remove(variation.knob));
        return new RunSpec(given.withKnobs(knobs), branch);
    }

    /** Returns this run with switch points at plain fields. */
    public RunSpec searchingDataRaces() {
        return with(Knob.DATA_RACES, "true");
    }

    /** Returns this run with holds that are too short to break the sleeps and timeouts of an ordinary test. */
    public RunSpec withShortHolds() {
        return with(Knob.SHORT_HOLDS, "true");
    }

    public RunSpec withPriorities() {
        return with(Knob.PRIORITIES, "true");
    }

    public RunSpec withLateThreads() {
        return with(Knob.LATE_THREADS, "true");
    }

    /** Returns this planned run with a record of its conflicts, from which a search derives further schedules. */
    public RunSpec listingAlternatives() {
        return with(Knob.ALTERNATIVES, "true");
    }

    /** Returns this run with a record of its timers. Its long holds count as stalls. */
    public RunSpec withStalls() {
        return with(Knob.STALLS, "true");
    }

    /** Returns this run with races between requests instead of the faults of a workload that checks its effects. */
    public RunSpec racing() {
        return with(Knob.REQUEST_RACES, "true");
    }

    /** Returns a run that is {@link #racing} if it reaches such a workload before any fault, and that equals this run otherwise. */
    public RunSpec racingIfChecked() {
        return with(Knob.REQUEST_RACES, IF_CHECKED);
    }

    /** Returns the plan of a new run with races that has the seed of the given plan. */
    public static Plan racesLike(Plan plan, boolean learnsItself) {
        return withRaces(plan.seed())
                .with(Knob.LEARNING_BEFORE_RACES, Boolean.toString(learnsItself))
                .asPlan();
    }

    public RunSpec withRaceDetector() {
        return with(Knob.RACE_DETECTOR, "true");
    }

    /** Returns this dense run with a seed that generates the switches of the first rounds. A shrinker can then vary a later round by itself. */
    public RunSpec withRandomRounds(int rounds) {
        return with(Knob.RANDOM_ROUNDS, Integer.toString(rounds));
    }

    /** Returns this dense run with pauses between its rounds, so that it has at most the workload's usual rate. */
    public RunSpec withPausedRounds() {
        return with(Knob.PAUSED_ROUNDS, "true");
    }

    /** Returns this run with no finding for a failure that its dense pace or its stall may explain. The plan of a dense run keeps the knob only if it has had such a failure. */
    public RunSpec toleratingFailures() {
        return with(Knob.TOLERATED_FAILURES, "true");
    }

    /** Reverses {@link #toleratingFailures}. */
    public RunSpec reportingFailures() {
        return new RunSpec(
                given.withKnobs(Maps.filterKeys(given.knobs(), name -> !Knob.TOLERATED_FAILURES.matches(name))),
                branch);
    }

    /** Returns a copy of this run, which must have the full load, with the given load. */
    public RunSpec withLoad(Load load) {
        return load == Load.FULL ? this : with(Knob.LIGHT_LOAD, load == Load.LIGHT ? "true" : IF_COSTLY);
    }

    /** Returns this run with an {@linkplain FaultWindow#extend extended} fault window. The first window has the number 1. */
    public RunSpec extendingWindow(int number) {
        return with(Knob.EXTENDED_WINDOW, Integer.toString(number));
    }

    /** Returns this run with a checked load that has only the given number of turns. */
    public RunSpec withBriefLoad(int turns) {
        return with(Knob.BRIEF_LOAD, Integer.toString(turns));
    }

    /** Reverses {@link #withBriefLoad} in a plan. */
    public static Plan withWholeLoad(Plan plan) {
        return plan.withKnobs(Maps.filterKeys(plan.knobs(), name -> !Knob.BRIEF_LOAD.matches(name)));
    }

    // The kind of a run

    public long seed() {
        return given.seed();
    }

    /** Returns whether the seed alone replays the run. */
    public boolean isOrdinary() {
        return branch instanceof Branch.Fresh && !searchesDataRaces() && !isVaried();
    }

    /** Returns whether the run has random faults, and does not come from a saved plan. */
    public boolean isNewSeed() {
        return branch instanceof Branch.Fresh && !given.has(Knob.GENERATE_FAULTS_FROM);
    }

    /** Returns whether this run is dense or varied. */
    public boolean isHarsh() {
        return isDense() || isVaried();
    }

    /** Returns the names of the parts of the search that have chosen this run. */
    public List<String> origins() {
        List<String> origins = new ArrayList<>();
        if (isSwept()) {
            script().rules().forEach(rule -> origins.add("sweep-" + rule.label()));
        } else if (isDense()) {
            origins.add("dense-" + given.knob(Knob.DENSE_RUN));
        } else if (hasRaces()) {
            origins.add("request-races");
        } else if (!(branch instanceof Branch.Calm)) {
            origins.add(branch instanceof Branch.Fresh ? "random" : "derived");
        }
        if (searchesDataRaces()) {
            origins.add("data-races");
        }
        if (isVaried()) {
            origins.add("variations");
        }
        return origins.isEmpty() ? List.of("no-faults") : origins;
    }

    public boolean isSwept() {
        return branch instanceof Branch.Swept;
    }

    /** Returns the faults that the sweep has chosen. The script of any other run is empty. */
    public Script script() {
        return branch instanceof Branch.Swept swept ? swept.script() : Script.EMPTY;
    }

    /** Returns whether the sweep has chosen this run to record its steps, and no later stage of the search has changed it. */
    public boolean isUnchangedRecording() {
        return isSwept()
                && script().size() == 0
                && given.knobs().keySet().stream().allMatch(RunSpec::isOfCostlySweep);
    }

    public boolean isDense() {
        return given.has(Knob.DENSE_RUN);
    }

    public boolean pausesRounds() {
        return isOn(Knob.PAUSED_ROUNDS);
    }

    public boolean toleratesFailures() {
        return isDense() && isOn(Knob.TOLERATED_FAILURES);
    }

    /** @throws IllegalArgumentException if the run is not dense, or its knob has an invalid value */
    public DenseStyle denseStyle() {
        return DenseStyle.parse(given.knob(Knob.DENSE_RUN));
    }

    /** Returns the value of {@link #withRandomRounds}, if the run has one. */
    public OptionalInt randomRounds() {
        return numberOf(Knob.RANDOM_ROUNDS);
    }

    /** Returns the value of {@link #withBriefLoad}, if the run has one. */
    public OptionalInt briefTurns() {
        return numberOf(Knob.BRIEF_LOAD);
    }

    private OptionalInt numberOf(Knob knob) {
        String value = given.knob(knob);
        checkArgument(value.matches("\\d{0,9}"), "The knob %s must be a number, but is '%s'.", knob.label, value);
        return value.isEmpty() ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(value));
    }

    /** Returns whether the requests for one entity race. */
    public boolean hasRaces() {
        return Boolean.parseBoolean(given.knob(Knob.REQUEST_RACES));
    }

    /** Returns whether a saved plan belongs to a test that checks its effects. */
    public static boolean replaysWithoutWarmUp(Plan plan) {
        return plan.has(Knob.LEARNING_BEFORE_RACES);
    }

    /** Returns whether a plan has races whose effects it learns itself. */
    public static boolean learnsBeforeRaces(Plan plan) {
        RunSpec spec = replaying(plan);
        return spec.hasRaces() && spec.isOn(Knob.LEARNING_BEFORE_RACES);
    }

    public boolean racesIfChecked() {
        return given.knob(Knob.REQUEST_RACES).equals(IF_CHECKED);
    }

    public boolean searchesDataRaces() {
        return given.has(Knob.DATA_RACES);
    }

    public boolean hasRaceDetector() {
        return Boolean.parseBoolean(given.knob(Knob.RACE_DETECTOR));
    }

    public boolean isVaried() {
        return given.knobs().keySet().stream().anyMatch(RunSpec::isOfVariations);
    }

    /** Returns the variations that the plan of a finished run names, because they have had an effect. */
    public static List<Variation> variationsUsedIn(Plan plan) {
        return Arrays.stream(Variation.values())
                .filter(variation -> Boolean.parseBoolean(plan.knobs().get(variation.knob)))
                .toList();
    }

    /** Returns the variations that the knobs name or that the seed selects. */
    public List<Variation> variations() {
        return Arrays.stream(Variation.values())
                .filter(variation -> isOn(
                        variation.knob,
                        given.has(Knob.VARY) && Draws.of(seed(), variation.knob).chance(VARIATION_PROBABILITY)))
                .toList();
    }

    private static boolean isOfVariations(String name) {
        return Knob.VARY.matches(name) || Knob.VARIATION.matches(name);
    }

    public Load load() {
        if (!given.has(Knob.LIGHT_LOAD)) {
            return Load.FULL;
        }
        return given.knob(Knob.LIGHT_LOAD).equals(IF_COSTLY) ? Load.LIGHT_IF_COSTLY : Load.LIGHT;
    }

    public boolean extendsWindow(int number) {
        return given.knob(Knob.EXTENDED_WINDOW).equals(Integer.toString(number));
    }

    /** Returns whether a knob adapts a run of the sweep to a costly test. */
    private static boolean isOfCostlySweep(String name) {
        return Knob.LIGHT_LOAD.matches(name) || Knob.EXTENDED_WINDOW.matches(name);
    }

    // The settings of a run

    /** Returns whether the seed chooses the settings of the run, instead of a plan. */
    public boolean picksSettings() {
        return !(branch instanceof Branch.Continued || branch instanceof Branch.Replay);
    }

    public Scheduling scheduling() {
        return picksSettings() ? Scheduling.RANDOM : Scheduling.parse(given.knob(Knob.SCHEDULING));
    }

    /**
     * Returns the value of a knob that is true or false, or else its default.
     *
     * @throws IllegalArgumentException if the plan has another value
     */
    public boolean isOn(Knob knob) {
        boolean byDefault = switch (knob.byDefault) {
            case ODD_SEEDS -> seed() % 2 != 0;
            case EVERY_SIXTEENTH_SEED -> Math.floorMod(seed(), 16) == 5;
            case NEW_RUNS -> picksSettings();

            default -> Boolean.parseBoolean(knob.byDefault.value);
        };
        return isOn(knob.label, byDefault);
    }

    private boolean isOn(String name, boolean byDefault) {
        String value = given.knobs().getOrDefault(name, Boolean.toString(byDefault));
        checkArgument(value.matches("true|false"), "The knob %s must be true or false, but is '%s'.", name, value);
        return Boolean.parseBoolean(value);
    }

    // Generating faults

    public boolean generatesFaults() {
        return branch instanceof Branch.Fresh || branch instanceof Branch.Continued;
    }

    /** Returns the simulated time of the first possible random fault. A run that generates no faults never reaches that time. */
    public long generatesFrom() {
        if (branch instanceof Branch.Continued continued) {
            return continued.generatesFrom();
        }
        return branch instanceof Branch.Fresh ? 0 : Long.MAX_VALUE;
    }

    /** Returns the seed from which the run generates its faults. */
    public long faultSeed() {
        List<Reseed> reseeds = given.reseeds();
        return branch instanceof Branch.Fresh || reseeds.isEmpty()
                ? seed()
                : seed() ^ reseeds.get(reseeds.size() - 1).mask();
    }

    /** Returns the complete plan of a scenario that generates all faults in advance, given the faults of {@link #faultSeed}. */
    public Plan completedWith(List<TimedFault> generated) {
        List<TimedFault> faults = new ArrayList<>(given.faults());
        generated.stream().filter(timed -> timed.at() >= generatesFrom()).forEach(faults::add);
        return given.withSortedFaults(faults);
    }
}
