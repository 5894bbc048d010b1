package dev.ariadne.scenarios.lab.planted;

import com.google.common.base.Joiner;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.scenarios.run.Run;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Manages the saved plans that demonstrate planted bugs. Each plan fails with its bug and passes without it. */
final class SavedPlanCheck {
    /** Longer plans are too hard to read. */
    private static final int LINES_MAX = 60;

    private SavedPlanCheck() {}

    /** Describes the problem with a bug's plan, or returns null if the plan is valid. */
    static @Nullable String objection(PlantedBug bug, Path plan, PlantedJvm planted) throws IOException {
        Violation without = Run.of(Arguments.readPlan(plan), new Trace()).violation();
        if (without != null) {
            return "fails without the bug: " + without;
        }
        List<String> failed = failed(plan, planted);
        String with = failed.get(0);
        if (!bug.expected().contains(with)) {
            return "with the bug it fails " + (with.isEmpty() ? "nothing" : with) + ", not "
                    + Joiner.on(" or ").join(bug.expected());
        }
        for (int fault = 1; fault < failed.size(); fault++) {
            if (!failed.get(fault).isEmpty()) {
                return "fails " + failed.get(fault) + " even without its fault " + fault;
            }
        }
        return null;
    }

    /**
     * Runs the plan with the bug planted, first with all its faults and then without each fault, and returns the oracle
     * that fails in each run. An empty string means that the run passed.
     */
    private static List<String> failed(Path plan, PlantedJvm planted) throws IOException {
        List<String> oracles = new ArrayList<>();
        int exit = planted.run(List.of("needs", plan.toString()), line -> {
            if (line.startsWith(NeedsCommand.ANSWER)) {
                oracles.add(line.substring(NeedsCommand.ANSWER.length()));
            }
        });
        Arguments.require(
                exit == 0 && !oracles.isEmpty(), "the run of " + plan + " ended unexpectedly, with exit code " + exit);
        return oracles;
    }

    static Plan without(Plan plan, int fault) {
        List<TimedFault> others = new ArrayList<>(plan.faults());
        others.remove(fault);
        return plan.withFaults(others);
    }

    /**
     * Shrinks the plan of a seed that found a bug, and saves it next to the patch if it demonstrates the bug.
     *
     * @return a short description of the outcome
     */
    static String save(PlantedBug bug, long seed, PlantedJvm planted) throws IOException {
        Path cut = planted.classes().get(0).resolveSibling(seed + ".plan");
        planted.run(
                List.of(
                        "replay",
                        bug.scenario().text(),
                        "--seed",
                        String.valueOf(seed),
                        "--shrink",
                        "--save-plan",
                        cut.toString()),
                line -> {});
        if (lines(cut) > LINES_MAX) {
            return "the plan of seed " + seed + " has " + lines(cut) + " lines";
        }
        leaveOutFaults(bug, cut, planted);
        String objection = objection(bug, cut, planted);
        if (objection != null) {
            return "the plan of seed " + seed + " " + objection;
        }
        Files.move(cut, bug.plan(), StandardCopyOption.REPLACE_EXISTING);
        return "a plan of " + lines(bug.plan()) + " lines is saved";
    }

    private static int lines(Path file) throws IOException {
        return Files.readAllLines(file).size();
    }

    /**
     * Removes each fault that is not needed, because one of the bug's expected oracles still fails without that fault.
     */
    private static void leaveOutFaults(PlantedBug bug, Path file, PlantedJvm planted) throws IOException {
        List<String> failed = failed(file, planted);
        for (int fault = 1; fault < failed.size(); fault++) {
            if (bug.expected().contains(failed.get(fault))) {
                Files.writeString(file, PlanText.write(without(Arguments.readPlan(file), fault - 1)));
                leaveOutFaults(bug, file, planted);
                return;
            }
        }
    }
}
