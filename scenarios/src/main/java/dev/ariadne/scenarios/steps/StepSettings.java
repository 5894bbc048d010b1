package dev.ariadne.scenarios.steps;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The knobs of a run: those of the nodes, and those of the scheduler. A knob of the scheduler is 0 unless the plan sets it.
 *
 * @param randomSteps the number of steps for which the adversary adds moves. A recorded plan has the moves instead of this knob.
 * @param shuffles whether messages and disk work run in a random order. Otherwise, the disks finish their work first.
 * @param reorderPercent the chance that a random message arrives instead of the oldest one
 * @param reportsProgress whether the nodes report their durable state to each other on each tick, as the real host does
 * @param requestPath how the requests of the store's clients reach the leader
 */
record StepSettings(
        Knobs knobs,
        int randomSteps,
        boolean shuffles,
        int reorderPercent,
        boolean reportsProgress,
        StepClient.Path requestPath) {

    static final String RANDOM_STEPS = "random-steps";
    static final String SHUFFLE = "shuffle";
    static final String REORDER_PERCENT = "reorder-percent";
    static final String REPORT_PROGRESS = "report-progress";
    static final String REQUEST_PATH = "request-path";

    /** Without leases, any drift is safe. A clock that stands still is covered by the ticks of single nodes. */
    private static final int DRIFT_PERCENT_MAX = 50;

    /** @throws IllegalArgumentException if a knob is unknown or out of range */
    static StepSettings of(Map<String, String> text) {
        Map<String, String> rest = new TreeMap<>(text);
        int randomSteps = take(rest, RANDOM_STEPS, 1_000_000);
        boolean shuffles = take(rest, SHUFFLE, 1) == 1;
        int reorderPercent = take(rest, REORDER_PERCENT, 100);
        boolean reportsProgress = take(rest, REPORT_PROGRESS, 1) == 1;
        StepClient.Path[] paths = StepClient.Path.values();
        StepClient.Path requestPath = paths[take(rest, REQUEST_PATH, paths.length - 1)];
        return new StepSettings(
                Knobs.fromText(rest), randomSteps, shuffles, reorderPercent, reportsProgress, requestPath);
    }

    private static int take(Map<String, String> text, String name, int max) {
        String value = Objects.requireNonNullElse(text.remove(name), "0");
        checkArgument(
                value.matches("[0-9]{1,9}") && Integer.parseInt(value) <= max,
                "knob %s must be between 0 and %s, not %s",
                name,
                max,
                value);
        return Integer.parseInt(value);
    }

    int size() {
        return (int) (knobs.get(Knob.NODES) + knobs.get(Knob.SPARES));
    }

    int electionTicks() {
        return (int) knobs.get(Knob.ELECTION_TICKS);
    }

    long tickNanos() {
        return knobs.nanos(Knob.TICK_MILLIS);
    }

    /** Returns whether a tick of one node advances all clocks. No lease is safe if a clock can stand still. */
    boolean sharesTime() {
        return knobs.get(Knob.LEASE) > 0;
    }

    /** Returns the largest drift at which the lease of a slow leader ends before a fast follower may vote again. */
    int driftPercentMax() {
        long margin = Math.min(knobs.get(Knob.LEASE_DRIFT_TICKS), electionTicks() - 1);
        long safe = 100 * margin / (2L * (electionTicks() - 1) - margin);
        return (int) Math.min(sharesTime() ? safe : Long.MAX_VALUE, DRIFT_PERCENT_MAX);
    }
}
