package dev.ariadne.sim.engine.run;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Failed;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.nemesis.FaultWindow;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.schedule.Switch;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds to a plan the facts that a replay on changed code needs, and finds the lines that such a replay has missed. */
public final class SavedPlans {
    private static final String ARIADNE_VERSION = "0.9.0";

    private SavedPlans() {}

    /** Returns the plan of a run, as it is written to a file. */
    public static Plan of(RunResult run) {
        if (!(run instanceof Ended ended)) {
            return Objects.requireNonNullElseGet(
                            run.given(), () -> RunSpec.ofSeed(run.seed()).asPlan())
                    .withKnob(Knob.SAVED_VERSION, ARIADNE_VERSION);
        }
        Sim sim = ended.sim();
        TreeMap<String, String> knobs =
                new TreeMap<>(withoutSavedKnobs(Simulator.of(sim).plan()).knobs());
        knobs.put(Knob.SAVED_VERSION.label, ARIADNE_VERSION);
        int methods = 0;
        for (String method : Simulator.of(sim).schedule().lines().methodsToSave()) {
            knobs.put(Knob.SAVED_LINES.named(String.format(Locale.ROOT, "%05d", ++methods)), method);
        }
        List<String> unused = Simulator.of(sim).plan().faults().stream()
                .filter(line -> !hasHappened(line, sim))
                .map(SavedPlans::hash)
                .toList();
        if (!Simulator.of(sim).plan().faults().isEmpty()) {
            knobs.put(Knob.SAVED_UNUSED.label, unused.isEmpty() ? "none" : String.join(",", unused));
        }
        if (run instanceof Failed failed) {
            knobs.put(Knob.SAVED_FINDING.label, FindingId.of(failed.failure()).toString());
        }
        return Simulator.of(sim).plan().withKnobs(knobs);
    }

    /**
     * Returns the plan with which a later job repeats a run. That job may have other code, so a random seed generates its faults again, and the
     * reference run is measured again.
     */
    public static Plan forNextJob(RunResult run) {
        if (run.given() == null) {
            boolean hasRace =
                    run instanceof Ended && RunSpec.replaying(run.plan()).hasRaceDetector();
            RunSpec seed = RunSpec.ofSeed(run.seed());
            return (hasRace ? seed.withRaceDetector() : seed).asPlan();
        }
        Plan plan = of(run);
        return run instanceof Ended ended
                ? plan.withKnobs(Maps.filterKeys(plan.knobs(), name -> !Knob.REFERENCE.matches(name)))
                        .withKnob(
                                Knob.SAVED_WINDOWS,
                                ended.sim().nemesis().history().windows().stream()
                                        .map(window -> Joiner.on(',').join(permissionsOf(window.space())))
                                        .collect(Collectors.joining(";", ";", "")))
                : plan;
    }

    /** Returns whether the test still permits the run of a plan from {@link #forNextJob}. Otherwise its failure would be a false alarm. */
    public static boolean stillSuitsTest(Plan plan, RunResult replay) {
        String saved = plan.knobs().get(Knob.SAVED_WINDOWS.label);
        if (saved == null || !(replay instanceof Ended ended)) {
            return true;
        }
        boolean isPermitted = Streams.zip(
                        Splitter.on(';').omitEmptyStrings().splitToStream(saved),
                        ended.sim().nemesis().history().windows().stream(),
                        (earlier, window) ->
                                permits(window.space(), Splitter.on(',').splitToList(earlier)))
                .allMatch(Boolean::booleanValue);
        boolean isUnusable =
                replay instanceof Failed && replay.violation().check().equals(Simulator.UNUSABLE_PLAN);
        return !isUnusable
                && (isPermitted || Switches.otherFaults(plan).isEmpty())
                && (!RunSpec.replaying(plan).isDense()
                        || Simulator.of(ended.sim()).allowsDenseRuns());
    }

    /** Returns the length of a window and of its longest outage, followed by its kinds of faults and their victims. */
    private static List<String> permissionsOf(FaultSpace space) {
        return Streams.concat(
                        Stream.of(space.timing().window(), space.timing().outageLimit(), space.isStartup()),
                        space.kinds().stream(),
                        space.victims().stream(),
                        Stream.of("all").filter(any -> space.allowsTotalPowerLoss()))
                .map(each -> each.toString().replaceAll("\\W", "_"))
                .toList();
    }

    private static boolean permits(FaultSpace space, List<String> earlier) {
        return space.timing().window() >= Long.parseLong(earlier.get(0))
                && space.timing().outageLimit() >= Long.parseLong(earlier.get(1))
                && permissionsOf(space).containsAll(earlier.subList(2, earlier.size()));
    }

    /** Returns whether a plan is handwritten, or another version of Ariadne has saved it. */
    public static boolean isOfOtherVersion(Plan plan) {
        return !plan.knob(Knob.SAVED_VERSION).equals(ARIADNE_VERSION);
    }

    /** Returns a plan for which {@link #missedLines} excuses only the lines that the plan itself lists as unused. */
    public static Plan expectingAllLines(Plan plan) {
        return plan.has(Knob.SAVED_UNUSED) ? plan : plan.withKnob(Knob.SAVED_UNUSED, "none");
    }

    public static Plan withoutSavedKnobs(Plan plan) {
        return plan.withKnobs(Maps.filterKeys(plan.knobs(), name -> !Knob.isSaved(name)));
    }

    /** Returns the faults and thread switches of a plan that should have happened in its replay, but did not. */
    public static List<TimedFault> missedLines(Plan plan, Sim replay) {
        String unused = plan.knobs().get(Knob.SAVED_UNUSED.label);
        return withAbsoluteTimes(plan, replay).faults().stream()
                .filter(line -> unused == null ? isCertainlyExpected(line, replay) : !unused.contains(hash(line)))
                .filter(line -> !hasHappened(line, replay))
                .toList();
    }

    /** Some tests schedule all faults in advance, and end before the last ones. Only {@link Knob#SAVED_UNUSED} shows whether that is a change. */
    private static boolean isCertainlyExpected(TimedFault line, Sim replay) {
        return Switches.isSwitch(line)
                || line.fault() instanceof Fault.AtSite
                || !Simulator.of(replay).plan().faults().contains(line);
    }

    /** Returns the plan itself, unless it comes from a run that hung. The replay then supplies the settings and the times that such a plan lacks. */
    public static Plan withAbsoluteTimes(Plan plan, Sim replay) {
        RunSpec spec = RunSpec.replaying(plan);
        List<FaultHistory.Window> windows = replay.nemesis().history().windows();
        if (spec.branch() instanceof Branch.Swept swept && swept.script().window() < windows.size()) {
            FaultHistory.Window window = windows.get(swept.script().window());
            return Simulator.of(replay)
                    .plan()
                    .withFaults(swept.script().lines().stream()
                            .map(line -> line.in(window))
                            .toList());
        }
        return spec.branch() instanceof Branch.Fresh && plan.faults().isEmpty()
                ? Simulator.of(replay).plan()
                : plan;
    }

    public static boolean hasHappened(TimedFault line, Sim run) {
        if (Switches.isSwitch(line)) {
            Switch planned = Switches.fromLine(line.fault());
            return Simulator.of(run).schedule().sitesOf(planned.machine()).hasReached(planned);
        }
        // A deployment begins when the servers are ready, and the run's plan gets its line only then.
        return FaultWindow.isDeploymentLine(line)
                ? Simulator.of(run).plan().faults().stream()
                        .anyMatch(begun -> begun.fault().equals(line.fault()))
                : run.nemesis().hasHappened(line);
    }

    private static String hash(TimedFault line) {
        return HexFormat.of().toHexDigits((line.at() + PlanText.write(line.fault())).hashCode());
    }
}
