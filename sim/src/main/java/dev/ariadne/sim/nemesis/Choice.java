package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.schedule.DenseStyle;
import org.jetbrains.annotations.ApiStatus.Internal;

/** A choice that a run makes, and saves as a knob of its plan. A shrinker must keep these knobs. */
@Internal
public enum Choice {
    /** The holds and stalls of a dense run end with its rounds. */
    CALM_AFTER_ROUNDS("calm-after-rounds"),
    /** In the rounds of a dense run, the file operations of the user's code are switch points. */
    FILE_SWITCHES("file-switches"),
    /** The system idles after its recovery, so that leaks and stuck threads become visible. */
    IDLE_INSPECTION("idle-inspection"),
    /** The system also idles if a process has far more resources than in the reference run. */
    IDLE_AFTER_GROWTH("idle-after-growth"),

    /** A script escapes its values, examines the pages to which it is redirected, and learns which cookies it needs. */
    STANDARD_HTTP("standard-http"),
    /** A script behaves as in version 0.4, which ignored cookies and redirects, and began each retry with the first request. */
    PLAIN_HTTP("plain-http"),
    /** A request's own {@code Cookie} header replaces the cookies of a script that version 0.5 could run, as it did in that version. */
    REPLACED_COOKIES("replaced-cookies"),
    /** The requests for one entity race, instead of meeting faults. */
    REQUEST_RACES("request-races"),
    /** The run omits the alarms that only restate another finding, and locates a hang in the task that is stuck. */
    MERGED_FINDINGS("merged-findings"),
    /** A condition that has queried a server in the fallback mode is checked at intervals, instead of after every event. */
    POLLED_FALLBACK("polled-fallback"),
    /** The final power loss precedes the first final check. */
    POWER_LOSS_FIRST("power-loss-first");

    /** The prefix of the knobs. */
    public static final String KNOB = "workload.";

    /** Idle time can cost as much as the load, so only one in this many seeds has it. */
    private static final int IDLE_ONE_IN = 16;

    private static final int FIRST_IDLE_SEED = 5;

    public final String knob;

    Choice(String name) {
        knob = KNOB + name;
    }

    /** @throws IllegalArgumentException if the run's plan has an invalid value for the knob */
    public boolean isMadeIn(Branch run) {
        String value = run.given().knobs().getOrDefault(knob, Boolean.toString(isDefaultIn(run)));
        checkArgument(value.matches("true|false"), "The knob %s must be true or false, but is '%s'.", knob, value);
        return Boolean.parseBoolean(value);
    }

    /** The plans of earlier releases lack the knobs, so the result for a replay must never change. */
    private boolean isDefaultIn(Branch run) {
        long seed = run.given().seed();
        return switch (this) {
            case CALM_AFTER_ROUNDS, FILE_SWITCHES, STANDARD_HTTP, REPLACED_COOKIES, MERGED_FINDINGS, POLLED_FALLBACK ->
                run.picksSettings();
            case IDLE_INSPECTION -> Math.floorMod(seed, IDLE_ONE_IN) == FIRST_IDLE_SEED;
            case IDLE_AFTER_GROWTH -> run.picksSettings() && run.isVaried();
            case REQUEST_RACES -> false;
            case POWER_LOSS_FIRST -> seed % 2 != 0;
            case PLAIN_HTTP -> !run.picksSettings() && predatesSavedKnobs(run.given());
        };
    }

    /** Since version 0.5, each saved plan with faults has a knob that describes its run. A plan without any knob is handwritten. */
    private static boolean predatesSavedKnobs(Plan plan) {
        return !plan.faults().isEmpty()
                && !plan.knobs().isEmpty()
                && plan.knobs().keySet().stream()
                        .noneMatch(name -> name.startsWith(PlanText.SAVED_KNOBS)
                                || name.startsWith(KNOB)
                                || Branch.SWEEP_KNOBS.contains(name)
                                || name.equals(Branch.SERIES_KNOB)
                                || name.equals(DenseStyle.KNOB));
    }
}
