package dev.ariadne.sim.engine.settings;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.schedule.Scheduling;
import java.time.Duration;
import java.util.List;

/**
 * How strongly a run disturbs the threads of a test.
 *
 * @param holdMillis the longest time for which a thread is held at a line of code; negative if the test decides
 * @param interleavesFields whether threads may switch at every field access
 * @param searchesDataRaces whether threads may switch at the access sites of the test's own code
 * @param lags whether a thread may also be held until the sleeping threads have woken up
 * @param wakesUp whether waits may end spuriously
 * @param preempts whether the seed may switch threads that have not blocked
 */
public record Intensity(
        int holdMillis,
        boolean interleavesFields,
        boolean searchesDataRaces,
        boolean lags,
        boolean wakesUp,
        boolean preempts) {
    public static final Intensity CALM = holds(0);

    /**
     * A test that repeats a race hundreds of times fails on every seed, even without holds. It passes with this intensity, which shows that thread
     * switches cause the failure. No option selects this intensity, because only its passing runs matter.
     */
    public static final Intensity WITHOUT_PREEMPTIONS = new Intensity(0, false, false, false, false, false);

    /** Longer holds often break the timing assumptions of tests that are not flaky in practice. */
    public static final Intensity USUAL = holds(2);

    public static final List<Intensity> HUNT = List.of(USUAL, USUAL.withDataRaces(), USUAL.withFields());

    public static final List<Intensity> REPRODUCE = List.of(
            USUAL,
            USUAL.withLag(),
            USUAL.withDataRaces(),
            USUAL.withLag().withFields(),
            holds(16),
            holds(16).withFields());

    /**
     * Many tests fail after a spurious wake-up or a long hold, which are rare on a real JVM. These intensities would therefore often find another
     * failure before the race that makes the test flaky.
     */
    public static final List<Intensity> LAST_RESORT = List.of(USUAL.withWakeUps(), holds(250), holds(4_000));

    private static Intensity holds(int millis) {
        return new Intensity(millis, false, false, false, false, true);
    }

    private Intensity withFields() {
        return new Intensity(holdMillis, true, searchesDataRaces, lags, wakesUp, preempts);
    }

    public Intensity withDataRaces() {
        return new Intensity(holdMillis, interleavesFields, true, lags, wakesUp, preempts);
    }

    private Intensity withLag() {
        return new Intensity(holdMillis, interleavesFields, searchesDataRaces, true, wakesUp, preempts);
    }

    private Intensity withWakeUps() {
        return new Intensity(holdMillis, interleavesFields, searchesDataRaces, lags, true, preempts);
    }

    /** Returns the intensity of a test with one of Ariadne's annotations. */
    public static Intensity ofAnnotation(boolean interleavesFields) {
        return new Intensity(-1, interleavesFields, false, false, true, true);
    }

    /** Returns this intensity with the changes that the options request. */
    public Intensity with(Options options) {
        return new Intensity(
                options.holdMillis(holdMillis),
                interleavesFields || options.isOn(SimOption.FIELDS, false),
                options.isOn(SimOption.DATA_RACES, searchesDataRaces),
                options.isOn(SimOption.LAG, lags),
                options.isOn(SimOption.WAKE_UPS, wakesUp),
                preempts);
    }

    /** @param hasMachines whether the run is known to add machines; only their classes can switch threads at fields */
    public void applyTo(Sim sim, boolean hasMachines) {
        if (holdMillis >= 0) {
            sim.holdThreads(Duration.ofMillis(holdMillis));
        }
        if (interleavesFields && hasMachines) {
            sim.interleaveFields();
        }
        if (searchesDataRaces && hasMachines) {
            Simulator.of(sim).schedule().strategies.searchDataRaces();
        }
        if (lags) {
            Simulator.of(sim).schedule().strategies.lagBehindSleepers();
        }
        if (!wakesUp) {
            Simulator.of(sim).schedule().strategies.omitWakeUps();
        }
        if (!preempts) {
            Simulator.of(sim).schedule().use(Scheduling.PLANNED);
        }
    }

    /** Adds the options that select this intensity to a command. */
    public ReplayLine addTo(ReplayLine command) {
        ReplayLine held = holdMillis == USUAL.holdMillis
                ? command
                : command.with(SimOption.HOLD_MILLIS, Integer.toString(holdMillis));
        ReplayLine lagging = lags ? held.with(SimOption.LAG, "true") : held;
        ReplayLine waking = wakesUp ? lagging.with(SimOption.WAKE_UPS, "true") : lagging;
        ReplayLine racing = searchesDataRaces ? waking.with(SimOption.DATA_RACES, "true") : waking;
        return interleavesFields ? racing.with(SimOption.FIELDS, "true") : racing;
    }
}
