package dev.ariadne.sim.workload.load;

import com.google.common.primitives.Longs;
import dev.ariadne.sim.nemesis.Knob;
import java.util.Collections;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The measurements of the test in a run without faults, holds and spurious wake-ups, with which the checks compare a run. An ordinary run without
 * faults would not do, because its thread schedule can contain the bug.
 *
 * <p>A run saves each measurement that it has used as a knob of its plan, so that a replay agrees with it and needs no further run.
 */
public final class Reference {
    private static final String ABSENT = "none";

    private final boolean isBeingMeasured;
    private final SortedMap<String, Long> measured = new TreeMap<>();
    private final Map<String, String> planned;
    private final Supplier<Map<String, Long>> run;
    private final BiConsumer<String, String> saveKnob;

    private Reference(
            boolean isBeingMeasured,
            Map<String, String> planned,
            Supplier<Map<String, Long>> run,
            BiConsumer<String, String> saveKnob) {
        this.isBeingMeasured = isBeingMeasured;
        this.planned = planned;
        this.run = run;
        this.saveKnob = saveKnob;
    }

    /** Returns the object for the run that takes the measurements. */
    public static Reference toBeMeasured() {
        return new Reference(true, Map.of(), Map::of, (name, value) -> {});
    }

    /**
     * Returns the object for any other run.
     *
     * @param planned the knobs of the run's plan
     * @param run returns the measurements, and performs the reference run if necessary
     */
    public static Reference of(
            Map<String, String> planned, Supplier<Map<String, Long>> run, BiConsumer<String, String> saveKnob) {
        return new Reference(false, planned, run, saveKnob);
    }

    public boolean isBeingMeasured() {
        return isBeingMeasured;
    }

    public SortedMap<String, Long> measured() {
        return Collections.unmodifiableSortedMap(measured);
    }

    /** Performs the reference run if necessary. This has no effect on the current run or its plan. */
    public void prepare() {
        var unused = run.get();
    }

    public void put(String name, long value) {
        measured.put(name, value);
    }

    /** Returns nothing if the reference run has not taken the measurement, for example because it failed. Only the test's thread may call this. */
    public OptionalLong get(String name) {
        String text = planned.get(Knob.REFERENCE.named(name));
        Long value = text != null ? Longs.tryParse(text) : run.get().get(name);
        saveKnob.accept(Knob.REFERENCE.named(name), value == null ? ABSENT : value.toString());
        return value == null ? OptionalLong.empty() : OptionalLong.of(value);
    }
}
