package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.nemesis.Knob.Default.EVERY_SIXTEENTH_SEED;
import static dev.ariadne.sim.nemesis.Knob.Default.FALSE;
import static dev.ariadne.sim.nemesis.Knob.Default.NEW_RUNS;
import static dev.ariadne.sim.nemesis.Knob.Default.NONE;
import static dev.ariadne.sim.nemesis.Knob.Default.ODD_SEEDS;
import static dev.ariadne.sim.nemesis.Knob.Default.RANDOM;
import static dev.ariadne.sim.nemesis.Knob.Default.STRICT;

import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.schedule.Scheduling;
import dev.ariadne.sim.world.Variation;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Declares the knobs that the simulator stores in plans. Any other knob is a value of {@code Sim.pick}, or a setting of a built-in scenario. The
 * table in {@code docs/plans.md} is generated from the declarations of the knobs that users may edit.
 *
 * <p>A knob describes a run, and never a release. Saved plans contain the names, so a deleted or renamed knob needs an entry in {@link PlanMigration}.
 */
@Internal
public enum Knob {
    // The kind of a run. Only RunSpec reads these knobs, and gives them to a run.

    DENSE_RUN(
            "dense-run",
            "Makes the run a [dense run](races.md#dense-runs). The value is `holds`, `stalls` or `plain`."),
    PAUSED_ROUNDS("paused-rounds", FALSE, "The rounds of a dense run have the pauses of the workload's usual pace."),
    TOLERATED_FAILURES(
            "tolerated-failures",
            FALSE,
            "The pace of a dense run, or a stall, may explain a failure. Further runs decide whether it does."),
    RANDOM_ROUNDS(
            "random-rounds",
            "The seed generates the thread switches of this many first rounds of a dense run, even if `scheduling` is `planned`."),
    DATA_RACES(
            "data-races",
            "Threads also switch at plain fields and inside the JDK's collections, and the reads of your own code can be stale."),
    SHORT_HOLDS("short-holds", FALSE, "Holds last at most 0.2 ms, unless the test calls `sim.holdThreads`."),
    PRIORITIES("priorities", FALSE, "Threads have random priorities, instead of random holds."),
    LATE_THREADS(
            "late-threads",
            FALSE,
            "The threads of one kind wait until the others have blocked, instead of random holds."),
    ALTERNATIVES(
            "alternatives",
            FALSE,
            "The run lists the schedules that differ from it by one switch. Only the plan of a run that hung has this knob."),
    STALLS("stalls", FALSE, "In a test on a machine, a hold of more than 1 ms is a [stall](races.md#timers)."),
    RACE_DETECTOR("race-detector", FALSE, "The run has the [race detector](races.md#the-race-detector)."),
    REQUEST_RACES(
            "workload.request-races",
            FALSE,
            "The requests for one entity race, instead of meeting faults. With `if-checked`, they do so only if the test checks its effects."),
    VARY("vary", "The seed selects the run's variations. Only the plan of a run that hung has this knob."),
    VARIATION(Variation.KNOB_PREFIX + "*", "The run has this [variation](what-is-simulated.md#variations)."),
    GENERATE_FAULTS_FROM("generate-faults-from", "A `@SimTest` generates new faults from this time on."),
    FAULTS_IN_WINDOW(
            "faults-in-window",
            "The times of the faults count from the start of the fault window with this number. Only the plan of a run that hung has this knob."),
    SERIES_IN_WINDOWS(
            "series-in-windows",
            "The faults run one after another, and the value lists the window of each fault. Only the plan of a run that hung has this knob."),
    LIGHT_LOAD("light-load", "Lowers the default load, as in the sweep of a costly test."),
    EXTENDED_WINDOW(
            "extended-window",
            "The fault window with this number stays open until 15 s after its last fault, or a minute after a crash."),

    // The simulated computer and the fault windows

    FILESYSTEM(
            DiskModel.KNOB,
            STRICT,
            "The [disk model](what-is-simulated.md#disks-and-power-loss): `ext4`, `xfs` or `strict`. In a new run, the seed chooses it."),
    SCHEDULING(
            "scheduling",
            RANDOM,
            "With `random`, the seed generates thread switches. With `planned`, the run has only those of the plan."),
    MERGED_TICKS("merged-ticks", NEW_RUNS, "An idle timer wheel of a server sleeps for up to 16 ms at once."),
    COMPLETE_OUTAGES("complete-outages", "Outages can outlast their fault window, unless the test sets only `during`."),

    STARTUP_END(
            "startup*.end",
            "The time at which the clients start after a startup with faults. The first such startup has the number 1."),

    PROPERTY_INPUT("property-input", "The arguments that jqwik has generated for a `@SimProperty`, as a JSON array."),

    // Workloads and their checks

    IDLE_INSPECTION(
            "workload.idle-inspection",
            EVERY_SIXTEENTH_SEED,
            "The workload pauses after its recovery, so that leaks become visible."),

    LEARNING_BEFORE_RACES(
            "workload.learning-before-races",
            NEW_RUNS,
            "A run with races between requests learns their effects itself, instead of using the learning run."),
    BRIEF_LOAD(
            "workload.brief",
            "A workload that checks its effects has only this number of turns during the faults, and its recovery is not checked."),
    POWER_LOSS_FIRST(
            "workload.power-loss-first",
            ODD_SEEDS,
            "The final power loss of an HTTP script precedes its first final check."),
    LISTED_OPERATIONS(
            "workload.listed-operations",
            "The clients of a history run only the operations of the plan, even if it has none. Any `op` line has the same effect."),
    REFERENCE("reference.*", "A measurement of the reference run."),

    // Facts about the run that saved a plan

    SAVED_VERSION("saved.version", "The version of Ariadne that saved the plan."),
    SAVED_LINES("saved.lines.*", "The source lines of one method."),
    SAVED_UNUSED("saved.unused", "The hashes of the plan's lines that the saved run never reached."),
    SAVED_WINDOWS("saved.windows", "The limits and the permitted faults of each fault window of the saved run."),
    SAVED_FINDING("saved.finding", "The ID of the finding that failed the saved run."),
    SAVED_RANDOM_SEEDS("saved.random-seeds", "The number of random seeds that would probably show the failure again."),
    SAVED_BATCH_RUNS("saved.batch-runs", "The number of runs of the batch that found the failure."),
    SAVED_RACING_DATA("saved.racing-data", "The variables at which the failure needs a thread switch."),
    SAVED_CALLS("saved.calls.*", "A call of a test that `-Dsim.all=requests` replays in the run."),
    SAVED_SCOPE("saved.scope", "The kinds of experiments that each of those calls gets."),
    SAVED_HASH("saved.hash", "The hash of that run up to its finding."),
    SAVED_EXPLORED_CALL("saved.explored-call", "The call whose replays have shown the finding."),
    SAVED_EXPERIMENT("saved.experiment", "The race or the failure of that call that has shown the finding."),
    SAVED_OTHER_REQUEST("saved.other-request", "Whether the call has raced with a request other than its copy."),
    SAVED_TABLES("saved.tables", "The tables whose rows are wrong in that finding."),
    SAVED_COLUMNS(
            "saved.columns", "The columns whose values are wrong in that finding, each with any mask that it had.");

    /** The value of a knob that a plan lacks. */
    public enum Default {
        /** The run does not have the feature. */
        NONE("", ""),
        FALSE("false", "`false`"),
        RANDOM(Scheduling.RANDOM.label(), "`random`"),
        STRICT(DiskModel.STRICT.label(), "`strict`"),

        // RunSpec.isOn evaluates these rules.
        ODD_SEEDS("", "`true` for odd seeds"),
        EVERY_SIXTEENTH_SEED("", "`true` for every sixteenth seed"),
        NEW_RUNS("", "`true` unless the run follows a plan");

        /** The description of the default, in Markdown. */
        public final String description;

        /** Is empty unless all runs have the same value. */
        final String value;

        Default(String value, String description) {
            this.value = value;
            this.description = description;
        }
    }

    /** The name in a plan. If it contains an asterisk, a plan can have several such knobs, whose names differ in that place. */
    public final String label;

    public final Default byDefault;

    /** The description of the knob, in Markdown. */
    public final String effect;

    Knob(String label, String effect) {
        this(label, NONE, effect);
    }

    Knob(String label, Default byDefault, String effect) {
        this.label = label;
        this.byDefault = byDefault;
        this.effect = effect;
    }

    /** Returns the name that has the given text in place of the asterisk. */
    public String named(String part) {
        return label.replace("*", part);
    }

    public boolean matches(String name) {
        int asterisk = label.indexOf('*');
        return asterisk < 0
                ? name.equals(label)
                : name.startsWith(label.substring(0, asterisk)) && name.endsWith(label.substring(asterisk + 1));
    }

    /** Returns the value among the knobs of a plan, or else the default. The result is empty if that default is not a fixed value. */
    public String valueIn(Map<String, String> knobs) {
        return knobs.getOrDefault(label, byDefault.value);
    }

    /** Returns whether a knob is a fact about the run that saved the plan. Users do not edit such knobs. */
    public static boolean isSaved(String name) {
        return name.startsWith("saved.");
    }

    /** Returns whether a knob is a choice that a run has made about its workloads and their checks. */
    public static boolean isOfWorkloads(String name) {
        return name.startsWith("workload.");
    }

    /** Returns whether a report lists a knob among the settings of its run. */
    public static boolean isReported(String name) {
        for (Knob knob : values()) {
            if (knob.matches(name)) {
                return knob == DENSE_RUN || knob == RANDOM_ROUNDS || knob == DATA_RACES || knob == LIGHT_LOAD;
            }
        }
        return !isSaved(name) && !isOfWorkloads(name);
    }
}
