package dev.ariadne.sim.engine.finding;

import dev.ariadne.sim.check.Alarms;
import dev.ariadne.sim.check.Consequences;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.Observation;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Skipped;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.text.Abbreviation;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One appearance of a finding in a run.
 *
 * @param endsRun whether the run has not continued past this occurrence
 * @param followsFault whether a stall or a planned fault precedes this occurrence
 */
public record Occurrence(FindingId id, SeedFailure failure, boolean endsRun, boolean followsFault) {
    private static final Pattern PACKAGE = Pattern.compile("\\b(?:[a-z]\\w*\\.){2,}(?=[A-Z])");

    /** Returns the occurrences of a run, beginning with its failure. */
    public static List<Occurrence> allOf(RunResult run) {
        List<Occurrence> all = new ArrayList<>(failuresOf(run));
        if (run instanceof Ended ended && !(run instanceof Skipped)) {
            Alarms alarms = Simulator.of(ended.sim()).alarms();
            alarms.observations().stream()
                    .filter(each -> !each.equals(alarms.end()))
                    .forEach(each -> all.addAll(of(ended.sim(), each)));
        }
        return all;
    }

    public static List<Occurrence> failuresOf(RunResult run) {
        SeedFailure failure = run.failure();
        Observation end =
                run instanceof Ended ended ? Simulator.of(ended.sim()).alarms().end() : null;
        if (failure == null) {
            return List.of();
        }
        return end == null
                ? of(failure, /* endsRun= */ true, /* followsFault= */ false)
                : of(failure, /* endsRun= */ true, followsFault(run.asEnded().sim(), end));
    }

    /** Returns no occurrence for the consequence of an earlier observation. The run may be in progress. */
    static List<Occurrence> of(Sim run, Observation seen) {
        boolean isConsequence = Simulator.of(run).alarms().observations().stream()
                .takeWhile(earlier -> !earlier.equals(seen))
                .anyMatch(earlier -> Consequences.explains(earlier, seen));
        SeedFailure failure = new SeedFailure(run.seed(), "", seen.violation(), seen.where());
        return isConsequence ? List.of() : of(failure, seen.isFatal(), followsFault(run, seen));
    }

    /** Returns whether Ariadne has rejected the test before any fault. Any run shows whether that is fixed. */
    public boolean isSetupError() {
        return !followsFault && FailureKind.isMisuse(failure);
    }

    private static boolean followsFault(Sim run, Observation seen) {
        return seen.followsStall()
                || !Switches.otherFaults(
                                Simulator.of(run).plan().upTo(seen.violation().at()))
                        .isEmpty();
    }

    /** Each of several grouped assertions is an occurrence, so that an accepted one does not cover the others. */
    static List<Occurrence> of(SeedFailure failure, boolean endsRun, boolean followsFault) {
        Stream<SeedFailure> others = FailureKind.groupedFailures(failure.where()).stream()
                .skip(1)
                .map(Throwable.class::cast)
                .map(each -> new SeedFailure(
                        failure.seed(),
                        failure.hash(),
                        new Violation(
                                each.getClass().getSimpleName(),
                                failure.violation().at(),
                                String.valueOf(each.getMessage())),
                        each));
        return Stream.concat(Stream.of(failure), others)
                .map(each -> new Occurrence(FindingId.of(each), each, endsRun, followsFault))
                .toList();
    }

    /** Returns whether an ID, which may be a wildcard, names this occurrence. */
    public boolean isNamedBy(FindingId other) {
        return id.equals(other) || id.withAnyEvidence().equals(other);
    }

    /** Returns the headline and the message in one line. */
    public String summary() {
        Throwable where = FailureKind.firstOfGroup(failure.where());
        boolean isUncaught = FailureType.of(failure.violation()) == FailureType.UNCAUGHT;
        // The detail of an uncaught exception begins with its thread and its class, which would fill the line.
        String detail = (isUncaught || where != failure.where()) && where.getMessage() != null
                ? where.getMessage()
                : failure.violation().detail();
        String message =
                PACKAGE.matcher(String.join(" ", Abbreviation.of(detail))).replaceAll("");
        return (FailureKind.headline(failure) + ": " + message)
                .replaceAll("[\\s\\v]+", " ")
                .strip();
    }
}
