package dev.ariadne.sim.batch;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultDescription;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.run.RunResult;
import dev.ariadne.sim.run.RunResult.Hung;
import dev.ariadne.sim.run.Runner;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.shrink.PlanShrinker;
import dev.ariadne.sim.shrink.Variants;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Keeps those runs of one kind of failure that may show further bugs. Several bugs often fail the same assertion, and then differ only in its message
 * or in the faults that they need. One bug can differ in these ways too, so a report lists these runs and draws no conclusion.
 */
final class SimilarFailures {
    /** Each candidate is shrunk, so their number is small. */
    private static final int CANDIDATES_MAX = 6;

    private static final int SHOWN_MAX = 3;
    private static final int WIDTH = 160;

    /** Matches the parts of a message that differ between two runs with the same bug: quoted texts, and words with digits. */
    private static final Pattern VALUES = Pattern.compile("\"[^\"]*\"?|<[^>]*>?|[\\w-]*\\d[\\w-]*");

    private final Map<Signature, RunResult> candidates = new LinkedHashMap<>();

    /**
     * The evidence and the faults of a failure, without their values and times.
     *
     * @param message the opening of the message
     */
    private record Signature(String message, Set<String> faults) {
        static Signature of(RunResult run) {
            Set<String> faults = new TreeSet<>();
            run.faultsBeforeFailure().forEach(line -> faults.add(describe(line.fault())));
            return new Signature(VALUES.matcher(opening(run)).replaceAll("#"), faults);
        }

        /** Returns whether this failure has the message and at least the faults of another. */
        boolean repeats(Signature other) {
            return message.equals(other.message) && faults.containsAll(other.faults);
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
    }

    private static String opening(RunResult run) {
        return Abbreviation.middle(
                run.violation().detail().strip().lines().findFirst().orElse("").strip(), WIDTH);
    }

    /**
     * Adds a failed run.
     *
     * @param hasFewFaults whether the run is one of the sweep's. The faults of a random seed say little until they are shrunk.
     */
    void add(RunResult run, boolean hasFewFaults) {
        // Without a fault, the messages of one race differ too often.
        if (run instanceof Hung || run.faultsBeforeFailure().isEmpty()) {
            return;
        }
        Signature signature = Signature.of(run);
        boolean hasNewMessage =
                candidates.keySet().stream().noneMatch(other -> other.message.equals(signature.message));
        if (hasNewMessage
                ? candidates.size() < 2 * CANDIDATES_MAX
                : hasFewFaults && candidates.size() < CANDIDATES_MAX) {
            candidates.putIfAbsent(signature, run);
        }
    }

    /**
     * Shrinks the candidates, and describes those that differ from the reported run.
     *
     * @param original the reported run before it was shrunk
     * @param variants has the budget for all candidates
     */
    List<String> describe(Runner runner, RunResult original, RunResult reported, Chronicle names, Variants variants) {
        Signature own = Signature.of(reported);
        Set<Signature> seen = new LinkedHashSet<>(List.of(own));
        List<RunResult> others = candidates.entrySet().stream()
                .filter(each ->
                        !each.getValue().isSameRun(original) && !each.getKey().repeats(own))
                .sorted(Comparator.comparing(each -> each.getKey().message.equals(own.message)))
                .map(Map.Entry::getValue)
                .limit(CANDIDATES_MAX)
                .toList();
        List<String> lines = new ArrayList<>();
        for (RunResult other : others) {
            if (seen.size() > SHOWN_MAX) {
                break;
            }
            RunResult shrunk = PlanShrinker.shrink(
                            variants.share(100 / (others.size() - others.indexOf(other))), other.asEnded(), 1)
                    .run();
            Signature signature = Signature.of(shrunk);
            if (!signature.faults.isEmpty() && seen.stream().noneMatch(signature::repeats)) {
                seen.add(signature);
                lines.add(opening(shrunk));
                lines.add("  " + Abbreviation.middle(faultsOf(shrunk, names), WIDTH));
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
