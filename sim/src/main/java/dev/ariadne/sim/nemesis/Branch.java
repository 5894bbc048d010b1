package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import dev.ariadne.sim.check.KnownFindings;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.schedule.DenseStyle;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.world.Reseed;
import dev.ariadne.sim.world.Variations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A run that is about to start. Its type says where its faults come from. The plan of the finished run lists all its faults, and replays it.
 */
@Internal
public sealed interface Branch {
    /** A plan with this knob generates faults from the given time on. */
    String FROM_KNOB = "generate-faults-from";

    /** The value of {@link #FROM_KNOB} in the saved plan of a {@link Calm} run. */
    long CALM_KNOB_VALUE = Long.MAX_VALUE - 1;

    /** The times of a plan with this knob count from the start of the fault window with that number. */
    String WINDOW_KNOB = "faults-in-window";

    /** The faults of a plan with this knob form a {@linkplain Script#series series}. The value lists the number of each fault's window. */
    String SERIES_KNOB = "series-in-windows";

    /** A plan with this knob reduces the default load of its workloads. */
    String LIGHT_LOAD_KNOB = "light-load";

    /** The value of {@link #LIGHT_LOAD_KNOB} that leaves the decision to the run. Its plan then has the result. */
    String IF_COSTLY = "if-costly";

    /** The knobs with which the sweep adapts its runs to a costly test. */
    ImmutableSet<String> SWEEP_KNOBS = ImmutableSet.of(LIGHT_LOAD_KNOB, FaultWindow.EXTENDED_KNOB);

    /** Returns the part of the run that is already decided, which includes at least its seed. */
    Plan given();

    /** Returns the same kind of run for another plan. */
    Branch withGiven(Plan other);

    /** Returns a plan for this run. It is used when the run hangs and therefore cannot supply its own plan. */
    Plan asPlan();

    /** A run whose seed chooses the settings and all faults. */
    record Fresh(Plan given) implements Branch {
        @Override
        public Branch withGiven(Plan other) {
            return new Fresh(other);
        }

        @Override
        public Plan asPlan() {
            return given.withKnob(FROM_KNOB, "0");
        }
    }

    /** A run whose seed chooses the settings, but no faults. */
    record Calm(Plan given) implements Branch {
        @Override
        public Branch withGiven(Plan other) {
            return new Calm(other);
        }

        @Override
        public Plan asPlan() {
            return given.withKnob(FROM_KNOB, Long.toString(CALM_KNOB_VALUE));
        }
    }

    /** A run whose seed chooses the settings, and whose faults the sweep has chosen. */
    record Swept(Plan given, Script script) implements Branch {
        public Swept(long seed, Script script) {
            this(emptyPlan(seed), script);
        }

        @Override
        public Branch withGiven(Plan other) {
            return new Swept(other, script);
        }

        @Override
        public Plan asPlan() {
            if (!script.series().isEmpty()) {
                return script.writeSeries(given);
            }
            return given.withKnob(WINDOW_KNOB, Integer.toString(script.window() + 1))
                    .withSortedFaults(
                            Lists.transform(script.lines(), line -> new TimedFault(line.offset(), line.fault())));
        }
    }

    /** A run that follows a plan up to a simulated time, and generates its faults from then on. */
    record Continued(Plan given, long generatesFrom) implements Branch {
        public Continued {
            checkArgument(generatesFrom > 0, "a branch must begin after time zero");
        }

        @Override
        public Branch withGiven(Plan other) {
            return new Continued(other, generatesFrom);
        }

        @Override
        public Plan asPlan() {
            return given.withKnob(FROM_KNOB, Long.toString(generatesFrom));
        }
    }

    /** A run that takes its settings and all faults from a plan. */
    record Replay(Plan given) implements Branch {
        @Override
        public Branch withGiven(Plan other) {
            return new Replay(other);
        }

        @Override
        public Plan asPlan() {
            return given;
        }
    }

    private static Plan emptyPlan(long seed) {
        return new Plan("sim", seed, new TreeMap<>(), List.of(), List.of());
    }

    /** Returns the ordinary run of a seed. */
    static Branch ofSeed(long seed) {
        return new Fresh(emptyPlan(seed));
    }

    /** Returns the run that has only the seed, the reseeds and the variations of a plan, for a scenario that injects the plan's faults itself. */
    static Branch ofRandomness(Plan plan) {
        String calls = Variations.SYSTEM_CALLS_KNOB;
        return new Fresh(emptyPlan(plan.seed())
                        .withReseeds(plan.reseeds())
                        .withKnob(calls, plan.knobs().getOrDefault(calls, "false")))
                .withKnobs(Maps.filterKeys(plan.knobs(), Variations::isKnob));
    }

    /** Returns this run with the variations that its seed selects. */
    default Branch varied() {
        return withKnobs(Variations.BY_SEED);
    }

    /** Returns this run with switch points at the plain fields of the user's code. */
    default Branch searchingDataRaces() {
        return withKnobs(ImmutableMap.of(Schedule.DATA_RACES_KNOB, "true"));
    }

    /** Returns the run of a seed without its faults. */
    static Branch withoutFaults(long seed) {
        return new Calm(emptyPlan(seed));
    }

    /** Returns the run of a seed whose workloads run in rounds without pauses and without the test's faults. */
    static Branch dense(long seed, DenseStyle style) {
        return new Calm(emptyPlan(seed).withKnob(DenseStyle.KNOB, style.label()));
    }

    /** Returns the run of a seed in which the requests for one entity race. */
    static Branch withRaces(long seed) {
        return new Calm(emptyPlan(seed).withKnob(Choice.REQUEST_RACES.knob, "true"));
    }

    /** Returns the run that a plan describes. It is a {@link Replay}, unless the plan has a knob that {@link #asPlan} adds. */
    static Branch replaying(Plan plan) {
        String from = plan.knobs().getOrDefault(FROM_KNOB, Long.toString(Long.MAX_VALUE));
        Long time = Longs.tryParse(from);
        checkArgument(time != null && time >= 0, "knob %s must be a time in nanoseconds, but is '%s'", FROM_KNOB, from);
        String window = plan.knobs().get(WINDOW_KNOB);
        if (plan.knobs().containsKey(SERIES_KNOB)) {
            return swept(plan, Script.readSeries(plan));
        } else if (window != null) {
            return swept(plan, scriptOf(plan, window));
        } else if (time == Long.MAX_VALUE) {
            return new Replay(plan);
        } else if (time == CALM_KNOB_VALUE) {
            return new Calm(plan);
        }
        return time == 0 ? new Fresh(plan) : new Continued(plan, time);
    }

    private static Script scriptOf(Plan plan, String window) {
        Integer position = Ints.tryParse(window);
        checkArgument(
                position != null && position >= 1,
                "knob %s must be a positive number, but is '%s'",
                WINDOW_KNOB,
                window);
        List<Script.Line> lines = plan.faults().stream()
                .map(line -> new Script.Line(line.at(), "planned", line.fault()))
                .toList();
        return new Script(position - 1, Optional.empty(), lines);
    }

    private static Branch swept(Plan plan, Script script) {
        return new Swept(plan.seed(), script)
                .withKnobs(Maps.filterKeys(
                        plan.knobs(),
                        knob -> knob.startsWith(KnownFindings.KNOB)
                                || SWEEP_KNOBS.contains(knob)
                                || Variations.isKnob(knob)));
    }

    /** Returns a run that follows the parent plan up to the reseed, and has different random choices and faults afterwards. */
    static Branch of(Plan parent, Reseed reseed) {
        List<Reseed> reseeds = new ArrayList<>(parent.reseeds());
        reseeds.removeIf(later -> later.at() >= reseed.at());
        reseeds.add(reseed);
        // A restart may belong to an earlier fault that made a process stop itself.
        List<TimedFault> faults = parent.faults().stream()
                .filter(timed -> timed.at() < reseed.at() || timed.fault() instanceof Fault.Restart)
                .toList();
        return new Continued(parent.withFaults(faults).withReseeds(reseeds), reseed.at());
    }

    /** Returns this run with further knobs. */
    default Branch withKnobs(Map<String, String> more) {
        TreeMap<String, String> all = new TreeMap<>(given().knobs());
        all.putAll(more);
        return withGiven(given().withKnobs(all));
    }

    /** Returns whether the seed alone replays the run. */
    default boolean isOrdinary() {
        return this instanceof Fresh
                && !searchesDataRaces()
                && !isVaried()
                && given().knobs().keySet().stream().noneMatch(knob -> knob.startsWith(KnownFindings.KNOB));
    }

    /** Returns the names of the parts of the search that have chosen this run. */
    default List<String> origins() {
        List<String> origins = new ArrayList<>();
        if (this instanceof Swept swept) {
            swept.script.rules().forEach(rule -> origins.add("sweep-" + rule.label()));
        } else if (isDense()) {
            origins.add("dense-" + given().knobs().get(DenseStyle.KNOB));
        } else if (hasRaces()) {
            origins.add("request-races");
        } else if (!(this instanceof Calm)) {
            origins.add(this instanceof Fresh ? "random" : "derived");
        }
        if (searchesDataRaces()) {
            origins.add("data-races");
        }
        if (isVaried()) {
            origins.add("variations");
        }
        return origins.isEmpty() ? List.of("no-faults") : origins;
    }

    default boolean hasRaces() {
        return Boolean.parseBoolean(given().knobs().get(Choice.REQUEST_RACES.knob));
    }

    default boolean isVaried() {
        return given().knobs().keySet().stream().anyMatch(Variations::isKnob);
    }

    /** Returns whether a program that works on its users' computers can fail this run. Such a failure only warns unless the test is strict. */
    default boolean isHarsh() {
        return isDense() || isVaried() || Boolean.parseBoolean(given().knobs().get(Choice.IDLE_AFTER_GROWTH.knob));
    }

    default boolean isDense() {
        return given().knobs().containsKey(DenseStyle.KNOB);
    }

    default boolean searchesDataRaces() {
        return given().knobs().containsKey(Schedule.DATA_RACES_KNOB);
    }

    /**
     * Returns whether the run uses the current default settings. If a saved plan lacks a setting, its run behaves as runs did before that setting was
     * introduced.
     */
    default boolean picksSettings() {
        return !(this instanceof Continued || this instanceof Replay);
    }

    default boolean generatesFaults() {
        return this instanceof Fresh || this instanceof Continued;
    }

    /** Returns the simulated time of the first possible random fault. A run that generates no faults never reaches that time. */
    default long generatesFrom() {
        return this instanceof Fresh ? 0 : Long.MAX_VALUE;
    }

    /** Returns the seed from which the run generates its faults. */
    default long faultSeed() {
        List<Reseed> reseeds = given().reseeds();
        return this instanceof Fresh || reseeds.isEmpty()
                ? given().seed()
                : given().seed() ^ reseeds.get(reseeds.size() - 1).mask();
    }

    /** Returns the complete plan of a scenario that generates all faults in advance, given the faults of {@link #faultSeed}. */
    default Plan completedWith(List<TimedFault> generated) {
        List<TimedFault> faults = new ArrayList<>(given().faults());
        generated.stream().filter(timed -> timed.at() >= generatesFrom()).forEach(faults::add);
        return given().withSortedFaults(faults);
    }
}
