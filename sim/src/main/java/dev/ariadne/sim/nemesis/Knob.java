package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.nemesis.Knob.Default.BY_RUN;
import static dev.ariadne.sim.nemesis.Knob.Default.BY_SEED;
import static dev.ariadne.sim.nemesis.Knob.Default.EVERY_SIXTEENTH_SEED;
import static dev.ariadne.sim.nemesis.Knob.Default.FALSE;
import static dev.ariadne.sim.nemesis.Knob.Default.LEGACY;
import static dev.ariadne.sim.nemesis.Knob.Default.NONE;
import static dev.ariadne.sim.nemesis.Knob.Default.ODD_SEEDS;
import static dev.ariadne.sim.nemesis.Knob.Default.RANDOM;
import static dev.ariadne.sim.nemesis.Knob.Default.STRICT;
import static dev.ariadne.sim.nemesis.Knob.Default.TRUE;
import static dev.ariadne.sim.nemesis.Knob.Default.VARIED_RUNS;

import dev.ariadne.sim.check.KnownFindings;
import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.schedule.Scheduling;
import dev.ariadne.sim.world.Variation;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Declares the knobs that the simulator stores in plans. Any other knob is a value of {@code Sim.pick}, or a setting of a built-in scenario. The
 * table in {@code docs/plans.md} is generated from the declarations of the knobs that users may edit.
 *
 * <p>The plans of earlier releases lack the newer knobs, so neither a name nor a default for an old plan may ever change.
 */
@Internal
public enum Knob {
    // The kind of a run. Only RunSpec reads these knobs, and gives them to a run.

    DENSE_RUN("dense-run", "Makes the run a [dense run](races.md#dense-runs). The value is `holds` or `stalls`."),
    RANDOM_ROUNDS(
            "random-rounds",
            "The seed generates the thread switches of this many first rounds of a dense run, even if `scheduling` is `planned`."),
    DATA_RACES("data-races", "Threads also switch at the plain fields of your own code."),
    RACE_DETECTOR("race-detector", FALSE, FALSE, "The run has the [race detector](races.md#the-race-detector)."),
    REQUEST_RACES(
            "workload.request-races",
            FALSE,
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
    LIGHT_LOAD(
            "light-load",
            "Lowers the default load, as in the sweep of a costly test. If the plan has a known finding,"
                    + " a thread also postpones an operation that keeps failing until the faults have ended."),
    EXTENDED_WINDOW(
            "extended-window",
            "The fault window with this number stays open until 15 s after its last fault, or a minute after a crash."),

    // The simulated computer and the fault windows

    FILESYSTEM(
            DiskModel.KNOB,
            BY_SEED,
            STRICT,
            "The [disk model](what-is-simulated.md#disks-and-power-loss): `ext4`, `xfs` or `strict`."),
    SCHEDULING(
            "scheduling",
            RANDOM,
            LEGACY,
            "With `random`, the seed generates thread switches. With `planned`, the run has only those of the plan. `legacy` generates only some preemptions."),
    SYSTEM_CALLS(
            "system-calls",
            TRUE,
            FALSE,
            "A fault or another thread can intervene between the system calls of an operation such as `Files.move`."),
    TEMPORARY_DIRECTORY(
            "temporary-directory",
            TRUE,
            FALSE,
            "The machine of an existing test has an empty folder at a hidden `java.io.tmpdir` of the build."),
    COMPLETE_OUTAGES(
            "complete-outages",
            BY_RUN,
            NONE,
            "Outages can outlast their fault window, unless the test sets only `during`."),
    STARTUP_END(
            "startup*.end",
            BY_RUN,
            NONE,
            "The time at which the clients start after a startup with faults. The first such startup has the number 1."),

    // Workloads and their checks

    IDLE_INSPECTION(
            "workload.idle-inspection",
            EVERY_SIXTEENTH_SEED,
            EVERY_SIXTEENTH_SEED,
            "The workload pauses after its recovery, so that leaks and stuck threads become visible."),
    IDLE_AFTER_GROWTH(
            "workload.idle-after-growth",
            VARIED_RUNS,
            FALSE,
            "The workload also pauses if a process has far more resources than in the reference run."),
    WATCHING_SHARED_BOOKKEEPING(
            "workload.watching-shared-bookkeeping",
            TRUE,
            FALSE,
            "The check of effects also learns how requests change shared columns such as a version or a count of attempts."),
    LEARNING_BEFORE_RACES(
            "workload.learning-before-races",
            TRUE,
            FALSE,
            "A run with races between requests learns their effects itself, instead of using the learning run."),
    DECODED_DATA(
            "workload.decoded-data",
            TRUE,
            FALSE,
            "The check of effects reads all databases, foreign keys and formats, and a repeated `PUT` or `DELETE` counts once. It also compares dates and consecutive numbers, and raises questions about rows."),
    CLIENT_VIEW(
            "workload.client-view",
            TRUE,
            FALSE,
            "The check of effects races reads with writes, repeats the reads at the end, and compares the responses."),
    AWAITED_EXPIRY(
            "workload.awaited-expiry",
            TRUE,
            FALSE,
            "A run that would report `GROWTH` first waits for the resources to expire."),
    BRIEF_LOAD(
            "workload.brief",
            "A workload that checks its effects has only this number of turns during the faults, and its recovery is not checked."),
    POWER_LOSS_FIRST(
            "workload.power-loss-first",
            ODD_SEEDS,
            ODD_SEEDS,
            "The final power loss of an HTTP script precedes its first final check."),
    FILE_SWITCHES(
            "workload.file-switches",
            TRUE,
            FALSE,
            "In the rounds of a dense run, a thread can be held after each file operation of your own code."),
    CALM_AFTER_ROUNDS(
            "workload.calm-after-rounds", TRUE, FALSE, "The holds and stalls of a dense run end with its rounds."),
    POLLED_FALLBACK(
            "workload.polled-fallback",
            TRUE,
            FALSE,
            "`sim.await` checks its condition at intervals once the condition has queried a server in the fallback mode."),
    MERGED_FINDINGS(
            "workload.merged-findings", TRUE, FALSE, "The consequences of a finding are not reported separately."),
    REFERENCE("reference.*", BY_RUN, BY_RUN, "A measurement of the reference run."),
    KNOWN_FINDING(
            KnownFindings.KNOB + "*",
            "A known failure that does not end the run. With the value `accepted`, it does not fail the run either."
                    + " With `false`, a warning of a strict test takes precedence over another failure."),

    // Facts about the run that saved a plan

    SAVED_LINES("saved.lines.*", "The source lines of one method."),
    SAVED_UNUSED("saved.unused", "The hashes of the plan's lines that the saved run never reached."),
    SAVED_WINDOWS("saved.windows", "The limits and the permitted faults of each fault window of the saved run."),
    SAVED_FINDING("saved.finding", "The ID of the finding that failed the saved run."),
    SAVED_RANDOM_SEEDS("saved.random-seeds", "The number of random seeds that would probably show the failure again."),
    SAVED_BATCH_RUNS("saved.batch-runs", "The number of runs of the batch that found the failure."),
    SAVED_RACING_DATA("saved.racing-data", "The variables at which the failure needs a thread switch."),
    SAVED_CALLS("saved.calls.*", "A call of a test that `-Dsim.all=requests` replays in the run."),
    SAVED_SCOPE("saved.scope", "The kinds of experiments that those calls get."),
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
        TRUE("true", "`true`"),
        FALSE("false", "`false`"),
        RANDOM(Scheduling.RANDOM.label(), "`random`"),
        LEGACY(Scheduling.LEGACY.label(), "`legacy`"),
        STRICT(DiskModel.STRICT.label(), "`strict`"),
        BY_SEED("", "the seed chooses"),
        BY_RUN("", "the run decides"),

        // RunSpec.isOn evaluates these rules.
        ODD_SEEDS("", "`true` for odd seeds"),
        EVERY_SIXTEENTH_SEED("", "`true` for every sixteenth seed"),
        VARIED_RUNS("", "`true` in varied runs"),
        PLANS_OF_RELEASE_04("", "`true` in plans of version 0.4");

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

    /** Applies to a run whose seed chooses the settings. */
    public final Default forNewRun;

    /** Applies to the replay of a plan without the knob. */
    public final Default forOldPlan;

    /** The description of the knob, in Markdown. */
    public final String effect;

    Knob(String label, String effect) {
        this(label, NONE, NONE, effect);
    }

    Knob(String label, Default forNewRun, Default forOldPlan, String effect) {
        this.label = label;
        this.forNewRun = forNewRun;
        this.forOldPlan = forOldPlan;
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

    /** Returns the value among the knobs of a plan, or else the default for an old plan. The result is empty if that default is not a fixed value. */
    public String valueIn(Map<String, String> knobs) {
        return knobs.getOrDefault(label, forOldPlan.value);
    }

    /** Returns whether a knob is a fact about the run that saved the plan. Users do not edit such knobs. */
    public static boolean isSaved(String name) {
        return name.startsWith("saved.");
    }

    /** Returns whether a knob is a choice that a run has made about its workloads and their checks. */
    public static boolean isOfWorkloads(String name) {
        return name.startsWith("workload.");
    }

    /** Returns whether a shrinker must keep a knob, because a plan without it would run under the rules of an older release. */
    static boolean mustStay(String name) {
        return isOfWorkloads(name)
                || FILESYSTEM.matches(name)
                || SCHEDULING.matches(name)
                || SYSTEM_CALLS.matches(name)
                || TEMPORARY_DIRECTORY.matches(name);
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
