package dev.ariadne.sim.engine.finding;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.check.Alarms;
import dev.ariadne.sim.check.Consequences;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.check.Observation;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Skipped;
import dev.ariadne.sim.harness.PastDeadlock;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.thread.Stacks;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One appearance of a finding in a run.
 *
 * @param endsRun whether the run has not continued past this occurrence
 * @param followsFault whether a stall or a planned fault precedes this occurrence
 * @param otherForms the occurrences that version 0.7.0 would have reported instead: the symptoms of a deadlock that it did not recognize, or a cycle
 *     of locks that it reported before an interrupt could end it. An entry of that version for one of them accepts this occurrence too.
 */
public record Occurrence(
        FindingId id, SeedFailure failure, boolean endsRun, boolean followsFault, List<Occurrence> otherForms) {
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
                ? of(failure, /* endsRun= */ true, /* followsFault= */ false, List.of())
                : of(run.asEnded().sim(), end, failure, /* endsRun= */ true);
    }

    /** Returns no occurrence for the consequence of an earlier observation. The run may be in progress. */
    static List<Occurrence> of(Sim run, Observation seen) {
        boolean isConsequence = Simulator.of(run).alarms().observations().stream()
                .takeWhile(earlier -> !earlier.equals(seen))
                .anyMatch(earlier -> Consequences.explains(earlier, seen));
        SeedFailure failure = new SeedFailure(run.seed(), "", seen.violation(), seen.where());
        return isConsequence ? List.of() : of(run, seen, failure, seen.isFatal());
    }

    private static List<Occurrence> of(Sim run, Observation seen, SeedFailure failure, boolean endsRun) {
        boolean followsFault = followsFault(run, seen);
        List<Occurrence> otherForms = new ArrayList<>();
        Throwable cycle = seen.openCycle();
        if (cycle != null && PastDeadlock.isSymptom(run, seen)) {
            Violation deadlock =
                    new Violation(FailureType.DEADLOCK.label, seen.violation().at(), "");
            otherForms.addAll(of(new SeedFailure(run.seed(), "", deadlock, cycle), endsRun, followsFault, List.of()));
        }
        if (FailureKind.isDeadlock(failure)) {
            Simulator.of(run).pastDeadlock.repetition().ifPresent(past -> otherForms.addAll(symptomsIn(past, seen)));
        }
        return of(failure, endsRun, followsFault, otherForms);
    }

    private static List<Occurrence> symptomsIn(Sim repetition, Observation deadlock) {
        return Simulator.of(repetition).alarms().observations().stream()
                .filter(each ->
                        each.violation().at() >= deadlock.violation().at() && PastDeadlock.isSymptom(repetition, each))
                .flatMap(each -> of(repetition, each).stream())
                .toList();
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
    static List<Occurrence> of(
            SeedFailure failure, boolean endsRun, boolean followsFault, List<Occurrence> otherForms) {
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
                .map(each -> new Occurrence(FindingId.of(each), each, endsRun, followsFault, otherForms))
                .toList();
    }

    /** Returns whether an ID names this occurrence. The ID may be a wildcard, or come from version 0.6.0. */
    public boolean isNamedBy(FindingId other) {
        return FindingId.ofWording(failure).equals(other) || isNamedExactlyBy(other);
    }

    /** Returns this occurrence, followed by its other forms. */
    Stream<Occurrence> forms() {
        return Stream.concat(Stream.of(this), otherForms.stream());
    }

    /** Returns whether an ID of version 0.7.0 or later names this occurrence. The ID may be a wildcard. */
    boolean isNamedExactlyBy(FindingId other) {
        return Stream.concat(Stream.of(id), formerIds())
                .anyMatch(each -> each.equals(other) || each.withAnyEvidence().equals(other));
    }

    private Stream<FindingId> formerIds() {
        if (FindingId.isOfLinearizability(failure.where())) { // version 0.7.0 used the whole message
            return Stream.of(FindingId.ofWording(failure));
        }
        return formers().stream()
                .map(former -> FindingId.of(new SeedFailure(
                        failure.seed(),
                        "",
                        new Violation(
                                former.title(), 0, String.valueOf(former.alarm().getMessage())),
                        former.alarm())));
    }

    /** In a strict test of version 0.7.0, an exception that had ended a thread of a client was a dead thread. */
    private List<Alarm.Former> formers() {
        Throwable where = failure.where();
        if (FailureType.of(failure.violation()) == FailureType.UNCAUGHT && Agent.isInstalled()) {
            return List.of(new Alarm.Former(GenericCheck.DEAD_THREAD.title, new Alarm("", Stacks.of(where), where)));
        }
        return where instanceof Alarm alarm ? alarm.formers() : List.of();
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
