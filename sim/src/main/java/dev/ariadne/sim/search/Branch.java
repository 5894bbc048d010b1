package dev.ariadne.sim.search;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import dev.ariadne.sim.check.Alarms;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.world.Reseed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A run that follows a plan up to some time, and generates its faults from then on. The plan of the finished run lists all its faults, and
 * replays it.
 *
 * @param given the part of the run that is already decided
 * @param generatesFrom nanoseconds of simulated time; {@link Long#MAX_VALUE} if the run only replays the plan
 * @param script the faults that the sweep has chosen, if this is one of its runs
 */
public record Branch(Plan given, long generatesFrom, Optional<Script> script) {
    private static final String KNOB = "generate-faults-from";

    /** The times of a plan with this knob count from the start of the fault window with that number. */
    private static final String WINDOW_KNOB = "faults-in-window";

    /** A time that is later than any fault, but differs from the value that marks a replay. */
    private static final long NO_FAULTS = Long.MAX_VALUE - 1;

    public Branch(Plan given, long generatesFrom) {
        this(given, generatesFrom, Optional.empty());
    }

    static Branch ofScript(long seed, Script script) {
        return new Branch(ofSeed(seed).given(), NO_FAULTS, Optional.of(script));
    }

    /** Returns the ordinary run of a seed. */
    public static Branch ofSeed(long seed) {
        return new Branch(new Plan("sim", seed, new TreeMap<>(), List.of(), List.of()), 0);
    }

    /** Returns the run of a seed that also searches for data races. */
    public static Branch ofDataRaces(long seed) {
        return new Branch(ofSeed(seed).given().withKnob(Schedule.DATA_RACES_KNOB, "true"), 0);
    }

    /** Returns the run of a seed without its faults. */
    public static Branch withoutFaults(long seed) {
        return new Branch(ofSeed(seed).given(), NO_FAULTS);
    }

    /** Returns the run that replays a plan. It generates no faults, unless the plan has a knob that {@link #asPlan} adds. */
    public static Branch replaying(Plan plan) {
        String from = plan.knobs().getOrDefault(KNOB, Long.toString(Long.MAX_VALUE));
        Long time = Longs.tryParse(from);
        checkArgument(time != null && time >= 0, "knob %s must be a time in nanoseconds, but is '%s'", KNOB, from);
        String window = plan.knobs().get(WINDOW_KNOB);
        if (window == null) {
            return new Branch(plan, time);
        }
        Integer position = Ints.tryParse(window);
        checkArgument(
                position != null && position >= 1,
                "knob %s must be a positive number, but is '%s'",
                WINDOW_KNOB,
                window);
        List<Script.Line> lines = plan.faults().stream()
                .map(line -> new Script.Line(line.at(), "planned", line.fault()))
                .toList();
        return ofScript(plan.seed(), new Script(position - 1, null, lines))
                .withKnobs(Maps.filterKeys(plan.knobs(), knob -> knob.startsWith(Alarms.KNOWN_KNOB)));
    }

    /** Returns a plan for this run. It is used when the run hangs and therefore cannot supply its own plan. */
    public Plan asPlan() {
        if (script.isPresent()) {
            return given.withKnob(WINDOW_KNOB, Integer.toString(script.get().window() + 1))
                    .withSortedFaults(
                            Lists.transform(script.get().lines(), line -> new TimedFault(line.offset(), line.fault())));
        }
        return isReplay() ? given : given.withKnob(KNOB, Long.toString(generatesFrom));
    }

    /** Returns a run that follows the parent plan up to the reseed, and has different random choices and faults afterwards. */
    public static Branch of(Plan parent, Reseed reseed) {
        checkArgument(reseed.at() > 0, "a branch must begin after time zero");
        List<Reseed> reseeds = new ArrayList<>(parent.reseeds());
        reseeds.removeIf(later -> later.at() >= reseed.at());
        reseeds.add(reseed);
        // A restart may belong to an earlier fault that made a process stop itself.
        List<TimedFault> faults = parent.faults().stream()
                .filter(timed -> timed.at() < reseed.at() || timed.fault() instanceof Fault.Restart)
                .toList();
        return new Branch(parent.withFaults(faults).withReseeds(reseeds), reseed.at());
    }

    /** Returns this run with further knobs. */
    public Branch withKnobs(Map<String, String> more) {
        TreeMap<String, String> all = new TreeMap<>(given.knobs());
        all.putAll(more);
        return new Branch(given.withKnobs(all), generatesFrom, script);
    }

    /** Returns whether the seed alone replays the run. */
    public boolean isOrdinary() {
        return isFresh()
                && !searchesDataRaces()
                && given.knobs().keySet().stream().noneMatch(knob -> knob.startsWith(Alarms.KNOWN_KNOB));
    }

    public boolean searchesDataRaces() {
        return given.knobs().containsKey(Schedule.DATA_RACES_KNOB);
    }

    /** Returns whether the run generates its faults from the start. */
    public boolean isFresh() {
        return generatesFrom == 0;
    }

    /**
     * Returns whether the run uses the current default settings. If a saved plan lacks a setting, its run behaves as runs did before that setting was
     * introduced.
     */
    public boolean picksSettings() {
        return isFresh() || generatesFrom == NO_FAULTS;
    }

    public boolean generatesFaults() {
        return generatesFrom < NO_FAULTS;
    }

    /** Returns whether the run generates nothing. */
    public boolean isReplay() {
        return generatesFrom == Long.MAX_VALUE;
    }

    /** Returns the seed from which the run generates its faults. */
    public long faultSeed() {
        List<Reseed> reseeds = given.reseeds();
        return isFresh() || reseeds.isEmpty()
                ? given.seed()
                : given.seed() ^ reseeds.get(reseeds.size() - 1).mask();
    }

    /** Returns the complete plan of a scenario that generates all faults in advance, given the faults of {@link #faultSeed}. */
    public Plan completedWith(List<TimedFault> generated) {
        List<TimedFault> faults = new ArrayList<>(given.faults());
        generated.stream().filter(timed -> timed.at() >= generatesFrom).forEach(faults::add);
        return given.withSortedFaults(faults);
    }
}
