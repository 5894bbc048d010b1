package dev.ariadne.sim.engine.diagnosis;

import dev.ariadne.sim.engine.cause.ListedFault;
import dev.ariadne.sim.engine.cause.Section;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.shrink.Shrunk;
import dev.ariadne.sim.engine.shrink.Variants;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.story.Explanation;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lists the faults and operations that shrinking has left of a failing run.
 *
 * @param whole the run before shrinking
 * @param shown the run that the report shows
 * @param limit the reason why shrinking may have ended early, or null if shrinking was off
 */
record PlanSections(
        RunResult whole,
        Shrunk shrunk,
        RunResult shown,
        @Nullable String limit) {
    /** A shrunk script has a few dozen lines. A longer one is easier to read in its file. */
    private static final int SCRIPT_LINES_MAX = 50;

    List<Section> list(Runner runner, Chronicle chronicle, Map<ListedFault, List<String>> notes) {
        List<Section> sections = new ArrayList<>();
        Plan begun = shown.plan().upTo(shown.violation().at());
        List<TimedFault> faults = Switches.otherFaults(begun);
        Explanation explanation = new Explanation(chronicle).withNotes(notes);
        for (TimedFault fault : faults) {
            SeedFailure other =
                    shrunk.otherFailures().get(Variants.replace(shrunk.run().plan(), fault, List.of()));
            if (other != null) {
                explanation.otherwise(
                        fault,
                        FailureKind.headline(other) + ", at "
                                + Quantities.seconds(other.violation().at()));
            }
        }
        int all = Switches.otherFaults(whole.plan()).size();
        List<String> faultLines = explanation.faultLines(faults);
        if (all > 0 || !faultLines.isEmpty()) {
            String heading = all == 0 ? "Faults:" : heading("fault", faults.size(), all);
            sections.add(new Section(Section.Kind.FAULTS, heading, faultLines));
        }
        if (shrunk.mayBeOtherBug()) {
            sections.add(Section.remark(
                    "These faults hit other code than in the whole seed, so the seed may also have another bug."));
        }
        int operations = runner.isUsersTest() && !whole.plan().listsOperations()
                ? 0
                : whole.plan().operations().size();
        if (operations > 0) {
            sections.add(new Section(
                    Section.Kind.OPERATIONS,
                    heading("operation", begun.operations().size(), operations),
                    runner.hasScriptedPlans()
                            ? explanation.operationLines(begun, SCRIPT_LINES_MAX)
                            : explanation.operationLines(begun)));
        }
        int switches = Switches.of(shown.plan()).size();
        if (switches > 1 && !shrunk.isMinimal() && limit != null) {
            sections.add(Section.remark("Not all of the " + switches + " thread switches may be needed: " + limit));
        }
        return sections;
    }

    private String heading(String noun, int left, int all) {
        String title = Character.toUpperCase(noun.charAt(0)) + noun.substring(1) + "s";
        if (left == 0) {
            return "The failure does not need any of the " + Quantities.count(all, "generated " + noun) + ".";
        } else if (limit == null) {
            return title + ":";
        }
        return shrunk.isMinimal()
                ? "Minimal " + noun + "s (" + left + " of " + all + "):"
                : title + " (" + left + " of " + all + "; " + limit + "):";
    }

    /** Returns the remark for the report of a brief plan. */
    static Optional<Section> ofBriefRun(Plan plan) {
        return RunSpec.replaying(plan).briefTurns().stream()
                .mapToObj(turns -> Section.remark("This run is shortened: its workload has only "
                        + Quantities.count(turns, "turn") + " during the faults."))
                .findFirst();
    }

    /** Returns the remark for the report of a dense run. */
    static Optional<Section> ofDenseRun(Ended failed) {
        Sim sim = failed.sim();
        return Simulator.of(sim).schedule().dense().map(dense -> {
            List<String> lines = new ArrayList<>(List.of("This is a dense run: its operations run in rounds"
                    + (RunSpec.replaying(Simulator.of(sim).plan()).pausesRounds() ? "" : " without pauses")
                    + ", and a round ends only when all of them have."));
            if (failed.stalls() > 0) {
                lines.add("It has " + Quantities.count(failed.stalls(), "stall")
                        + ". A stall is a fault that holds one thread until a timer has fired.");
            }
            int earlier =
                    RunSpec.replaying(Simulator.of(sim).plan()).randomRounds().orElse(0);
            if (earlier > 0) {
                lines.add("The report shows the thread switches of round " + (earlier + 1)
                        + ". The seed generates those of the earlier rounds.");
            }
            return Section.remark(lines);
        });
    }
}
