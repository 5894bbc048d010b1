package dev.ariadne.sim.suite.mode;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ariadne.sim.engine.settings.Intensity;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.suite.run.Setup;
import dev.ariadne.sim.suite.run.SimulatedTests;
import dev.ariadne.sim.suite.run.SuiteSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntSupplier;

/**
 * Places midnight between two readings of the clock. A run records when a test reads the clock. A seed repeats these times exactly, so a later run
 * can begin at the date with which a chosen reading is the first one of a new day.
 */
final class ClockReadings implements Schedule.ClockListener {
    /** The readings of one chain of callers that get a run. The second one is needed for a loop or a helper that is called twice in one line. */
    private static final int PER_CALLERS = 2;

    /** Each kept reading costs a run, and each inspected reading costs a stack walk. */
    private static final int KEPT_MAX = 64;

    private static final int INSPECTED_MAX = 10_000;

    private final Multiset<Integer> callers = HashMultiset.create();
    private final List<Instant> kept = new ArrayList<>();

    private ClockReadings() {}

    /** Runs the tests of a setup with a seed, and returns a setup for each place of midnight. Those setups need the same seed. */
    static List<Setup> midnightsOf(Setup setup, long seed, SuiteSettings settings) {
        ClockReadings readings = new ClockReadings();
        Setup calm = setup.with(Intensity.CALM);
        new SimulatedTests(calm, null, settings).runWith(seed, readings);
        Instant start = Objects.requireNonNull(setup.conditions.date());
        List<Setup> setups = new ArrayList<>();
        for (Instant midnight : setup.conditions.newYears()) {
            readings.kept.stream()
                    .skip(1)
                    .map(reading -> midnight.minus(Duration.between(start, reading)))
                    .forEach(date -> setups.add(calm.with(setup.conditions.at(date))));
        }
        return setups;
    }

    @Override
    public void read(long epochNanos, IntSupplier hash) {
        if (kept.size() < KEPT_MAX && callers.size() < INSPECTED_MAX && callers.add(hash.getAsInt(), 1) < PER_CALLERS) {
            kept.add(Instant.EPOCH.plusNanos(epochNanos));
        }
    }
}
