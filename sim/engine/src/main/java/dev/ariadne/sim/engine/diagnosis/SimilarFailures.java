package dev.ariadne.sim.engine.diagnosis;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.shrink.PlanShrinker;
import dev.ariadne.sim.engine.shrink.Variants;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultDescription;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Keeps those runs of a finding that have other faults. Two bugs can have the same evidence, and then differ only in the faults that they need. One
 * bug can differ in that way too, so a report lists these runs and draws no conclusion.
 */
final class SimilarFailures {
    /** Each candidate is shrunk, so their number is small. */
    private static final int CANDIDATES_MAX = 6;

    private static final int SHOWN_MAX = 3;
    private static final int WIDTH = 160;

    private final Map<Set<String>, RunResult> candidates = new LinkedHashMap<>();

    /** Returns the faults of a failure without their times. */
    private static Set<String> signatureOf(RunResult run) {
        return run.faultsBeforeFailure().stream()
                .map(line -> describe(line.fault()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** A power loss destroys unsynced data wherever it begins. For any other fault, the step matters. */
    private static String describe(Fault line) {
        Fault fault = FaultVariants.immediate(line);
        if (fault instanceof Fault.PowerLoss
                || (fault instanceof Fault.Crash crash && crash.kind() == Crash.POWER_FAILURE)) {
            return "power loss";
        }
        String step = line instanceof Fault.AtSite aimed && FaultVariants.waitsForStep(aimed)
                ? Step.Name.parse(aimed.site()).lines().toString()
                : "";
        return FaultVariants.groupOf(fault) + step;
    }

    /** Adds a failed run if its faults are aimed at steps. The faults of a random seed say little until they are shrunk. */
    void add(RunResult run) {
        if (run instanceof Ended
                && run.given() != null
                && candidates.size() < CANDIDATES_MAX
                && run.faultsBeforeFailure().stream().anyMatch(line -> FaultVariants.waitsForStep(line.fault()))) {
            candidates.putIfAbsent(signatureOf(run), run);
        }
    }

    /**
     * Shrinks the candidates, and describes those that differ from the reported run.
     *
     * @param original the reported run before it was shrunk
     * @param variants has the budget for all candidates
     */
    List<String> describe(Runner runner, RunResult original, RunResult reported, Chronicle names, Variants variants) {
        Set<String> own = signatureOf(reported);
        Set<Set<String>> seen = new LinkedHashSet<>(List.of(own));
        List<RunResult> others = candidates.entrySet().stream()
                .filter(each ->
                        !each.getValue().isSameRun(original) && !each.getKey().containsAll(own))
                .map(Map.Entry::getValue)
                .toList();
        List<String> lines = new ArrayList<>();
        for (RunResult other : others) {
            if (seen.size() > SHOWN_MAX) {
                break;
            }
            RunResult shrunk = PlanShrinker.shrink(
                            variants.share(100 / (others.size() - others.indexOf(other))), other.asEnded(), 1)
                    .run();
            Set<String> signature = signatureOf(shrunk);
            if (!signature.isEmpty() && seen.stream().noneMatch(signature::containsAll)) {
                seen.add(signature);
                lines.add(Abbreviation.middle(faultsOf(shrunk, names), WIDTH));
                lines.add("  " + runner.command(shrunk, null));
            }
        }
        return lines;
    }

    private static String faultsOf(RunResult run, Chronicle names) {
        List<TimedFault> faults = run.faultsBeforeFailure();
        String last = FaultDescription.of(faults.get(faults.size() - 1).fault(), names::nameOf);
        return faults.size() == 1 ? "with one fault: " + last : "with " + faults.size() + " faults; the last: " + last;
    }
}
