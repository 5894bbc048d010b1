package dev.ariadne.sim.engine.finding;

import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.PassedFinding;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Skipped;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One appearance of a finding in a run.
 *
 * @param idOfWording the ID that version 0.6.0 gave this occurrence
 * @param passed the details of a finding that the run has continued past, or null for the run's own failure
 * @param followsFault whether the run has stalls, or a planned fault before this occurrence
 */
public record Occurrence(
        FindingId id,
        FindingId idOfWording,
        SeedFailure failure,
        @Nullable PassedFinding passed,
        boolean followsFault) {
    private static final Pattern PACKAGE = Pattern.compile("\\b(?:[a-z]\\w*\\.){2,}(?=[A-Z])");

    /** Returns the occurrences of a run, beginning with its failure. */
    public static List<Occurrence> allOf(RunResult run) {
        List<Occurrence> all = new ArrayList<>(failuresOf(run));
        if (run instanceof Ended ended && !(run instanceof Skipped)) {
            for (PassedFinding each :
                    Simulator.of(ended.sim()).alarms().verdict().passedFindings()) {
                all.addAll(of(run, new SeedFailure(run.seed(), "", each.violation(), each.where()), each));
            }
        }
        return all;
    }

    public static List<Occurrence> failuresOf(RunResult run) {
        return Optional.ofNullable(run.failure())
                .map(failure -> of(run, failure, null))
                .orElse(List.of());
    }

    /** Each of several grouped assertions is an occurrence, so that an accepted one does not cover the others. */
    private static List<Occurrence> of(RunResult run, SeedFailure failure, @Nullable PassedFinding passed) {
        boolean followsFault = run instanceof Ended ended
                && (ended.stalls() > 0
                        || !Switches.otherFaults(
                                        run.plan().upTo(failure.violation().at()))
                                .isEmpty());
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
                .map(each -> new Occurrence(FindingId.of(each), FindingId.ofWording(each), each, passed, followsFault))
                .toList();
    }

    /** Returns whether an ID names this occurrence. The ID may be a wildcard, or come from version 0.6.0. */
    public boolean isNamedBy(FindingId other) {
        return idOfWording.equals(other) || isNamedExactlyBy(other);
    }

    /** Returns whether an ID of version 0.7.0 or later names this occurrence. The ID may be a wildcard. */
    boolean isNamedExactlyBy(FindingId other) {
        return Stream.concat(Stream.of(id), formerId().stream())
                .anyMatch(each -> each.equals(other) || each.withAnyEvidence().equals(other));
    }

    private Optional<FindingId> formerId() {
        return (failure.where() instanceof Alarm alarm ? alarm.former() : Optional.<Alarm.Former>empty())
                .map(former -> FindingId.of(new SeedFailure(
                        failure.seed(),
                        "",
                        new Violation(
                                former.title(), 0, String.valueOf(former.alarm().getMessage())),
                        former.alarm())));
    }

    public boolean is(PassedFinding.Kind kind) {
        return passed != null && passed.kind() == kind;
    }

    /** Returns whether the run's failure may have caused this occurrence. */
    boolean mayBeConsequence() {
        return passed != null && !passed.isIndependent();
    }

    /** Returns the whole text of a warning, a question or a further failure of the run. */
    public Optional<String> warning() {
        return Optional.ofNullable(passed).map(PassedFinding::warning);
    }

    /** Returns the knob that has let the run continue past this occurrence. */
    Optional<String> knob() {
        return Optional.ofNullable(passed)
                .filter(each -> is(PassedFinding.Kind.KNOWN))
                .map(PassedFinding::knob);
    }

    /** Returns the knob of an alarm that would have failed its run, if that run had no other failure. */
    Optional<String> knobOfStrictWarning() {
        return Optional.ofNullable(passed)
                .filter(each -> is(PassedFinding.Kind.FURTHER_FAILURE))
                .map(PassedFinding::knob);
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
        return warning()
                .filter(any -> !is(PassedFinding.Kind.FURTHER_FAILURE))
                .map(text -> is(PassedFinding.Kind.QUESTION)
                        ? text.lines().findFirst().orElse("")
                        : text)
                .map(Secrets::mask)
                .orElse(FailureKind.headline(failure) + ": " + message)
                .replaceAll("[\\s\\v]+", " ")
                .strip();
    }
}
